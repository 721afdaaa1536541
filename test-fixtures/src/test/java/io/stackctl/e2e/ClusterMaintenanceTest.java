package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests cluster-wide maintenance and recovery while containers keep running. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterMaintenanceTest {
    private static final String PASSPHRASE = "correct horse battery staple\n";

    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;

    @BeforeEach
    void deploy() {
        cluster = LAB.cluster();
        cluster.deployed(cluster.leader(), "demo", ClusterTest.FIVE);
    }

    /** The tasks of the powered-off node are rescheduled. All others keep running, even when every daemon restarts. */
    @Test
    void aRootIsRotatedWhileAHostIsOffAndHoldsOnAllOnceItIsBack() {
        var leader = cluster.leader();
        var away = cluster.member(5);
        var old = leader.good("swarm", "ca");
        away.host().powerOff();
        Await.until(
                "the node is down",
                LabCluster.LIMIT,
                () -> !cluster.node(leader, away).ready());
        cluster.awaitRunning(leader, "demo", 5);
        var before = cluster.containers();

        leader.good("swarm", "ca", "--rotate", "--detach");
        Await.until(
                "all other nodes have certificates from the new root",
                LabCluster.LIMIT,
                () -> needingRotation(leader).equals(List.of(away.name())));
        leader.restartDaemon();
        leader.awaitDaemon();
        assertThat(cluster.leader().good("info")).contains(" Root Rotation In Progress: true\n");

        away.powerOn();
        away.awaitDaemon();
        Await.until("the root certificate has changed", LabCluster.LIMIT, () -> {
            var now = leader.run("swarm", "ca");
            return now.code() == 0
                    && !now.out().equals(old)
                    && needingRotation(leader).isEmpty();
        });
        cluster.members().forEach(Member::restartDaemon);
        cluster.members().forEach(Member::awaitDaemon);
        cluster.awaitWhole();
        cluster.awaitTruth(cluster.leader());
        assertThat(cluster.containers()).containsAllEntriesOf(before);
    }

    private static List<String> needingRotation(Member requested) {
        var nodes = requested.run("node", "ls", "--format", "{{.Hostname}} {{.TLSStatus}}");
        return nodes.out()
                .lines()
                .filter(line -> nodes.code() == 0 && line.endsWith(" Needs Rotation"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    @Test
    void managersThatAreAllLockedLeaveEveryContainerAloneUntilTheyAreUnlocked() {
        cluster.leader().good("swarm", "update", "--autolock");
        var key = cluster.leader().good("swarm", "unlock-key", "-q");
        awaitDisks("locked yes");
        var before = cluster.containers();
        cluster.managers().forEach(Member::restartDaemon);
        for (var manager : cluster.managers()) {
            Await.until(
                    manager.name() + " is locked",
                    LabCluster.LIMIT,
                    () -> manager.listens() && manager.run("info").out().contains("Swarm: locked\n"));
        }
        assertThat(cluster.containers()).isEqualTo(before);

        cluster.managers()
                .forEach(manager -> assertThat(
                                manager.runWith(key, "swarm", "unlock").code())
                        .isZero());
        cluster.awaitWhole();
        cluster.awaitTruth(cluster.leader());
        assertThat(cluster.containers()).isEqualTo(before);

        cluster.leader().good("swarm", "update", "--autolock=false");
        awaitDisks("locked no");
    }

    private void awaitDisks(String word) {
        cluster.managers()
                .forEach(manager -> Await.until(
                        "the key file of " + manager.name() + " contains " + word,
                        LabCluster.LIMIT,
                        () -> text(manager, "data/raft/key").contains(word)));
    }

    private static String text(Member member, String file) {
        try {
            return Files.readString(member.host().directory().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Two nodes then join to replace the lost ones, as described in docs/reference/operations.md. */
    @Test
    void aClusterThatLostTwoOfThreeManagersContinuesWithOneAndIsMadeWholeAgain() {
        var survivor = cluster.member(3);
        var lost = cluster.managersBut(survivor);
        lost.forEach(member -> member.host().powerOff());
        var before = cluster.containers();
        survivor.good("cluster", "recover");
        cluster.awaitRunning(survivor, "demo", 5);
        cluster.awaitTruth(survivor);
        assertKept(before);

        joinAgain(survivor, lost);
        assertKept(before);
    }

    /**
     * The workers find the restored manager because it has an address that they know. Deploys made after the backup are
     * lost.
     */
    @Test
    void aClusterWhoseThreeManagersLostTheirDisksComesBackFromABackupAndItsWorkersKeepTheirContainers() {
        var manager = cluster.member(2);
        var file = manager.host().directory().resolve("today.backup").toString();
        var made = manager.runWith(PASSPHRASE, "cluster", "backup", "-o", file, "--passphrase-file", "-");
        assertThat(made.code()).as(made.all()).isZero();
        var before = cluster.containers();
        cluster.deployed(manager, "later", ClusterTest.FIVE);

        cluster.managers().forEach(Member::comeBackWithoutData);
        var restored = manager.runWith(
                PASSPHRASE,
                "cluster",
                "restore",
                "--advertise-addr",
                manager.address(),
                "--passphrase-file",
                "-",
                file);
        assertThat(restored.code()).as(restored.all()).isZero();
        Await.until(
                "the workers are back",
                LabCluster.LIMIT,
                () -> cluster.nodes(manager).values().stream()
                                .filter(LabCluster.NodeLine::ready)
                                .count()
                        == 3);
        joinAgain(manager, cluster.managersBut(manager));
        assertThat(manager.good("ls", "--format", "{{.Name}}")).isEqualTo("demo\n");
        cluster.workers()
                .forEach(worker ->
                        assertThat(worker.tasksRunning()).containsAll(before.getOrDefault(worker.name(), Set.of())));
    }

    private void joinAgain(Member requested, List<Member> managers) {
        managers.forEach(Member::comeBackWithoutData);
        managers.forEach(Member::prune);
        managers.forEach(manager -> cluster.join(requested, manager));
        cluster.awaitWhole();
        cluster.awaitRunning(requested, "demo", 5);
        cluster.awaitTruth(requested);
    }

    private void assertKept(Map<String, Set<String>> before) {
        var now = cluster.containers();
        before.forEach((host, tasks) ->
                assertThat(now.getOrDefault(host, Set.of())).as(host).containsAll(tasks));
    }

    /**
     * Upgrades the workers first and the leader last. Until then, builds with two log formats coexist and both accept
     * deploys.
     */
    @Test
    void aClusterIsUpgradedHostByHostAndNoContainerRestarts() {
        var before = cluster.containers();
        var last = cluster.leader();
        var order = Stream.of(cluster.workers(), cluster.managersBut(last), List.of(last))
                .flatMap(List::stream)
                .toList();
        for (var member : order) {
            assertThat(cluster.managers())
                    .noneMatch(manager -> text(manager, "stackd.log").contains(NewerBuild.RAISED));
            member.upgrade(NewerBuild.ENVIRONMENT);
            cluster.awaitWhole();
            assertThat(cluster.containers()).as("after " + member.name()).isEqualTo(before);
        }
        Await.until(
                "the newer format is written",
                LabCluster.LIMIT,
                () -> cluster.managers().stream()
                        .anyMatch(manager -> text(manager, "stackd.log").contains(NewerBuild.RAISED)));
        cluster.deployed(cluster.leader(), "second", ClusterTest.FIVE);
        cluster.leader().good("rm", "second");
        cluster.awaitTruth(cluster.leader());
        assertThat(cluster.containers()).isEqualTo(before);
    }
}
