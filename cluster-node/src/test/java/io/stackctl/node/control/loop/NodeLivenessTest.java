package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.probe.ProbeResult;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLivenessTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final NodeId NODE = new NodeId("n1");

    private final NodeLiveness liveness = new NodeLiveness(START, Optional.empty());
    private final ClusterState state = ClusterState.EMPTY.with(List.of(node(Node.State.READY, START.minusSeconds(60))));

    private static Change node(Node.State reached, Instant born) {
        return node(NODE.value(), reached, born);
    }

    private static Change node(String id, Node.State reached, Instant born) {
        var description =
                new Node.Description("h", new Platform("", ""), 0, 0, Immutable.emptyMap(), 1, Optional.empty());
        return new Change.PutNode(new Node(
                new NodeId(id),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(reached, "", "192.0.2.1:2377"),
                born,
                born));
    }

    private static Instant at(double seconds) {
        return START.plusMillis((long) (seconds * 1000));
    }

    /** Asserts that the node is marked down at this many seconds from the start, and not earlier. */
    private void assertDownAt(ClusterState known, double seconds) {
        assertThat(liveness.wakeAt(known)).contains(at(seconds));
        assertThat(liveness.changes(known, at(seconds - 0.001))).isEmpty();
        assertThat(liveness.changes(known, at(seconds))).hasSize(1);
    }

    @Test
    void aLeaderDoesNotMarkItselfDownForASlowAgent() {
        var leader = new NodeLiveness(START, Optional.of(NODE));
        leader.sessionStarted(NODE, 1, at(1));
        leader.sessionEnded(NODE, 1, Optional.empty(), at(10));

        var slow = state.with(leader.changes(state, at(15)));

        assertThat(status(slow).state()).isEqualTo(Node.State.UNKNOWN);
        assertThat(status(slow).message()).contains("overloaded");
        assertThat(leader.wakeAt(slow)).isEmpty();
        assertThat(leader.changes(slow, at(10_000))).isEmpty();
        leader.sessionStarted(NODE, 2, at(10_001));
        assertThat(status(slow.with(leader.changes(slow, at(10_001)))).state()).isEqualTo(Node.State.READY);
    }

    @Test
    void anOverloadedLeaderWaitsForANodeThatAcceptsConnections() {
        var self = new NodeId("leader");
        var leader = overloadedLeader(self);
        leader.probed(NODE, ProbeResult.OPENED, at(16));
        assertThat(leader.changes(state, at(100))).isEmpty();

        leader.sessionStarted(self, 3, at(100));

        assertThat(leader.changes(state, at(104))).isEmpty();
        assertThat(status(state.with(leader.changes(state, at(105)))).state()).isEqualTo(Node.State.DOWN);
    }

    @Test
    void anOverloadedLeaderStillMarksASilentHostDown() {
        var leader = overloadedLeader(new NodeId("leader"));
        assertThat(leader.changes(state, at(15))).isEmpty();

        leader.probed(NODE, ProbeResult.SILENCE, at(16));

        assertThat(status(state.with(leader.changes(state, at(16)))).state()).isEqualTo(Node.State.DOWN);
    }

    /** Returns a leader that has lost the sessions of its own agent and of the other node. */
    private static NodeLiveness overloadedLeader(NodeId self) {
        var leader = new NodeLiveness(START, Optional.of(self));
        leader.sessionStarted(self, 1, at(1));
        leader.sessionStarted(NODE, 2, at(1));
        leader.sessionEnded(self, 1, Optional.empty(), at(10));
        leader.sessionEnded(NODE, 2, Optional.empty(), at(10));
        return leader;
    }

    @Test
    void aLeaderWhoseAgentLeavesIsDown() {
        var leader = new NodeLiveness(START, Optional.of(NODE));
        leader.sessionStarted(NODE, 1, at(1));
        leader.sessionEnded(NODE, 1, Optional.of(Duration.ZERO), at(10));

        assertThat(status(state.with(leader.changes(state, at(10)))).state()).isEqualTo(Node.State.DOWN);
    }

    @Test
    void aNodeThatRefusesTheLeaderIsNeitherReadyNorDownWhileItCalls() {
        var refused = state.with(liveness.refusedLeader(state, NODE, at(1)));

        assertThat(status(refused).state()).isEqualTo(Node.State.UNKNOWN);
        assertThat(liveness.refusedLeader(refused, NODE, at(20))).isEmpty();
        assertDownAt(refused, 50);
    }

    private static Node.NodeStatus status(ClusterState known) {
        return known.nodes().get(NODE).orElseThrow().status();
    }

    @Test
    void aNewLeaderGrantsEveryNodeTheWholeTime() {
        assertDownAt(state, 5);
    }

    @Test
    void aHostThatJustJoinedHasTheWholeTime() {
        assertDownAt(ClusterState.EMPTY.with(List.of(node(Node.State.UNKNOWN, at(100)))), 105);
    }

    @Test
    void aLostSessionCountsFromTheLastMessage() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        assertDownAt(state, 15);
    }

    @Test
    void aHostThatRefusesThePortHasHalfAMinuteAsLongAsItDoes() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        liveness.probed(NODE, ProbeResult.REFUSED, at(11));
        assertDownAt(state, 40);
        liveness.probed(NODE, ProbeResult.SILENCE, at(12));
        assertDownAt(state, 16);
    }

    @Test
    void aDaemonThatHangsBehindAnOpenPortHasTheUsualTime() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        liveness.probed(NODE, ProbeResult.OPENED, at(11));
        assertDownAt(state, 15);
    }

    @Test
    void aDaemonThatRunsHasTimeToFindANewLeader() {
        liveness.probed(NODE, ProbeResult.OPENED, at(1));
        assertDownAt(state, 15);
    }

    @Test
    void whileALargeClusterReconnectsADaemonThatWasReachedIsWaitedFor() {
        var large = state.with(IntStream.range(1, 2_000)
                .mapToObj(number -> node("down" + number, Node.State.DOWN, START))
                .toList());
        liveness.probed(NODE, ProbeResult.OPENED, at(30));
        liveness.probed(NODE, ProbeResult.SILENCE, at(34));
        assertDownAt(large, 50);

        liveness.sessionStarted(NODE, 1, at(40));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(41));
        liveness.probed(NODE, ProbeResult.OPENED, at(60));
        liveness.probed(NODE, ProbeResult.SILENCE, at(64));
        assertDownAt(large, 80);

        liveness.probed(NODE, ProbeResult.OPENED, at(110));
        assertDownAt(large, 120);
    }

    @Test
    void aSlowNewLeaderWaitsForAReachableDaemonWhileOtherNodesKeepConnecting() {
        var large = state.with(IntStream.range(1, 500)
                .mapToObj(number -> node("down" + number, Node.State.DOWN, START))
                .toList());
        liveness.probed(NODE, ProbeResult.OPENED, at(1));
        assertDownAt(large, 30);

        liveness.sessionStarted(new NodeId("early"), 1, at(25));
        assertDownAt(large, 40);

        // A node that keeps losing its session is no sign of progress.
        liveness.sessionStarted(new NodeId("early"), 2, at(35));
        assertDownAt(large, 40);

        liveness.sessionStarted(new NodeId("late"), 3, at(115));
        assertDownAt(large, 120);
    }

    @Test
    void aBusyNewLeaderDoesNotMarkANodeDownBeforeItHasProbedIt() {
        var large = state.with(IntStream.range(1, 200)
                .mapToObj(number -> node("down" + number, Node.State.DOWN, START))
                .toList());
        assertDownAt(large, 15);

        liveness.sessionStarted(NODE, 1, at(2));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(3));
        assertDownAt(large, 17);

        liveness.probed(NODE, ProbeResult.SILENCE, at(4));
        assertDownAt(large, 8);

        // Once the nodes have reconnected, silence alone is enough.
        liveness.sessionStarted(NODE, 2, at(100));
        liveness.sessionEnded(NODE, 2, Optional.empty(), at(110));
        assertDownAt(large, 115);
    }

    @Test
    void theLeaderOfASmallClusterDoesNotWaitLongerBecauseOtherNodesConnect() {
        var small = state.with(IntStream.range(1, 99)
                .mapToObj(number -> node("down" + number, Node.State.DOWN, START))
                .toList());
        liveness.probed(NODE, ProbeResult.OPENED, at(1));
        liveness.sessionStarted(new NodeId("other"), 1, at(14));
        assertDownAt(small, 15);
    }

    @Test
    void aHostThatRefusesANewLeaderHasHalfAMinuteFromTheElection() {
        liveness.probed(NODE, ProbeResult.REFUSED, at(1));
        assertDownAt(state, 30);
        liveness.probed(NODE, ProbeResult.SILENCE, at(2));
        assertDownAt(state, 6);
    }

    @Test
    void nodesHaveTheTimeToFindANewLeaderHoweverSoonASilentOneIsDown() {
        var hasty = state.with(new Change.PutSettings(state.settings().withNodeDownAfter(Duration.ofSeconds(1))));
        assertDownAt(hasty, 5);
        liveness.sessionStarted(NODE, 1, at(2));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        assertDownAt(hasty, 11);
    }

    @Test
    void aDaemonThatAnnouncedItsStopHasTheTimeItRequestedButNoMoreThanAMinute() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.of(Duration.ofSeconds(60)), at(10));
        assertDownAt(state, 70);
        liveness.sessionEnded(NODE, 1, Optional.of(Duration.ofHours(1)), at(10));
        assertDownAt(state, 70);
        liveness.probed(NODE, ProbeResult.OPENED, at(11));
        liveness.probed(NODE, ProbeResult.REFUSED, at(12));
        assertDownAt(state, 70);
    }

    @Test
    void aHostThatIsPoweredOffAfterItsDaemonAnnouncedItsStopIsDownAfterTheUsualTime() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.of(Duration.ofSeconds(60)), at(10));
        liveness.probed(NODE, ProbeResult.REFUSED, at(12));
        liveness.probed(NODE, ProbeResult.SILENCE, at(13));
        assertDownAt(state, 17);
    }

    @Test
    void aNodeThatWantsToBeBackBeforeItLeftIsOneThatLeaves() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.of(Duration.ofSeconds(Long.MIN_VALUE)), at(10));
        assertDownAt(state, 10);
    }

    @Test
    void aNodeThatLeavesIsDownAtOnce() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.of(Duration.ZERO), at(10));
        assertDownAt(state, 10);
    }

    @Test
    void aNodeThatIsBackIsReadyAndAProbeThatComesLateCountsForNothing() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        liveness.sessionStarted(NODE, 1, at(12));
        liveness.probed(NODE, ProbeResult.REFUSED, at(13));
        assertThat(liveness.wakeAt(state)).isEmpty();
        assertThat(liveness.changes(state, at(100))).isEmpty();
    }

    @Test
    void theEndOfASessionThatIsReportedAfterTheNextBeganReportsNothing() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionStarted(NODE, 2, at(10));
        assertThat(liveness.sessionEnded(NODE, 1, Optional.of(Duration.ofSeconds(60)), at(10)))
                .isEmpty();
        assertThat(liveness.wakeAt(state)).isEmpty();
        assertThat(liveness.changes(state, at(100))).isEmpty();
    }

    @Test
    void aNewLeaderWaitsForADaemonThatAnnouncedItsStopToTheOneBefore() {
        liveness.sessionStarted(NODE, 1, at(1));
        assertThat(liveness.sessionEnded(NODE, 1, Optional.of(Duration.ofHours(1)), at(10)))
                .contains(at(70));
        var reported = state.with(NodeReports.daemonStopped(state, NODE, at(70), at(10)));

        var next = new NodeLiveness(at(12), Optional.empty());
        assertThat(next.wakeAt(reported)).contains(at(70));
        next.probed(NODE, ProbeResult.REFUSED, at(13));
        assertThat(next.wakeAt(reported)).contains(at(70));
        assertThat(next.changes(reported, at(69.9))).isEmpty();
        assertThat(next.changes(reported, at(70))).hasSize(1);

        next.probed(NODE, ProbeResult.SILENCE, at(14));
        assertThat(next.changes(reported, at(18))).hasSize(1);
    }

    @Test
    void aNewLeaderGivesItsWholeTimeAlsoToADaemonThatIsDueEarlier() {
        var reported = state.with(NodeReports.daemonStopped(state, NODE, at(3), at(-57)));
        assertDownAt(reported, 5);
    }

    @Test
    void ofVeryManyNodesThatFallSilentTogetherSomeAreCalledDownAtOneTime() {
        var many = IntStream.rangeClosed(1, NodeLimits.MAX_CHANGED_PER_ITERATION + 1)
                .mapToObj(number -> node("n" + number, Node.State.READY, START.minusSeconds(60)))
                .toList();
        var before = ClusterState.EMPTY.with(many);
        before.nodes().forEach(node -> liveness.probed(node.id(), ProbeResult.SILENCE, at(2)));
        var first = liveness.changes(before, at(5));
        assertThat(first).hasSize(NodeLimits.MAX_CHANGED_PER_ITERATION);
        assertThat(liveness.changes(before.with(first), at(5))).hasSize(1);
    }

    @Test
    void anOldGoodbyeTakesNothingFromTheTimeOfADaemonThatIsUnreachable() {
        var reported = state.with(NodeReports.daemonStopped(state, NODE, at(3), at(-57)));
        liveness.probed(NODE, ProbeResult.REFUSED, at(1));
        assertDownAt(reported, 30);
    }

    @Test
    void aDaemonThatIsAboutToGreetIsNotCalledDownBecauseItsPortOpens() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        liveness.probed(NODE, ProbeResult.REFUSED, at(20));
        liveness.probed(NODE, ProbeResult.OPENED, at(21));
        assertDownAt(state, 40);
        liveness.probed(NODE, ProbeResult.SILENCE, at(22));
        assertDownAt(state, 25);
    }

    @Test
    void aRestartedLeaderKeepsItsGracePeriodWhenItsPortOpens() {
        liveness.probed(NODE, ProbeResult.REFUSED, at(7));
        liveness.probed(NODE, ProbeResult.OPENED, at(8));
        assertDownAt(state, 30);
    }

    @Test
    void aDaemonThatOpensItsPortAtTheEndOfItsGracePeriodHasTimeToConnect() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        liveness.probed(NODE, ProbeResult.REFUSED, at(38));
        liveness.probed(NODE, ProbeResult.OPENED, at(39));
        assertDownAt(state, 43);
    }

    @Test
    void aNewSessionEndsTheGracePeriod() {
        liveness.probed(NODE, ProbeResult.REFUSED, at(1));
        liveness.sessionStarted(NODE, 1, at(5));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        liveness.probed(NODE, ProbeResult.OPENED, at(11));
        assertDownAt(state, 15);
    }

    @Test
    void whenANodeWasLastContactedIsKnownAlsoAfterItsSession() {
        assertThat(liveness.observed(at(1)).since()).isEqualTo(at(0));
        assertThat(liveness.observed(at(1)).nodes()).isEmpty();
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        assertThat(liveness.observed(at(20)).nodes())
                .hasEntrySatisfying(
                        NODE, observation -> assertThat(observation.heard()).isEqualTo(at(10)));
    }

    @Test
    void aNewLeaderOfThousandsOfNodesWaitsLongerForThem() {
        var large = state.with(IntStream.range(1, 2_000)
                .mapToObj(number -> node("other" + number, Node.State.DOWN, START))
                .toList());
        liveness.probed(NODE, ProbeResult.SILENCE, at(0.5));
        assertDownAt(large, 20);
        liveness.probed(NODE, ProbeResult.OPENED, at(1));
        assertDownAt(large, 120);

        liveness.sessionStarted(NODE, 1, at(2));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        liveness.probed(NODE, ProbeResult.SILENCE, at(11));
        // Five of the 4 s heartbeats of a cluster of this size.
        assertDownAt(large, 30);
    }

    @ParameterizedTest
    @CsvSource({"90, 9", "200, 1", "2000, 1"})
    void onlyALargeClusterMarksNodesThatFailTogetherDownInOneTransaction(int nodes, int transactions) {
        var cluster = clusterWithSessions(nodes, nodes);
        int lost = nodes / 10;
        var gap = NodeLimits.heartbeatInterval(nodes).dividedBy(lost);
        IntStream.range(0, lost).forEach(i -> loseSession(i, at(600).plus(gap.multipliedBy(i))));

        for (int i = 0; i < transactions; i++) {
            var due = liveness.wakeAt(cluster).orElseThrow();
            assertThat(liveness.changes(cluster, due.minusMillis(1))).isEmpty();
            var changes = liveness.changes(cluster, due);
            assertThat(changes).hasSize(lost / transactions);
            cluster = cluster.with(changes);
        }
        assertThat(liveness.wakeAt(cluster)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"200, 607, 3", "2000, 628, 9"})
    void furtherFailuresPostponeANodeByAtMostTwoHeartbeats(int nodes, int downAt, int down) {
        var cluster = clusterWithSessions(nodes, nodes);
        IntStream.range(0, 100).forEach(i -> loseSession(i, at(600 + i)));

        assertThat(liveness.wakeAt(cluster)).contains(at(downAt));
        assertThat(liveness.changes(cluster, at(downAt))).hasSize(down);
    }

    @ParameterizedTest
    @CsvSource({"200, 11", "2000, 26"})
    void aNodeThatHangsAfterAllHaveReconnectedHasTheUsualTime(int nodes, int downAt) {
        var cluster = clusterWithSessions(nodes, nodes);
        loseSession(0, at(6));
        liveness.probed(LargeCluster.nodeId(0), ProbeResult.OPENED, at(9));

        assertDownAt(cluster, downAt);
    }

    @ParameterizedTest
    @CsvSource({"200, 16", "2000, 120"})
    void aLeaderThatIsTooBusyToAcceptTheOtherNodesWaitsForABrokenSession(int nodes, int windowEnd) {
        var cluster = clusterWithSessions(nodes, nodes / 2);
        loseSession(0, at(6));
        liveness.probed(LargeCluster.nodeId(0), ProbeResult.OPENED, at(9));

        assertThat(liveness.wakeAt(cluster)).contains(at(windowEnd));
    }

    @ParameterizedTest
    @CsvSource({"OPENED", "REFUSED"})
    void aHostWithAStandbysSourceIsAwaitedUntilItHasBeenSilentForAWhile(ProbeResult response) {
        ClusterState down = markedDownWithVolume();
        assertThat(backBy(down)).isEmpty();

        liveness.probed(NODE, response, at(16));
        ClusterState awaited = down.with(liveness.changes(down, at(16)));
        assertThat(backBy(awaited)).contains(at(910));
        assertThat(awaited.nodes().get(NODE).orElseThrow().updatedAt()).isEqualTo(at(15));

        liveness.probed(NODE, ProbeResult.SILENCE, at(100));
        liveness.probed(NODE, ProbeResult.SILENCE, at(114));
        assertThat(liveness.changes(awaited, at(114))).isEmpty();
        ClusterState lost = awaited.with(liveness.changes(awaited, at(115)));
        assertThat(backBy(lost)).isEmpty();

        // A host that responds again does not get a longer wait.
        liveness.probed(NODE, response, at(120));
        assertThat(backBy(lost.with(liveness.changes(lost, at(120))))).contains(at(910));
        assertThat(liveness.changes(lost, at(910))).isEmpty();
    }

    @Test
    void aSilentHostIsNotAwaited() {
        ClusterState down = markedDownWithVolume();
        liveness.probed(NODE, ProbeResult.SILENCE, at(16));

        assertThat(liveness.changes(down, at(16))).isEmpty();
    }

    @Test
    void aNewLeaderKeepsTheEndOfTheWaitUntilTheDaemonReturns() {
        ClusterState down = markedDownWithVolume();
        liveness.probed(NODE, ProbeResult.REFUSED, at(16));
        ClusterState awaited = down.with(liveness.changes(down, at(16)));

        var next = new NodeLiveness(at(200), Optional.empty());
        assertThat(next.changes(awaited, at(300))).isEmpty();
        next.probed(NODE, ProbeResult.REFUSED, at(301));
        assertThat(next.changes(awaited, at(301))).isEmpty();

        next.sessionStarted(NODE, 1, at(302));
        assertThat(backBy(awaited.with(next.changes(awaited, at(302))))).isEmpty();
    }

    private ClusterState markedDownWithVolume() {
        liveness.sessionStarted(NODE, 1, at(1));
        liveness.sessionEnded(NODE, 1, Optional.empty(), at(10));
        ClusterState before = state.with(new Change.PutVolume(LocalVolume.named("data")
                .with(NODE, LocalVolume.Copy.CURRENT)
                .withStandby(Optional.of(StandbyState.EMPTY))));
        return before.with(liveness.changes(before, at(15)));
    }

    private static Optional<Instant> backBy(ClusterState known) {
        return known.nodes().get(NODE).orElseThrow().status().backBy();
    }

    private ClusterState clusterWithSessions(int nodes, int sessions) {
        IntStream.range(0, sessions).forEach(i -> liveness.sessionStarted(LargeCluster.nodeId(i), 1, at(1)));
        return new LargeCluster(nodes, 0, 0, 0, 0).state();
    }

    private void loseSession(int node, Instant lastContact) {
        liveness.sessionEnded(LargeCluster.nodeId(node), 1, Optional.empty(), lastContact);
    }

    @ParameterizedTest
    @CsvSource({"SILENCE, true", "REFUSED, false"})
    void aHostThatFallsSilentAfterItsDaemonWasStoppedHasShutDown(ProbeResult probe, boolean shutDown) {
        liveness.sessionStarted(NODE, 1, at(1));
        Instant backBy = liveness.sessionEnded(NODE, 1, Optional.of(Duration.ofSeconds(60)), at(10))
                .orElseThrow();
        liveness.probed(NODE, probe, at(11));
        ClusterState stopped = state.with(NodeReports.daemonStopped(state, NODE, backBy, at(10)));

        Node node = stopped.with(liveness.changes(stopped, at(100)))
                .nodes()
                .get(NODE)
                .orElseThrow();

        assertThat(node.status().state()).isEqualTo(Node.State.DOWN);
        assertThat(node.hasAnnouncedShutdown()).isEqualTo(shutDown);
    }
}
