package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.output.WordWrap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The output of {@code stackctl doctor} on a terminal: causes of other problems, failures, warnings, then a summary of the rest. */
final class FindingSummary {
    private static final String INDENT = " ".repeat("WARN  ".length());

    private static final int MAX_WIDTH = 100;

    private FindingSummary() {}

    static List<String> lines(List<Finding> findings, int terminalWidth) {
        int width = Math.min(terminalWidth, MAX_WIDTH);
        var lines = new ArrayList<String>();
        var problems = findings.stream()
                .filter(finding -> finding.level() != Finding.Level.OK)
                .sorted(Comparator.comparing(
                                (Finding finding) -> findings.stream().anyMatch(finding::explains))
                        .thenComparing(Finding::level)
                        .reversed())
                .toList();
        for (var problem : problems) {
            lines.addAll(WordWrap.hanging(problem.level() + "  ", problem.title() + ": " + problem.text(), width));
            if (!problem.remedy().isEmpty()) {
                lines.addAll(WordWrap.hanging(INDENT + "Fix: ", remedy(problem, problems), width));
            }
            lines.add("");
        }
        var passed = findings.stream()
                .filter(finding -> finding.level() == Finding.Level.OK)
                .map(Finding::title)
                .toList();
        if (!passed.isEmpty()) {
            var names = String.join(", ", passed.stream().distinct().toList());
            lines.addAll(WordWrap.hanging("OK    ", names, width));
            lines.add("");
        }
        long failed = problems.stream()
                .filter(finding -> finding.level() == Finding.Level.FAIL)
                .count();
        long warnings = problems.size() - failed;
        var totals = String.format(
                Locale.ROOT,
                "%d failed, %d %s, %d passed. Show every check with: stackctl doctor -o table",
                failed,
                warnings,
                warnings == 1 ? "warning" : "warnings",
                passed.size());
        lines.addAll(WordWrap.hanging("", totals, width));
        return lines;
    }

    /** The problem's own remedy stays, because the likely cause may turn out to be unrelated. */
    private static String remedy(Finding problem, List<Finding> problems) {
        return problems.stream()
                .filter(cause -> cause.explains(problem))
                .findFirst()
                .map(cause -> "first correct " + cause.title() + " above, which is the likely cause; if this remains, "
                        + problem.remedy())
                .orElse(problem.remedy());
    }
}
