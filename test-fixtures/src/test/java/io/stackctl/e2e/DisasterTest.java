package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the procedures in docs/reference/operations.md and backups.md for losing the quorum or all managers. */
@Tag("cluster")
@Tag("exclusive")
class DisasterTest {
    private static final String PASSPHRASE = "correct horse battery staple\n";
    private static final String STACK = """
            services:
              web:
                image: %s
                stop_grace_period: 1s
                secrets: [password]
                deploy: {replicas: 4, update_config: {monitor: 1s}}
            secrets:
              password:
                external: true
            """.formatted(TestImages.IDLE);

    private static void deploy(LabCluster cluster, Member manager) {
        assertThat(manager.runWith("sesame", "secret", "create", "password", "-")
                        .code())
                .isZero();
        cluster.deployed(manager, "demo", STACK);
    }

    private static Map<String, Set<String>> tasks(Member... members) {
        var tasks = new TreeMap<String, Set<String>>();
        for (var member : members) {
            tasks.put(member.name(), member.tasksRunning());
        }
        return tasks;
    }

    private static CliRun backup(Member manager, String file) {
        return manager.runWith(
                PASSPHRASE,
                "cluster",
                "backup",
                "-o",
                manager.host().directory().resolve(file).toString(),
                "--passphrase-file",
                "-");
    }

    private static CliRun restore(Member host, Member source, String file, String passphrase) {
        return host.runWith(
                passphrase,
                "cluster",
                "restore",
                "--advertise-addr",
                host.address(),
                "--passphrase-file",
                "-",
                source.host().directory().resolve(file).toString());
    }

