package io.stackctl.e2e;

import static io.stackctl.e2e.LocalDaemon.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that leaves or is removed stops all of its tasks and can join again. */
@Tag("e2e")
class DepartureTest {
    private static final String REMOVED = "This node was removed from its swarm";

    @TempDir
    private Path root;

    private LocalDaemon daemon(String name) {
        return new LocalDaemon(root, name);
    }

    /** Sets up a manager and a worker that runs a task. */
    private static void together(LocalDaemon manager, LocalDaemon worker) {
        manager.init();
        worker.join(manager, "worker");
        manager.good("service", "create", "--detach", "--mode", "global", "--name", "web", "app:1");
        Await.until(
                "the worker runs a task",
                LIMIT,
                () -> !worker.engine().containers().isEmpty());
    }

    private static void awaitNothing(LocalDaemon worker) {
        Await.until(
                "the worker has stopped its tasks",
                LIMIT,
                () -> worker.engine().containers().isEmpty());
    }

    @Test
    void aNodeThatIsRemovedWhileItIsUpEndsWhatItRunsAndReportsIt() {
        try (var manager = daemon("m");
                var worker = daemon("w")) {
            together(manager, worker);
            var before = worker.id();

            manager.good("node", "rm", "--force", before);

            awaitNothing(worker);
            assertThat(worker.good("info")).contains("Swarm: inactive", REMOVED, "stackctl swarm join");
            assertThat(worker.query("node", "ls").err()).startsWith(REMOVED);
            worker.stop();
            worker.start();
            assertThat(worker.good("info")).contains(REMOVED);

            worker.join(manager, "worker");
            manager.awaitNodes("{{.Status}}", "Ready", "Ready");
            assertThat(worker.id()).isNotEqualTo(before);
            assertThat(worker.good("info")).doesNotContain(REMOVED);
            assertThat(manager.engine().containers()).hasSize(1);
        }
    }

    @Test
    void aNodeThatWasUnreachableWhenItWasRemovedLearnsOfItWhenItIsBack() {
        try (var manager = daemon("m");
                var worker = daemon("w")) {
            together(manager, worker);
            var id = worker.id();
            worker.stop();
            manager.good("node", "rm", "--force", id);
            assertThat(worker.engine().containers()).hasSize(1);

            worker.start();

            awaitNothing(worker);
            Await.until(
                    "info reports the removal", LIMIT, () -> worker.good("info").contains(REMOVED));
            worker.good("swarm", "leave");
            assertThat(worker.good("info")).contains("Swarm: inactive").doesNotContain("Error");
        }
    }

    /** Losing all managers does not mean that the node was removed. */
    @Test
    void aNodeThatFindsNoManagerRunsOn() {
        try (var manager = daemon("m");
                var worker = daemon("w")) {
            together(manager, worker);
            manager.good("swarm", "leave", "--force");
            manager.init();
            worker.stop();
            worker.start();
            // The manager now at that address belongs to another cluster and has no authority over this node.
            Await.until(
                    "the worker is active again",
                    LIMIT,
                    () -> worker.good("info").contains("Swarm: active"));
            assertThat(worker.engine().containers()).hasSize(1);
        }
    }

    @Test
    void aLeaveThatTheEngineHoldsUpContinuesWhenItIsBackAlsoInAnotherLifeOfTheDaemon() {
        try (var manager = daemon("m");
                var worker = daemon("w")) {
            together(manager, worker);
            worker.engine().silent(true);

            var held = worker.query("swarm", "leave");
            assertThat(held.code()).as(held.all()).isEqualTo(1);
            assertThat(held.err())
                    .contains(
                            "cannot reach the Docker Engine at idle: connection refused",
                            "Run \"stackctl swarm leave\" again");
            worker.stop();
            worker.start();
            Await.until(
                    "info reports what blocks the cleanup",
                    LIMIT,
                    () -> worker.good("info").contains("cannot reach the Docker Engine at idle"));
            var token = manager.good("swarm", "join-token", "-q", "worker");
            assertThat(worker.query("swarm", "join", "--token", token, manager.address())
                            .err())
                    .contains("cannot reach the Docker Engine at idle");

            worker.engine().silent(false);
            awaitNothing(worker);
            worker.join(manager, "worker");
            manager.awaitNodes("{{.Status}}", "Down", "Ready", "Ready");
        }
    }

    @Test
    void whatHoldsALeaveUpCanBeGivenUp() {
        try (var manager = daemon("m");
                var worker = daemon("w")) {
            together(manager, worker);
            var id = worker.id();
            worker.engine().silent(true);
            assertThat(worker.query("swarm", "leave", "--force").err())
                    .contains("WARNING: cannot reach the Docker Engine at idle", "The daemon will keep retrying");
            assertThat(worker.query("swarm", "leave", "--force").err())
                    .contains("docker rm -f $(docker ps -aq --filter label=io.stackctl.node=" + id + ")");
            assertThat(worker.good("info")).contains("Swarm: inactive").doesNotContain("Error");
            worker.engine().silent(false);
        }
    }

    /** For example, a shell whose working directory is in the mount. */
    @Test
    void aBusyMountHoldsNothingUp() throws IOException {
        try (var manager = daemon("m")) {
            manager.init();
            var secrets = manager.data().resolveSibling("run/secrets");
            var shell = new ProcessBuilder("sleep", "600")
                    .directory(secrets.toFile())
                    .start();
            try {
                manager.good("swarm", "leave", "--force");
                manager.init();
                manager.awaitNodes("{{.Status}}", "Ready");
            } finally {
                shell.destroyForcibly();
            }
        }
    }
}
