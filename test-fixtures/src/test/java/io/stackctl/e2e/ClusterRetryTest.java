package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pipeline retries a broken release on three nodes under load. */
@Tag("cluster")
class ClusterRetryTest {
    private static final int REPLICAS = 3;
    private static final int RETRIES = 5;

    @Test
    void theOldVersionServesThroughout() throws IOException {
        try (var cluster = LabCluster.found(1, 2);
                var load = new ClusterLoad(cluster, REPLICAS, cluster.members(), List.of(), 1)) {
            for (int attempt = 0; attempt <= RETRIES; attempt++) {
                long responded = load.responded();
                var deploy = load.deployBroken(REPLICAS);
                assertThat(deploy.code()).as(deploy.all()).isEqualTo(4);
                // The first attempt updates two replicas at once.
                assertThat(cluster.leader().good("service", "ls", "--format", "{{.Replicas}}"))
                        .containsPattern("^[12]/3");
                Await.until("more responses", LabCluster.LIMIT, () -> load.responded() > responded);
            }
            load.update("stop-first", REPLICAS);
            assertThat(load.running()).isEqualTo(REPLICAS);

            Load.Counts counts = load.end();
            assertThat(counts.failed()).as("%s", counts.failures()).isZero();
        }
    }
}
