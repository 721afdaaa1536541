package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NetworkIndex;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.SyncLag;
import io.stackctl.cluster.Transaction;
import io.stackctl.cluster.Workload;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that the leader's work in a large cluster is limited to what has changed. */
class LargeClusterWorkTest {
    private static final Observed OBSERVED = new Observed(Instant.EPOCH, Instant.EPOCH, Immutable.emptyMap());

    /** Each of the ten services has two tasks, on two nodes of its own. */
    private final ClusterState state = new LargeCluster(20, 2, 5, 2, 0).state();

    @Test
    void aChangedNodeWakesOnlyTheServicesThatHaveTasksOnIt() {
        var tickCache = new TickCache();
        assertThat(Reconciler.tick(state, OBSERVED, () -> "id", tickCache).changes())
                .isEmpty();
        var node = state.nodes().get(LargeCluster.nodeId(6)).orElseThrow();

        var drained = state.with(new Change.PutNode(node.with(Node.Availability.DRAIN, Instant.EPOCH)));

        assertThat(tickCache.workFor(drained, OBSERVED).dirtyServices()).containsExactly(LargeCluster.serviceId(3));
    }

    @Test
    void aServiceThatWaitsForRoomIsNotExaminedAgainInTheSameState() {
        var spec = SpecBuilder.service("waiting").replicas(2).build();
        var cluster = new LargeCluster(1, 1, 1, 1, 0).state();
        var node = cluster.nodes().get(LargeCluster.nodeId(0)).orElseThrow();
        var waiting = cluster.with(List.of(
                new Change.PutNode(node.with(Node.Availability.PAUSE, Instant.EPOCH)),
                new Change.PutSpec(new SpecKey(LargeCluster.serviceId(0), SpecVersion.FIRST), spec)));
        var tickCache = new TickCache();
        List<Change> changes = List.of();
        do {
            waiting = waiting.with(changes);
            changes = Reconciler.tick(waiting, OBSERVED, () -> "id", tickCache).changes();
        } while (!changes.isEmpty());

        assertThat(tickCache.workFor(waiting, OBSERVED).dirtyServices()).isEmpty();
        var withVolume = waiting.with(new Change.PutVolume(LocalVolume.named("data")));
        assertThat(tickCache.workFor(withVolume, OBSERVED).dirtyServices()).isEqualTo(services(0));
    }

    @Test
    void aChangedVolumeWakesNoServiceWithoutMounts() {
        var tickCache = new TickCache();
        Reconciler.tick(state, OBSERVED, () -> "id", tickCache);

        var work = tickCache.workFor(state.with(new Change.PutVolume(LocalVolume.named("data"))), OBSERVED);

        assertThat(work.dirtyServices()).isEmpty();
        assertThat(work.sweeps()).isTrue();
    }

    @Test
    void gatewaysAreCheckedOnlyAfterANodeWasRemoved() {
        var tickCache = new TickCache();
        Reconciler.tick(state, OBSERVED, () -> "id", tickCache);
        assertThat(tickCache.workFor(state, OBSERVED).checksGateways()).isFalse();

        var removed = state.with(new Change.RemoveNode(LargeCluster.nodeId(6)));
        var swept = removed.with(
                Reconciler.tick(removed, OBSERVED, () -> "id", tickCache).changes());

        assertThat(swept.networks()).noneMatch(network -> network.gateways().containsKey(LargeCluster.nodeId(6)));
    }

    @Test
    void aBacklogIsExaminedInPartsUntilEveryServiceHasHadItsTurn() {
        var tickCache = new TickCache(6);
        Reconciler.tick(state, OBSERVED, () -> "id", tickCache);
        var touched = state.with(state.services()
                .values()
                .<Change>map(service -> new Change.PutService(service.withAddresses(service.addresses())))
                .toList());
        var parts = new ArrayList<List<ServiceId>>();
        Optional<Instant> wakeAt = Optional.of(Instant.EPOCH);

        while (wakeAt.isPresent() && parts.size() < 20) {
            var work = tickCache.workFor(touched, OBSERVED);
            tickCache.recordIdle(touched, work, new TickDraft(touched, OBSERVED, () -> "id", work));
            parts.add(work.dirtyServices());
            wakeAt = work.wakeAt();
        }

        assertThat(parts).hasSize(5).allMatch(part -> part.size() == 2);
        assertThat(parts.stream().flatMap(List::stream))
                .containsExactlyElementsOf(state.services().keys().toList());
    }

    @Test
    void aTimerThatExpiresAfterItsServiceHadItsTurnStartsAnotherRound() {
        var rounds = new TickBatches(1);
        var timer = Instant.EPOCH.plusSeconds(1);
        var later = new Observed(timer, Instant.EPOCH, Immutable.emptyMap());
        var _ = rounds.next(new TickWork(services(1, 2), false, Optional.of(timer)), state, OBSERVED);

        var last = rounds.next(new TickWork(services(0, 1, 2), false, Optional.empty()), state, later);

        assertThat(last.dirtyServices()).isEqualTo(services(2));
        assertThat(last.wakeAt()).contains(timer);
    }

