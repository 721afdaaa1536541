package io.stackctl.node.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Status;
import io.stackctl.node.limits.AgentLimits;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class FailedCheckReportsTest {
    private final List<Status> reported = new ArrayList<>();
    private final FailedCheckReports reports = new FailedCheckReports(
            new TaskStatusTracker(InstantSource.fixed(Instant.EPOCH), reported::add, Optional.empty()));

    private List<String> reportsInAnHour(IntFunction<String> outputAt) {
        for (int second = 0; second < 3600; second++) {
            reports.observe(Optional.of(outputAt.apply(second)), Duration.ofSeconds(second));
        }
        return reported.stream()
                .map(status -> status.health().failedCheck().orElseThrow())
                .toList();
    }

    @Test
    void anUnchangedOutputIsReportedOnceAlsoIfItIsBlank() {
        assertThat(reportsInAnHour(_ -> "")).containsExactly("");
    }

    @Test
    void anOutputThatAlwaysDiffersIsReportedRarelyAndOnlyAFewTimes() {
        assertThat(reportsInAnHour(second -> "at " + second))
                .startsWith("at 0", "at 15")
                .hasSize(AgentLimits.MAX_FAILED_CHECK_REPORTS);
    }

    @Test
    void theReportIsTheLastLineShortenedAndWithoutControlCharacters() {
        assertThat(reportsInAnHour(_ -> "% Total\r0 0\ncurl: \u001b[2J" + "x".repeat(4000) + "\n\n")
                        .getFirst())
                .startsWith("curl: ")
                .doesNotContain("\u001b")
                .hasSize(200);
    }

    @Test
    void aTaskThatIsGivenUpKeepsTheOutput() {
        reports.observe(Optional.of("refused"), Duration.ZERO);

        assertThat(Statuses.shutdown(reported.getLast(), Optional.of(0), Instant.EPOCH)
                        .health()
                        .failedCheck())
                .contains("refused");
    }
}
