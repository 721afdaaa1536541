package io.stackctl.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessClusterTest {
    /** Tests call the manager right after a leader change, and not every call is retried. */
    @Test
    void theManagerLeadsWhenALeaderChangeReturns(@TempDir Path directory) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            List<Runnable> leaderChanges =
                    List.of(cluster::loseLead, cluster::commitElsewhere, () -> cluster.skipTime(Duration.ofMillis(1)));
            for (int round = 0; round < 5; round++) {
                for (Runnable leaderChange : leaderChanges) {
                    leaderChange.run();
                    for (int check = 0; check < 100; check++) {
                        assertThat(cluster.metrics().isLeader()).isTrue();
                    }
                }
            }
        }
    }
}
