package io.stackctl.node.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.reason.ForeignWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForeignWriterWatchTest {
    private static final ForeignWriter OLD_DATABASE = new ForeignWriter("shop-db-1", "shop_data");

    private final TaskStatusTracker tracker = new TaskStatusTracker(InstantSource.system(), _ -> {}, Optional.empty());
    private final ForeignWriterWatch watch = new ForeignWriterWatch(tracker);

    @Test
    void aLastingWriterIsReportedUntilItStops() {
        assertThat(see(0, OLD_DATABASE)).isEmpty();
        assertThat(see(30, OLD_DATABASE)).containsExactly(OLD_DATABASE);
        assertThat(see(40)).isEmpty();
    }

    @Test
    void aBriefContainerIsNotReportedHoweverOftenItRuns() {
        var backup = new ForeignWriter("backup", "shop_data");
        for (int start = 0; start < 300; start += 60) {
            assertThat(see(start, backup)).isEmpty();
            assertThat(see(start + 20, backup)).isEmpty();
            assertThat(see(start + 30)).isEmpty();
        }
    }

    @Test
    void aRestartedDaemonKeepsTheReport() {
        tracker.setWarning(OLD_DATABASE.warning(), true);

        assertThat(see(0, OLD_DATABASE)).containsExactly(OLD_DATABASE);
    }

    private List<ForeignWriter> see(int second, ForeignWriter... writers) {
        watch.report(Set.of(writers), Duration.ofSeconds(second));
        return tracker.status().typedWarnings().stream()
                .flatMap(warning -> warning.writer().stream())
                .toList();
    }
}
