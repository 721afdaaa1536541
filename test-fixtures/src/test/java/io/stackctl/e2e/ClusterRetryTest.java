package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pipeline deploys broken releases to real nodes. */
@Tag("cluster")
class ClusterRetryTest {
    private static final int REPLICAS = 3;
    private static final int RETRIES = 5;

    @Test
    void theOldVersionServesWhileABrokenReleaseIsRetried() throws IOException {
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

    @Test
    void aLateCrashLoopIsRolledBackAndRollbackThenNamesTheRevisionThatDiffers() throws IOException {
        try (var cluster = LabCluster.found(1, 0)) {
            var manager = cluster.leader();
            cluster.deployed(manager, "shop", stack(9_998, "1s"));
            cluster.deployed(manager, "shop", stack(9_999, "1s"));

            var crashing = cluster.deploy(manager, "shop", stack(4, "20s"));
            assertThat(crashing.code()).as(crashing.all()).isEqualTo(3);

            var unchanged = manager.run("rollback", "shop");
            assertThat(unchanged.code()).as(unchanged.all()).isZero();
            assertThat(unchanged.all()).contains("already matches revision 2", "stackctl rollback --to 1 shop");
            var restored = manager.run("rollback", "--to", "1", "shop");
            assertThat(restored.code()).as(restored.all()).isZero();
            assertThat(restored.all()).contains("restoring revision 1 as revision 5");
        }
    }

    private static String stack(int workerSeconds, String webMonitor) {
        return """
                services:
                  web:
                    image: %1$s
                    init: true
                    command: [sleep, "9999%2$d"]
                    deploy: {update_config: {monitor: %3$s}, rollback_config: {monitor: 1s}}
                  worker:
                    image: %1$s
                    init: true
                    command: [sh, -c, "sleep %2$d; exit 1"]
                    deploy:
                      restart_policy: {delay: 1s}
                      update_config: {monitor: 1s, failure_action: rollback}
                      rollback_config: {monitor: 1s}
                """.formatted(TestImages.BOX, workerSeconds, webMonitor);
    }
}
