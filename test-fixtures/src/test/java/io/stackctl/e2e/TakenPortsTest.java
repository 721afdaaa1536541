package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests ports that another program is using, with two daemons on one host. */
@Tag("slow")
class TakenPortsTest {
    @TempDir
    private Path directory;

    @Test
    void aTakenPortIsRefusedWhereATaskMayRunAndNamedElsewhere() throws IOException {
        int port = FreePorts.next();
        var holder = "port " + port + "/tcp is in use";
        try (var manager = new LocalDaemon(directory, "m");
                var worker = new LocalDaemon(directory, "w");
                var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            manager.init();
            worker.join(manager, "worker");
            manager.awaitNodes("{{.Status}}", "Ready", "Ready");

            assertRefused(deploy(manager, "127.0.0.1:" + port, 1), holder);
            assertRefused(
                    manager.query(
                            "service",
                            "create",
                            "-d",
                            "--no-resolve-image",
                            "--name",
                            "web",
                            "-p",
                            port + ":80",
                            "a:1"),
                    holder);
            var project = Files.writeString(
                    directory.resolve("compose.yml"),
                    "services: {web: {build: {dockerfile_inline: FROM scratch}, ports: ['127.0.0.1:%d:80']}}"
                            .formatted(port));
            var unbuilt = manager.query("deploy", "--project", "-c", project.toString(), "demo");
            assertRefused(unbuilt, holder);
            assertThat(unbuilt.err()).doesNotContain("Building");
            assertThat(manager.good("service", "ls", "-q")).isEmpty();

            var free = deploy(manager, "127.0.0.1:" + FreePorts.next(), 1);
            assertThat(free.code()).as(free.all()).isZero();
            assertRefused(manager.query("service", "update", "-d", "--publish-add", port + ":81", "demo_web"), holder);

            var idle = deploy(manager, "127.0.0.1:" + port, 0);
            assertThat(idle.code()).as(idle.all()).isZero();
            assertThat(idle.err()).contains("WARNING: service demo_web: on node ", holder);
            assertThat(manager.query("doctor").out())
                    .contains(", published " + holder, "subnets of 10.0.0.0/8 are in use", "addresses between nodes");
        }
    }

    private static void assertRefused(CliRun run, String holder) {
        assertThat(run.code()).as(run.all()).isEqualTo(1);
        assertThat(run.err()).contains(holder, "nothing was changed");
    }

    private CliRun deploy(LocalDaemon manager, String published, int replicas) throws IOException {
        var file = Files.writeString(directory.resolve("stack.yml"), """
                services:
                  web:
                    image: a:1
                    ports: ["%s:80"]
                    deploy: {replicas: %d}
                """.formatted(published, replicas));
        return manager.query("deploy", "--detach", "--resolve-image", "never", "-c", file.toString(), "demo");
    }
}
