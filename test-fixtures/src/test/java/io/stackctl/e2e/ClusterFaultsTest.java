package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests node and network failures. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterFaultsTest {
    private static final Duration LIMIT = LabCluster.LIMIT;
    private static final Duration LONGER_THAN_DOWN_TIME = Duration.ofSeconds(8);

    private static final Duration LONGER_THAN_ENGINE_GRACE = Duration.ofSeconds(40);

    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;

    @BeforeEach
    void deploy() {
        cluster = LAB.cluster();
        cluster.deployed(cluster.leader(), "demo", ClusterTest.FIVE);
    }

    /** Waits until a manager reports that status for the node. */
    private void awaitStatus(Member requested, Member node, String status) {
        Await.until(
                node.name() + " is " + status,
                LIMIT,
                () -> cluster.nodes(requested).values().stream()
                        .anyMatch(line ->
                                line.name().equals(node.name()) && line.status().equals(status)));
    }

    /**
     * Checks for longer than the 5 s after which a silent node is marked down. A refused connection shows that the host
     * is up.
     */
    private void assertStays(Member requested, Member node, String status) {
        var end = System.nanoTime() + LONGER_THAN_DOWN_TIME.toNanos();
        Await.closely("the observation period is over", LIMIT, () -> {
            assertThat(cluster.nodes(requested).values())
                    .filteredOn(line -> line.name().equals(node.name()))
                    .allSatisfy(line -> assertThat(line.status()).isEqualTo(status));
            return System.nanoTime() - end > 0;
        });
    }

    /** Waits until every task of the demo stack and of the given stacks runs exactly once. */
    private void awaitTruth(Member requested, String... stacks) {
        Stream.concat(Stream.of("demo"), Stream.of(stacks)).forEach(stack -> cluster.awaitRunning(requested, stack, 5));
        cluster.awaitTruth(requested);
    }

    @Test
    void aDaemonThatIsKilledAndComesBackRestartsNothing() {
        var worker = cluster.member(5);
        var before = cluster.containers();
        worker.daemon().kill();
        assertStays(cluster.leader(), worker, "Ready");
        worker.startDaemon();
        worker.awaitDaemon();
        awaitTruth(cluster.leader());
        assertThat(cluster.containers()).isEqualTo(before);
    }

    @Test
    void aLeaderThatIsStoppedForAMomentRestartsNothing() {
        var former = cluster.leader();
        var other = cluster.managersBut(former).getFirst();
        var before = cluster.containers();
        former.daemon().stop();
        assertStays(other, former, "Ready");
        assertThat(cluster.leader()).isNotEqualTo(former);
        former.startDaemon();
        former.awaitDaemon();
        awaitTruth(other);
        assertThat(cluster.containers()).isEqualTo(before);
    }

    @Test
    void anEngineThatIsKilledAndComesBackRestartsNothing() {
        var worker = cluster.member(5);
        var before = cluster.containers();
        worker.host().engine().kill();
        worker.host().engine().start();
        worker.host().engine().awaitResponse();
        awaitTruth(cluster.leader());
        assertThat(cluster.containers()).isEqualTo(before);
    }

    /** With live-restore the containers are unaffected, and the managers report the engine failure. */
    @Test
    void containersThatOutliveTheirEngineStayWhereTheyAreAndReportIt() {
        var leader = cluster.leader();
        var worker = cluster.member(5);
        var before = cluster.containers();
        worker.host().engine().kill();
        Await.until("ps shows the reason", LIMIT, () -> onHost5(leader, "Docker Engine"));
        var end = System.nanoTime() + LONGER_THAN_ENGINE_GRACE.toNanos();
        Await.until("the observation period is over", LIMIT, () -> {
            assertThat(cluster.runningByHost(leader, "demo").keySet()).contains("host5");
            return System.nanoTime() - end > 0;
        });
        worker.host().engine().start();
        worker.host().engine().awaitResponse();
        awaitTruth(leader);
        assertThat(cluster.containers()).isEqualTo(before);
    }

    @Test
    void containersThatEndWithAnEngineThatStaysDeadRunElsewhere() {
        var leader = cluster.leader();
        var worker = cluster.member(5);
        var engine = worker.host().engine();
        var processes = engine.containers().stream()
                .map(container -> engine.client()
                        .inspectContainerCmd(container.getId())
                        .exec()
                        .getState()
                        .getPidLong())
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
        engine.kill();
        worker.host()
                .start(
                        List.of("/bin/sh", "-c", "kill -9 " + processes + "; sleep 5"),
                        Map.of(),
                        worker.host().directory().resolve("kill.log"));
        Await.until("ps no longer shows the task as running", LIMIT, () -> onHost5(leader, "Unknown (engine down)"));
        cluster.awaitRunning(leader, "demo", 5);
        assertThat(cluster.runningByHost(leader, "demo").keySet()).doesNotContain("host5");

        engine.start();
        engine.awaitResponse();
        awaitTruth(leader);
    }

    private boolean onHost5(Member requested, String words) {
        return cluster.tasks(requested, "demo").stream()
                .anyMatch(task -> task.node().equals("host5") && (task.current() + task.error()).contains(words));
    }

    @Test
    void aWorkerThatWasCutOffStopsWhatIsNoLongerWantedWhenItIsBack() {
        var worker = cluster.member(5);
        cluster.lab().fabric().cut(worker.host());
        awaitStatus(cluster.leader(), worker, "Down");
        cluster.awaitRunning(cluster.leader(), "demo", 5);
        // The node is unreachable, so nothing can tell it to stop the task.
        assertThat(worker.tasksRunning()).hasSize(1);

        cluster.lab().fabric().heal();
        awaitStatus(cluster.leader(), worker, "Ready");
        awaitTruth(cluster.leader());
    }

    @Test
    void aLeaderThatIsCutOffIsReplacedAndFollowsWhenItIsBack() {
        var former = cluster.leader();
        var other = cluster.managersBut(former).getFirst();
        cluster.lab().fabric().cut(former.host());
        cluster.deployed(other, "second", ClusterTest.FIVE);
        Await.until(
                "another manager is the leader",
                LIMIT,
                () -> cluster.nodes(other).values().stream()
                        .anyMatch(node -> node.leads() && !node.name().equals(former.name())));

        cluster.lab().fabric().heal();
        awaitStatus(other, former, "Ready");
        awaitTruth(other, "second");
        assertThat(former.good("ls", "--format", "{{.Name}}").lines()).containsExactlyInAnyOrder("demo", "second");
    }

    @Test
    void aLeaderThatCanReceiveButNotSendDoesNotHoldTheOthersUp() {
        var former = cluster.leader();
        var others = cluster.managersBut(former);
        others.forEach(other -> cluster.lab().fabric().cutOneWay(former.host(), other.host()));
        cluster.deployed(others.getFirst(), "second", ClusterTest.FIVE);
        cluster.lab().fabric().heal();
        cluster.awaitWhole();
        awaitTruth(cluster.leader(), "second");
    }

    @Test
    void withoutOneManagerWritesContinueAndWithoutTwoOnlyTheContainers() {
        var before = cluster.containers();
        var left = cluster.leader();
        var others = cluster.managersBut(left);
        others.getFirst().daemon().kill();
        assertThat(create(left, "with-two").code()).isZero();
        others.getLast().daemon().kill();
        assertThat(create(left, "with-one").code()).isNotZero();
        assertThat(left.run("config", "ls").err()).contains("The swarm does not have a leader.");
        var stale = left.run("--stale", "config", "ls", "--format", "{{.Name}}");
        assertThat(stale.code()).as(stale.all()).isZero();
        assertThat(stale.out().lines()).contains("with-two").doesNotContain("with-one");
        assertThat(stale.err()).contains("it was up to date ").contains(" s ago");
        assertThat(cluster.containers()).isEqualTo(before);

        others.getFirst().startDaemon();
        others.getFirst().awaitDaemon();
        Await.until(
                "a write is accepted",
                LIMIT,
                () -> create(left, "with-two-again").code() == 0);
        assertThat(cluster.containers()).isEqualTo(before);
    }

    private static CliRun create(Member requested, String name) {
        return requested.runWith("content", "config", "create", name, "-");
    }

    @Test
    void allHostsLosePowerAtOnceAndComeBack() {
        cluster.members().forEach(member -> member.host().powerOff());
        cluster.members().forEach(Member::powerOn);
        cluster.members().forEach(Member::awaitDaemon);
        cluster.awaitWhole();
        awaitTruth(cluster.leader());
    }

    @Test
    void aWorkerBecomesAManagerAndAManagerAWorkerAtRunTime() {
        var before = cluster.containers();
        var leader = cluster.leader();
        var demoted = cluster.managersBut(leader).getFirst();
        var promoted = cluster.node(leader, cluster.member(5)).id();
        var other = cluster.node(leader, demoted).id();
        leader.good("node", "promote", promoted);
        Await.until(
                "host5 is a manager",
                LIMIT,
                () -> !cluster.nodes(cluster.member(5)).isEmpty());
        cluster.member(5).good("node", "demote", other);
        Await.until(
                demoted.name() + " is a worker",
                LIMIT,
                () -> demoted.run("node", "ls").err().contains("This node is not a swarm manager."));
        cluster.deployed(cluster.member(5), "second", ClusterTest.FIVE);

        leader.good("node", "promote", other);
        Await.until(
                demoted.name() + " is a manager",
                LIMIT,
                () -> !cluster.nodes(demoted).isEmpty());
        demoted.good("node", "demote", promoted);
        cluster.awaitWhole();
        leader.good("rm", "second");
        awaitTruth(leader);
        assertThat(cluster.containers()).isEqualTo(before);
    }

    /**
     * The daemon starts without its old address and reaches no other node until it is given the new one. Nothing
     * responds at the old address, so the node counts as down in the meantime and its tasks may be rescheduled.
     */
    @Test
    void aManagerWhoseHostGotAnotherAddressIsFoundThere() {
        var leader = cluster.leader();
        var manager = cluster.managersBut(leader).getFirst();
        manager.daemon().kill();
        manager.host().takeAddress(manager.host().number() + 100);
        manager.startDaemon();
        manager.awaitDaemon();
        manager.good("swarm", "update", "--advertise-addr", manager.host().address());
        Await.until(
                "the other managers know the new address",
                LIMIT,
                () -> leader.good("node", "inspect", manager.name()).contains(manager.address()));
        cluster.awaitWhole();
        awaitTruth(leader);
    }

    @Test
    void aHostThatIsDrainedHandsItsTasksOver() {
        var leader = cluster.leader();
        var worker = cluster.member(5);
        leader.good("node", "update", "--availability", "drain", "--wait", "--timeout", "1m", worker.name());
        assertThat(worker.tasksRunning()).isEmpty();
        awaitTruth(leader);
    }

    /** Expects one line from each node, and a warning about the unreachable node. */
    @Test
    void logsOfAllHostsComeTogetherAndOneThatIsUnreachableIsNamed() {
        var leader = cluster.leader();
        cluster.deployed(leader, "job", """
                services:
                  say:
                    image: %s
                    environment: {CODE: "0"}
                    deploy: {mode: global, restart_policy: {condition: none}}
                """.formatted(TestImages.EXIT));
        var whole = leader.run("service", "logs", "--strict", "job_say");
        assertThat(whole.code()).as(whole.all()).isZero();
        assertThat(whole.out().lines()).hasSize(cluster.members().size());

        var away = cluster.member(5);
        away.daemon().kill();
        Await.until(
                "the node's log lines are missing",
                LIMIT,
                () -> leader.run("service", "logs", "--strict", "job_say").code() != 0);
        var rest = leader.run("service", "logs", "job_say");
        assertThat(rest.code()).as(rest.all()).isZero();
        assertThat(rest.out().lines()).hasSize(cluster.members().size() - 1);
        assertThat(rest.err()).contains(away.name());
    }

    /** The isolated node must stop the task by itself before another node starts the replacement. */
    @Test
    void aTaskWithALeaseHasEndedOnAHostThatIsCutOffBeforeItRunsElsewhere() {
        assertLeaseHolds(() -> cluster.lab().fabric().cut(cluster.member(5).host()));
        cluster.lab().fabric().heal();
    }

    @Test
    void aLeaseHoldsWithoutTheDaemon() {
        var worker = cluster.member(5);
        assertLeaseHolds(() -> worker.daemon().kill());
        worker.startDaemon();
        worker.awaitDaemon();
    }

    private void assertLeaseHolds(Runnable faultOnHost5) {
        var leader = cluster.leader();
        leader.good("node", "update", "--label-add", "pool=a", id(leader, 5));
        cluster.deployed(leader, "single", """
                services:
                  db:
                    image: %s
                    x-lease: 10s
                    stop_grace_period: 1s
                    deploy: {placement: {constraints: [node.labels.pool == a]}}
                """.formatted(TestImages.IDLE));
        leader.good("node", "update", "--label-add", "pool=a", id(leader, 4));
        var first = cluster.runningByHost(leader, "single")
                .getOrDefault("host5", List.of())
                .getFirst();

        faultOnHost5.run();
        Await.closely("the task runs on another node", LIMIT, () -> {
            boolean ended = !cluster.member(5).tasksRunning().contains(first);
            boolean elsewhere = !cluster.runningByHost(leader, "single")
                    .getOrDefault("host4", List.of())
                    .isEmpty();
            assertThat(elsewhere && !ended)
                    .as("both tasks run at the same time")
                    .isFalse();
            return elsewhere;
        });
        List.of(4, 5).forEach(number -> leader.good("node", "update", "--label-rm", "pool", id(leader, number)));
    }

    private String id(Member requested, int number) {
        return cluster.node(requested, cluster.member(number)).id();
    }
}
