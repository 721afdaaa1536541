package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standby's life on real engines, with a task that appends a line to each of two volumes in turn. */
@Tag("cluster")
class ClusterStandbyTest {
    private static final String STACK = """
            services:
              app:
                image: %s
                command: [sh, -c, 'echo $$(stat -c %%s /data/n /logs/n) >>/data/starts; while :; do echo >>/data/n; echo >>/logs/n; usleep 20000; done']
                x-drain: 0s
                x-lease: 10s
                stop_grace_period: 0s
                volumes: [data:/data, logs:/logs]
                deploy: {update_config: {monitor: 1ms}}
            volumes:
              data: {x-standby: {interval: 5s, failover: auto, wait: 10s}}
              logs:
            """.formatted(TestImages.BOX);

    @Test
    void aStoppedOrHungDaemonCostsNoWriteWhileItsHostLives() throws Exception {
        try (var cluster = LabCluster.found(1, 1)) {
            try {
                outlastAbsences(cluster, cluster.member(1), cluster.member(2));
            } finally {
                cluster.keepLogs("absent-daemon");
            }
        }
    }

    @Test
    @Tag("e2e")
    void aServiceFailsOverAndMovesBackWithoutDestroyingACopy() throws Exception {
        try (var cluster = LabCluster.found(1, 1)) {
            try {
                failOverAndReturn(cluster, cluster.member(1), cluster.member(2));
            } finally {
                cluster.keepLogs("standby");
            }
        }
    }

    private static void outlastAbsences(LabCluster cluster, Member manager, Member worker) throws IOException {
        manager.good("node", "update", "--availability", "pause", manager.name());
        cluster.deployed(manager, "s", STACK.replace("wait: 10s", "wait: 10s, max_age: 10m"));
        manager.good("node", "update", "--availability", "active", manager.name());
        awaitStandbyOn(manager, manager);

        worker.daemon().stop();
        awaitWaitForDaemon(manager, worker);
        long written = lines(worker);
        worker.startDaemon();
        assertThat(awaitStart(worker, 2).getFirst()).isEqualTo(written);

        worker.daemon().hangAndKill(() -> awaitWaitForDaemon(manager, worker));
        written = lines(worker);
        worker.startDaemon();
        assertThat(awaitStart(worker, 3).getFirst()).isEqualTo(written);
        assertThat(StandbySite.standby(manager, "s_data").has("LastFailover")).isFalse();

        worker.daemon().hangAndKill(() -> {
            awaitWaitReason(manager);
            cluster.lab().fabric().cut(worker.host());
            Await.until(
                    "the loss of the host ends the wait",
                    LabCluster.LIMIT,
                    () -> !manager.tasksRunning().isEmpty());
        });
    }

    /** Returns once the lease has stopped the writer, and a lost node would have been replaced. */
    private static void awaitWaitForDaemon(Member manager, Member node) {
        Instant overdue = Instant.now().plusSeconds(25);
        awaitWaitReason(manager);
        Await.until(
                "the lease stops the writer",
                LabCluster.LIMIT,
                () -> node.tasksRunning().isEmpty());
        Await.until(
                "the policy's wait is long over",
                LabCluster.LIMIT,
                () -> Instant.now().isAfter(overdue));
        awaitWaitReason(manager);
        assertThat(manager.tasksRunning()).isEmpty();
    }

    private static void awaitWaitReason(Member manager) {
        Await.until(
                "the service waits for the daemon",
                LabCluster.LIMIT.plusMinutes(1),
                () -> manager.run("ps", "--no-trunc", "s").out().contains("whose host still responds"));
    }

    private static void failOverAndReturn(LabCluster cluster, Member manager, Member worker) throws IOException {
        manager.good("node", "update", "--availability", "pause", manager.name());
        cluster.deployed(manager, "s", STACK);
        Await.until("the task writes", LabCluster.LIMIT, () -> lines(worker) > 0);
        long copied = lines(worker);
        manager.good("node", "update", "--availability", "active", manager.name());
        awaitStandbyOn(manager, manager);

        worker.host().powerOff();
        Files.writeString(file(worker, "s_data", "late"), "not copied");
        List<Long> promoted = awaitStart(manager, 2);
        assertThat(promoted.getFirst()).isBetween(copied, lines(worker));
        assertThat(promoted.getFirst() - promoted.getLast()).isBetween(0L, 1L);

        worker.powerOn();
        awaitStandbyOn(manager, worker);
        assertThat(worker.tasksRunning()).isEmpty();
        assertThat(file(worker, "s_data", "late")).exists();

        manager.good("node", "update", "--availability", "drain", "--wait", "--timeout=3m", manager.name());
        assertThat(worker.tasksRunning()).as("when the drain has ended").hasSize(1);
        assertThat(awaitStart(worker, 3).getFirst()).isEqualTo(lines(manager));
        String kept = manager.good("volume", "ls", "-q", "--filter", "name=s_data.replaced-")
                .strip();
        assertThat(file(worker, kept, "late")).hasContent("not copied");
        manager.good("volume", "rm", kept);

        manager.good("node", "update", "--availability", "active", manager.name());
        assertThat(manager.run("volume", "move", "--replace", "s_data", manager.name())
                        .all())
                .contains("Copying the last changes", "Moved");
        assertThat(awaitStart(manager, 4).getFirst()).isEqualTo(lines(worker));
        Path store = manager.host()
                .directory()
                .resolve("engine/stackctl-standby/"
                        + cluster.node(manager, manager).id());
        assertThat(store).isDirectory();
        Await.until("the former standby is deleted", LabCluster.LIMIT, () -> Files.notExists(store.resolve("s_data")));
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

    /** Returns the lines that the task with this number found in the two volumes. */
    private static List<Long> awaitStart(Member node, int number) throws IOException {
        Path starts = file(node, "s_data", "starts");
        Await.until(
                "task " + number + " runs on " + node.name(),
                LabCluster.LIMIT,
                () -> Files.exists(starts) && linesOf(starts.toFile()).size() == number);
        return Stream.of(Files.readAllLines(starts).getLast().split(" ", -1))
                .map(Long::valueOf)
                .toList();
    }

    private static long lines(Member node) {
        return file(node, "s_data", "n").toFile().length();
    }

    private static Path file(Member node, String volume, String name) {
        return node.host().directory().resolve("engine/volumes/" + volume + "/_data/" + name);
    }
}
