package io.stackctl.e2e;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code -Dsite.parts=patroni,power,1} runs a part of the scenario; see {@link SiteOptions}. */
@Tag("clients")
@Tag("exclusive")
class SiteSurvivalTest {
    /** Every wait has its own limit. */
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void sitesSurviveTheLossOfEachNodeAndLoseOnlyAnnouncedWrites() throws IOException {
        var parts = System.getProperty("site.parts", "power,partition,drain,100M");
        SiteScenario.run(
                SiteOptions.parse(List.of(parts.split(",", -1))),
                (row, column, unit, value) -> System.out.printf("%s: %s: %.1f %s%n", column, row, value, unit));
    }
}