    @Test
    void aManagerThatIsLeftAloneContinuesWithTheStacksAndTheirContainers() {
        try (var cluster = LabCluster.found(2, 1)) {
            var lost = cluster.member(1);
            var survivor = cluster.member(2);
            var worker = cluster.member(3);
            deploy(cluster, survivor);
            var refused = survivor.run("cluster", "recover");
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.err()).contains("the swarm has a quorum");
            var onWorker = worker.run("cluster", "recover");
            assertThat(onWorker.code()).isEqualTo(1);
            assertThat(onWorker.err()).contains("This node is not a swarm manager.");

            var before = tasks(survivor, worker);
            lost.host().powerOff();
            // After a restart the survivor has only its Raft log, and does not know which entries were committed.
            survivor.daemon().kill();
            survivor.startDaemon();
            survivor.awaitDaemon();

            var recovered = survivor.run("cluster", "recover");
            assertThat(recovered.code()).as(recovered.all()).isZero();
            assertThat(recovered.out()).contains("is now its only manager.");
            assertThat(recovered.err()).contains("Removed from the cluster: host1.");

            Await.until("the worker is back", LabCluster.LIMIT, () -> {
                var nodes = cluster.nodes(survivor);
                return nodes.keySet().equals(Set.of("host2", "host3"))
                        && nodes.values().stream().allMatch(LabCluster.NodeLine::ready);
            });
            cluster.awaitRunning(survivor, "demo", 4);
            before.forEach((host, kept) ->
                    assertThat(tasks(survivor, worker).get(host)).as(host).containsAll(kept));
            assertThat(survivor.good("secret", "ls", "--format", "{{.Name}}")).isEqualTo("password\n");
        }
    }

    /** The lost managers boot with a quorum of the old cluster, in which the survivor must no longer vote. */
    @Test
    void managersThatWereGivenUpAndComeBackWithTheirDataTakeNothingFromTheSurvivor() {
        try (var cluster = LabCluster.found(3, 0)) {
            var lost = cluster.managers().subList(0, 2);
            var survivor = cluster.member(3);
            lost.forEach(member -> member.host().powerOff());
            var recovered = survivor.run("cluster", "recover");
            assertThat(recovered.code()).as(recovered.all()).isZero();
            assertThat(survivor.runWith("sesame", "secret", "create", "since", "-")
                            .code())
                    .isZero();

            // Isolate the survivor, or it would tell them about their removal before they form a quorum.
            cluster.lab().fabric().cut(survivor.host());
            lost.forEach(Member::powerOn);
            lost.forEach(Member::awaitDaemon);
            Await.until(
                    "the old managers have elected a leader",
                    LabCluster.LIMIT,
                    () -> cluster.nodes(lost.getFirst()).values().stream().anyMatch(LabCluster.NodeLine::leads));
            cluster.lab().fabric().heal();
            assertGoesOnAlone(cluster, survivor);

            survivor.daemon().kill();
            survivor.startDaemon();
            survivor.awaitDaemon();
            assertGoesOnAlone(cluster, survivor);
        }
    }

    private static void assertGoesOnAlone(LabCluster cluster, Member survivor) {
        Await.until(
                "the survivor is the leader and the only node",
                LabCluster.LIMIT,
                () -> cluster.nodes(survivor).values().stream()
                        .map(LabCluster.NodeLine::leads)
                        .toList()
                        .equals(List.of(true)));
        assertThat(survivor.good("secret", "ls", "--format", "{{.Name}}")).isEqualTo("since\n");
    }

    @Test
    @Tag("e2e")
    void aClusterWhoseManagersAreAllLostComesBackFromABackupOnItsAddressAndOnANewHost() {
        try (var cluster = new LabCluster(Lab.start(3), 1)) {
            cluster.members().forEach(Member::startDaemon);
            cluster.members().forEach(Member::awaitDaemon);
            var manager = cluster.member(1);
            var worker = cluster.member(2);
            var fresh = cluster.member(3);
            manager.good("swarm", "init", "--advertise-addr", manager.address());
            cluster.join(cluster.member(1), worker);
            deploy(cluster, manager);
            var made = backup(manager, "today.backup");
            assertThat(made.code()).as(made.all()).isZero();
            assertThat(made.err()).contains("2 nodes, 1 stack, 1 service, 1 secret, 0 configs");
            assertThat(backup(manager, "today.backup").code()).isEqualTo(1);

            var member = restore(manager, manager, "today.backup", PASSPHRASE);
            assertThat(member.code()).isEqualTo(1);
            assertThat(member.err()).contains("This node is already part of a swarm.");
            var kept = worker.tasksRunning();
            manager.comeBackWithoutData();

            var wrong = restore(manager, manager, "today.backup", "another passphrase\n");
            assertThat(wrong.code()).isEqualTo(1);
            assertThat(wrong.err()).contains("cannot decrypt the backup of cluster ", "the passphrase is wrong");
            var restored = restore(manager, manager, "today.backup", PASSPHRASE);
            assertThat(restored.code()).as(restored.all()).isZero();

            Await.until("the worker came back by itself", LabCluster.LIMIT, () -> {
                var nodes = cluster.nodes(manager);
                return nodes.size() == 2 && nodes.values().stream().allMatch(LabCluster.NodeLine::ready);
            });
            cluster.awaitRunning(manager, "demo", 4);
            assertThat(worker.tasksRunning()).containsAll(kept);

            manager.host().powerOff();
            var moved = restore(fresh, manager, "today.backup", PASSPHRASE);
            assertThat(moved.code()).as(moved.all()).isZero();
            assertThat(moved.out()).contains("Current node (").contains(" " + fresh.address());
            worker.good("swarm", "leave", "--force");
            var token = fresh.good("swarm", "join-token", "-q", "worker").strip();
            worker.good("swarm", "join", "--token", token, fresh.address());
            // The backup lists tasks as running that this node has yet to start.
            Await.until(
                    "the new node runs its share of the tasks",
                    LabCluster.LIMIT,
                    () -> !fresh.tasksRunning().isEmpty());
            cluster.awaitRunning(fresh, "demo", 4);
        }
    }
}