    @Test
    void aGlobalServiceIsPartOfEveryTickOfARound() {
        var key = new SpecKey(LargeCluster.serviceId(2), SpecVersion.FIRST);
        var withGlobal = state.with(new Change.PutSpec(
                key, SpecBuilder.service("agent").mode(new Mode.Global()).build()));
        var rounds = new TickBatches(1);
        var whole = new TickWork(services(0, 1, 2), false, Optional.empty());

        assertThat(rounds.next(whole, withGlobal, OBSERVED).dirtyServices()).isEqualTo(services(0, 2));
        assertThat(rounds.next(whole, withGlobal, OBSERVED).dirtyServices()).isEqualTo(services(1, 2));
    }

    @Test
    void roundsDoNotReadTheSpecOfAQuarantinedService() {
        var id = LargeCluster.serviceId(0);
        var damaged = state.with(new Change.RemoveSpec(new SpecKey(id, SpecVersion.FIRST)));
        var skipping =
                OBSERVED.skipping(new TreeSet<>(List.of(Workload.of(damaged, id).orElseThrow())));
        var tickCache = new TickCache(6);
        Reconciler.tick(damaged, skipping, () -> "id", tickCache);

        assertThat(tickCache.workFor(damaged, skipping).dirtyServices()).isEmpty();
    }

    private static List<ServiceId> services(int... indexes) {
        return IntStream.of(indexes).mapToObj(LargeCluster::serviceId).toList();
    }

    @Test
    void theTaskCountsFollowTasksThatEndOrAreRemoved() {
        var tasks = state.tasks().of(LargeCluster.serviceId(0)).values().toList();
        var network = tasks.getFirst().addresses().getFirst().network();
        var ended = tasks.getFirst()
                .applyStatusReport(Status.of(Phase.FAILED, Instant.EPOCH, ""))
                .orElseThrow();

        var halved = state.with(new Change.PutTask(ended));
        var gone = halved.with(new Change.RemoveTask(tasks.getLast().key()));

        assertThat(NodeLoads.of(state, Instant.EPOCH).nodes()).allMatch(load -> load.tasks() == 1);
        assertThat(NodeLoads.of(gone, Instant.EPOCH).nodes())
                .filteredOn(load -> load.tasks() == 0)
                .extracting(load -> load.node().id())
                .containsExactlyInAnyOrder(
                        ended.node().orElseThrow(), tasks.getLast().node().orElseThrow());
        assertThat(halved.tasks()
                        .addressesByNetwork()
                        .get(network)
                        .orElseThrow()
                        .get(ended.service()))
                .contains(1);
        assertThat(gone.tasks().addressesByNetwork().get(network).orElseThrow().get(ended.service()))
                .isEmpty();
    }

    @Test
    void theNetworkIndexFollowsRangesAndRemovals() {
        var network = state.networks().get(LargeCluster.networkId(1)).orElseThrow();
        var range = Subnet.parse("10.2.200.0/27").orElseThrow();
        var attachable = network.withRanges(Immutable.sorted(Map.of(LargeCluster.nodeId(0), range)));
        var withRange = state.with(new Change.PutNetwork(attachable));
        var removing = withRange.with(new Change.PutNetwork(attachable.markedForRemoval()));

        assertThat(NetworkIndex.withRanges(state)).isEmpty();
        assertThat(NetworkIndex.withRanges(withRange)).containsExactly(attachable);
        assertThat(NetworkIndex.named(withRange, network.name())).contains(attachable);
        assertThat(NetworkIndex.withRanges(removing)).isEmpty();
        assertThat(NetworkIndex.named(removing, network.name())).isEmpty();
    }

    @Test
    void aNodeIsNotOutOfSyncForTheTimeThatTheLeaderDelayedItsUpdate() {
        var delayed = LargeCluster.nodeId(0);
        var stuck = LargeCluster.nodeId(1);
        var before = state.revision();
        var lag = new NodeLag(node -> Optional.of(node.equals(delayed) || node.equals(stuck) ? before : before.next()));
        var next = nextRevision(state);
        var deadline = Instant.EPOCH.plus(Limits.ACKNOWLEDGE_WITHIN);
        var delay = Duration.ofSeconds(4);
        assertThat(lag.changes(next, Instant.EPOCH, 10)).isEmpty();

        lag.excuse(delayed, delay);

        assertThat(behind(lag.changes(next, deadline, 10))).containsExactly(stuck);
        assertThat(behind(lag.changes(next, deadline.plus(delay), 10))).containsExactly(delayed, stuck);
    }

    @Test
    void aLargeClusterGivesItsNodesLongerToApplyAnUpdate() {
        var large = new LargeCluster(2_000, 0, 0, 0, 0).state();
        var lag = new NodeLag(_ -> Optional.of(large.revision()));

        assertThat(lag.wakeAt(nextRevision(large), Instant.EPOCH)).contains(Instant.EPOCH.plusSeconds(30));
    }

    private static ClusterState nextRevision(ClusterState state) {
        var applied =
                state.apply(new Transaction(state.revision(), Instant.EPOCH, "test", List.of(), List.of(), List.of()));
        return ((Applied.Ok) applied).state();
    }

    private static List<NodeId> behind(List<Change> changes) {
        return changes.stream()
                .map(change -> ((Change.PutNode) change).node())
                .filter(node -> SyncLag.of(node) == SyncLag.BEHIND)
                .map(Node::id)
                .toList();
    }
}
