package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ListedProblems;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.client.state.NodeHosts;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupChecksTest {
    @ParameterizedTest
    @CsvSource({"0.14.0, OK", "0.18.1, OK", "1.0.0, OK", "0.13.1, FAIL", "0.9.6, FAIL", "'', FAIL", "unreported, WARN"})
    void eachNodeNeedsARecentRestic(String version, Finding.Level level) {
        var host = new NodeHosts.Host(
                "m1",
                List.of(),
                List.of(),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.of(version).filter(text -> !text.equals("unreported")));

        assertThat(BackupChecks.ofRestic(List.of(host))).map(Finding::level).containsExactly(level);
    }

    @Test
    void onlyOverdueBackupsAndStalledRestoresAreProblems() {
        var status = new BackupStatus(
                "far",
                BackupStatus.Subject.of(BackupStatus.Kind.CLUSTER),
                "",
                "@daily",
                Optional.of(Instant.EPOCH),
                Optional.empty(),
                Optional.empty());
        var backups = new BackupOverview(
                List.of(),
                List.of(status),
                List.of(
                        new BackupOverview.Restore("a", "m1", "", false),
                        new BackupOverview.Restore("b", "m1", "disk full", false)),
                Optional.empty());

        assertThat(findings(backups, Instant.EPOCH))
                .map(Finding::text)
                .containsExactly("the restore of volume b from node m1 is waiting: disk full");
        assertThat(findings(backups, Instant.EPOCH.plus(Duration.ofHours(2)))
                        .getFirst()
                        .text())
                .contains("overdue");
        assertThat(findings(BackupOverview.NONE, Instant.EPOCH)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"no-repository, WARN, shop_data", "excluded, OK, not in use"})
    void aVolumeWithoutARepositoryIsNamedUnlessItIsExcluded(String reason, Finding.Level level, String text) {
        var gap = new BackupOverview.Gap("shop_data", "shop", List.of("shop_db"), List.of(), reason, "");
        var coverage = new BackupOverview.Coverage(List.of(gap), Map.of());
        var backups = new BackupOverview(List.of(), List.of(), List.of(), Optional.of(coverage));

        assertThat(findings(backups, Instant.EPOCH)).singleElement().satisfies(finding -> {
            assertThat(finding.level()).isEqualTo(level);
            assertThat(finding.text()).contains(text);
        });
    }

    private static List<Finding> findings(BackupOverview backups, Instant now) {
        var noTasks = new Responses.Tasks(List.of(), Map.of(), List.of(), List.of(), Set.of());
        List<Problem> problems = ListedProblems.of(List.of(), noTasks, backups, now);
        return Stream.concat(
                        problems.stream().map(ProblemFindings::of), BackupChecks.passed(backups, problems).stream())
                .toList();
    }
}
