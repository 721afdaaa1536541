package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts that shut down or lose their engine, under a writer whose standby is copied too rarely to matter. {@code ./verify ssh} has real systemd. */
@Tag("cluster")
class ClusterShutdownTest {
    private static final String STACK = """
            services:
              app:
                image: %s
                command: [sh, -c, 'trap "echo stopped >>/data/log; exit" USR1; echo started >>/data/log; while :; do usleep 20000; done']
                stop_signal: SIGUSR1
                volumes: [data:/data]
                deploy: {update_config: {monitor: 1ms}, placement: {constraints: [node.role == worker]}}
            volumes:
              data: {x-standby: {interval: 1h, failover: auto, wait: 10s}}
            """.formatted(TestImages.BOX);

    @Test
    void noWriteIsLostAndOldCopiesDoNotPileUp() throws Exception {
        try (var cluster = LabCluster.found(1, 2)) {
            try {
                shutDownInTurn(cluster, cluster.member(1), cluster.member(2), cluster.member(3));
            } finally {
                cluster.keepLogs("shutdown");
            }
        }
    }

    private static void shutDownInTurn(LabCluster cluster, Member manager, Member first, Member second)
            throws IOException {
        for (Member worker : List.of(first, second)) {
            worker.upgrade(Map.of("PATH", "/run/bin:" + System.getenv("PATH")));
        }
        manager.good("node", "update", "--availability", "pause", second.name());
        cluster.deployed(manager, "s", STACK);
        manager.good("node", "update", "--availability", "active", second.name());

        awaitStandbyOn(manager, second);
        shutDown(first);
        awaitLog(second, "started stopped started");
        first.powerOn();

        awaitStandbyOn(manager, first);
        shutDown(second);
        awaitLog(first, "started stopped started stopped started");
        second.powerOn();

        awaitStandbyOn(manager, second);
        assertThat(manager.good("volume", "ls", "-q")).doesNotContain("replaced");
        Files.writeString(log(first), "late\n");
        String container = first.host()
                .engine()
                .client()
                .listContainersCmd()
                .exec()
                .getFirst()
                .getId();
        Long pid = first.host()
                .engine()
                .client()
                .inspectContainerCmd(container)
                .exec()
                .getState()
                .getPidLong();
        first.host().engine().kill();
        first.host().run("kill -s USR1 " + pid);

        awaitLog(second, "late stopped started");
    }

    /** Stops the daemon while a stand-in for systemd reports a shutdown. */
    private static void shutDown(Member member) throws IOException {
        member.host().run("""
                mkdir -p /run/systemd/system /run/bin
                printf '#!/bin/sh\\necho stopping\\n' >/run/bin/systemctl
                chmod +x /run/bin/systemctl
                """);
        member.daemon().stop();
        assertThat(member.tasksRunning()).isEmpty();
        assertThat(Files.readString(member.log())).contains("the handover before the shutdown is complete");
        member.host().powerOff();
    }

    private static void awaitStandbyOn(Member manager, Member node) {
        Await.until(
                "the standby is on " + node.name(),
                LabCluster.LIMIT,
                () -> manager.run("volume", "inspect", "-f", "{{.Standby.State}} {{.Standby.Node}}", "s_data")
                        .out()
                        .strip()
                        .equals("ready " + node.name()));
    }

    private static void awaitLog(Member node, String expected) throws IOException {
        Await.until(
                node.name() + " has: " + expected,
                LabCluster.LIMIT,
                () -> Files.exists(log(node))
                        && String.join(" ", linesOf(log(node).toFile())).equals(expected));
    }

    private static Path log(Member node) {
        return node.host().directory().resolve("engine/volumes/s_data/_data/log");
    }
}
