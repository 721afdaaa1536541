package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests an encrypted network on hosts whose kernel lacks WireGuard. {@code EncryptedTunnelTest} covers kernels that
 * have it.
 */
@Tag("cluster")
class EncryptedClusterTest {
    @Test
    void withoutWireguardItsTasksStayTogetherAndTheDeployReportsWhy() {
        Assumptions.assumeFalse(Files.exists(Path.of("/sys/module/wireguard")), "this kernel has WireGuard");
        try (var cluster = LabCluster.found(Lab.start(2), 1)) {
            var first = cluster.member(1);
            var run = cluster.deploy(first, "demo", """
                    services:
                      web:
                        image: %s
                        deploy: {replicas: 4}
                    networks:
                      default:
                        driver_opts: {encrypted: ""}
                    """.formatted(TestImages.ECHO));

            assertThat(run.code()).as(run.all()).isZero();
            assertThat(run.all()).contains("network demo_default is encrypted, but no node has WireGuard");
            cluster.awaitRunning(first, "demo", 4);
            assertThat(new int[] {
                        first.tasksRunning().size(),
                        cluster.member(2).tasksRunning().size()
                    })
                    .containsExactlyInAnyOrder(0, 4);
        }
    }
}
