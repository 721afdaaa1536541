package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.listing.RowBuilder;
import io.stackctl.cli.output.Layout;
import io.stackctl.template.Value;
import java.util.Locale;

/** Rows of {@code stackctl doctor}. */
public final class FindingRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.Level}}\t{{.Check}}\t{{.Finding}}\t{{.Remedy}}",
            "{{.Check}}",
            "level: {{.Level}}\ncheck: {{.Check}}",
            "Level",
            "LEVEL",
            "Check",
            "CHECK",
            "Finding",
            "FINDING",
            "Remedy",
            "REMEDY");

    private FindingRows() {}

    /** Like {@link #of}, with the check's name for people instead of the one for scripts. */
    static Value.Struct titled(Finding finding) {
        return of(new Finding(finding.level(), finding.title(), finding.text(), finding.remedy()));
    }

    public static Value.Struct of(Finding finding) {
        return new RowBuilder()
                .put("Level", finding.level().name().toLowerCase(Locale.ROOT))
                .put("Check", finding.check())
                .put("Finding", finding.text())
                .put("Remedy", finding.remedy())
                .row();
    }
}
