package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Volumes that are created and deleted with Docker's own commands, on a manager and a worker. */
@Tag("e2e")
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterVolumeRecordsTest {
    private static final String STACK = """
            services:
              db:
                image: %s
                x-drain: 0s
                stop_grace_period: 100ms
                volumes: [data:/data]
                deploy: {mode: %s, update_config: {monitor: 100ms}}
            volumes: {data: %s}
            """;

    private LabCluster cluster;
    private Member manager;
    private Member worker;

    @BeforeAll
    void start() {
        cluster = LabCluster.found(1, 1);
        manager = cluster.member(1);
        worker = cluster.member(2);
    }

    @AfterAll
    void stop() {
        cluster.keepLogs("volume-records");
        cluster.close();
    }

    @Test
    void aProjectWarnsOfANodeThatItCannotCheckForOtherWriters() {
        Path file = manager.write("unchecked.yml", STACK.formatted(TestImages.IDLE, "replicated", "{}"));
        worker.daemon().kill();
        try {
            assertThat(manager.run("diff", "--project", "--resolve-image", "never", "-c", file.toString(), "unchecked")
                            .all())
                    .contains("cannot check whether Compose still writes", worker.name());
        } finally {
            worker.startDaemon();
            worker.awaitDaemon();
            cluster.awaitWhole();
        }
    }

    @Test
    void theSearchForAVolumeWaitsForANodeThatIsRestarting() {
        Path file = manager.write("late.yml", STACK.formatted(TestImages.IDLE, "replicated", "{}"));
        write(worker, "late_data", "worker");
        worker.daemon().kill();
        var deploy = CompletableFuture.supplyAsync(
                () -> manager.run("deploy", "--resolve-image", "never", "-c", file.toString(), "late"));
        worker.startDaemon();
        worker.awaitDaemon();

        assertThat(deploy.join().code()).as(deploy.join().all()).isZero();
        assertThat(read("late_db")).isEqualTo("worker");
        cluster.awaitWhole();
        manager.good("rm", "--volumes", "--yes", "late");
    }

    @Test
    void aVolumeThatOnlyADeadNodeHasIsNotStartedEmpty() {
        String stack = STACK.formatted(TestImages.IDLE, "replicated", "{}");
        write(worker, "moved_data", "worker");
        // A daemon lists its volumes when it starts, and otherwise only at an interval.
        worker.restartDaemon();
        worker.awaitDaemon();
        cluster.awaitWhole();
        // The leader gets that list before the status of a later task on the node.
        cluster.deployed(manager, "reported", STACK.formatted(TestImages.IDLE, "global", "{}"));
        manager.good("rm", "--volumes", "--yes", "reported");
        worker.daemon().kill();
        try {
            cluster.awaitDown(manager, worker);
            var refused = cluster.deploy(manager, "moved", stack);
            assertThat(refused.code()).as(refused.all()).isEqualTo(1);
            assertThat(refused.err()).contains("volume moved_data exists only on " + worker.name());

            cluster.deployed(manager, "fresh", stack);
        } finally {
            worker.startDaemon();
            worker.awaitDaemon();
            cluster.awaitWhole();
        }
        cluster.deployed(manager, "moved", stack);
        assertThat(read("moved_db")).isEqualTo("worker");
        manager.good("rm", "--volumes", "--yes", "moved", "fresh");
    }

    @Test
    void anExistingVolumeIsUsedAndNeverReplacedUnnoticed() {
        var stack = STACK.formatted(TestImages.IDLE, "replicated", "{external: true, name: rows}");
        write(worker, "rows", "worker");
        write(manager, "rows", "manager");
        var requested = cluster.deploy(manager, "one", stack);
        assertThat(requested.code()).as(requested.all()).isEqualTo(1);
        assertThat(requested.err()).contains("stackctl volume move --use-existing rows NODE");
        docker(manager, "volume", "rm", "rows");
        cluster.deployed(manager, "one", stack);
        assertThat(read("one_db")).isEqualTo("worker");
        var archive = manager.host().directory().resolve("rows.tar").toString();
        manager.good("volume", "export", "--live", "-o", archive, "rows");

        lose("one_db", "rows");
        manager.good("start", "--detach", "one_db");
        awaitReason("one", "volume rows has disappeared");
        var waited = manager.run("start", "--timeout", "3s", "one_db");
        assertThat(waited.code()).as(waited.all()).isNotZero();
        assertThat(waited.all()).contains("volume rows has disappeared from node " + worker.name());
        assertThat(manager.good("volume", "ls")).contains("current (missing)");
        write(worker, "rows", "other");
        awaitReason("one", "volume rows was deleted and created again");
        assertThat(manager.run("doctor").all()).contains("stackctl volume forget --node " + worker.name() + " rows");
        assertThat(manager.run("volume", "move", "rows", manager.name()).err())
                .contains("was deleted and created again");
        assertThat(cluster.runningByHost(manager, "one")).isEmpty();
        manager.good("volume", "move", "--use-existing", "rows", worker.name());
        cluster.awaitRunning(manager, "one", 1);
        assertThat(read("one_db")).isEqualTo("other");

        lose("one_db", "rows");
        manager.good("start", "--detach", "one_db");
        awaitReason("one", "has disappeared");
        manager.good("volume", "import", "--replace", "--node", worker.name(), "rows", archive);
        assertThat(read("one_db")).isEqualTo("worker");
        manager.good("rm", "--volumes", "--yes", "one");
        assertThat(manager.good("volume", "ls", "-q")).contains("rows");

        // Docker clients deploy with the same call.
        write(worker, "single", "worker");
        var created = manager.run(
                "service",
                "create",
                "--no-resolve-image",
                "--name",
                "single",
                "--constraint",
                "node.role==manager",
                "--mount",
                "source=single,target=/data",
                TestImages.IDLE);
        assertThat(created.all()).contains("holds volume single");
    }

    @Test
    void eachCopyOfAGlobalServiceIsExportedImportedAndForgottenOnItsOwn() {
        cluster.deployed(manager, "all", STACK.formatted(TestImages.IDLE, "global", "{}"));
        write(worker, "all_data", "worker");
        var archive = manager.host().directory().resolve("all.tar").toString();
        manager.good("volume", "export", "--live", "--node", worker.name(), "-o", archive, "all_data");

        lose("all_db", "all_data");
        manager.good("start", "--detach", "all_db");
        awaitReason("all", "has disappeared");
        manager.good("volume", "forget", "--yes", "--node", worker.name(), "all_data");
        cluster.awaitRunning(manager, "all", 2);

        for (var node : cluster.members()) {
            manager.good("volume", "import", "--replace", "--node", node.name(), "all_data", archive);
            assertThat(node.host().directory().resolve("engine/volumes/all_data/_data/row"))
                    .hasContent("worker");
            assertThat(manager.run("volume", "export", "--live", "-o", archive + "2", "all_data")
                            .err())
                    .contains("is on several nodes");
        }
        manager.good("rm", "--volumes", "--yes", "all");
        assertThat(manager.good("volume", "ls", "-q")).doesNotContain("all_data");
    }

    /** Deletes the worker's copy while the service is stopped. */
    private void lose(String service, String volume) {
        manager.good("stop", service);
        docker(worker, "container", "prune", "--force");
        var docker = Commands.path("docker", "docker.io");
        var engine = worker.host().engine().address();
        // The prune skips a container that the agent is still removing.
        Await.until(
                "the engine removes " + volume,
                LabCluster.LIMIT,
                () -> Commands.run(docker, "-H", engine, "volume", "rm", volume) == 0);
    }

    private void awaitReason(String stack, String reason) {
        Await.until(
                "ps shows that " + reason,
                LabCluster.LIMIT,
                () -> manager.good("ps", stack).contains(reason));
    }

    private String read(String service) {
        return manager.good("exec", service, "cat", "/data/row").strip();
    }

    private static void write(Member node, String volume, String row) {
        docker(
                node,
                "run",
                "--rm",
                "--network",
                "none",
                "-v",
                volume + ":/data",
                TestImages.IDLE,
                "sh",
                "-c",
                "echo " + row + " > /data/row");
    }

    private static void docker(Member node, String... arguments) {
        var command = new ArrayList<>(List.of(
                Commands.path("docker", "docker.io"), "-H", node.host().engine().address()));
        command.addAll(List.of(arguments));
        Commands.require(command);
    }
}
