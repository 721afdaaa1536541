package io.stackctl.node.store;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.Await;
import io.stackctl.node.control.ControlPlane;
import io.stackctl.node.control.api.ImageDigests;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.store.RaftStore.Sync;
import io.stackctl.node.store.transport.PeerChannels;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Several managers in one process, each with its folder, over a network that can be cut. */
final class RaftGroup implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration FRESH = Duration.ofMillis(500);

    /** One manager from its start to its stop. */
    record Member(Peer peer, RaftStore store, Recorder recorder, Disk disk, Optional<ControlPlane> control) {
        Quorum quorum() {
            return store.quorum().orElseThrow();
        }

        /** The term in which it leads, as it was told; empty once it was told that it no longer does. */
        Optional<Long> leads() {
            return recorder.leads();
        }

        private void start() throws StoreException {
            if (control.isPresent()) {
                control.get().start();
            } else {
                store.start(recorder);
            }
        }

        private void close() {
            control.ifPresentOrElse(ControlPlane::close, store::close);
        }
    }

    final FaultyNetwork network = new FaultyNetwork();
    private final Path folder;
    private final SnapshotRule rule;
    private final List<Peer> founders;
    private final List<Recorder> recorders = new CopyOnWriteArrayList<>();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private int killed;
    private boolean governed;
    private final Map<NodeId, Member> members = new ConcurrentSkipListMap<>();
    /** jraft knows its nodes by name over the whole process; tests beside this one have theirs. */
    private final String prefix = "m" + UUID.randomUUID().toString().substring(0, 8) + "-";

    RaftGroup(Path folder, int founders, SnapshotRule rule) throws Exception {
        this.folder = folder;
        this.rule = rule;
        this.founders = java.util.stream.IntStream.range(0, founders)
                .mapToObj(number -> peer(number, 1))
                .toList();
        for (var founder : this.founders) {
            start(founder, this.founders, disk(founder));
        }
    }

    Peer peer(int number, int incarnation) {
        return new Peer(new NodeId(prefix + number), incarnation);
    }

    int founders() {
        return founders.size();
    }

    List<Member> members() {
        return List.copyOf(members.values());
    }

    /** Starts a manager of the first hour again, with the disk that it had. */
    Member start(int number) throws Exception {
        return start(peer(number, 1), founders, disk(peer(number, 1)));
    }

    /** Starts a manager that waits to be taken in. */
    Member join(Peer peer) throws Exception {
        return start(peer, List.of(), disk(peer));
    }

    private Disk disk(Peer peer) {
        return new Disk(folder.resolve(peer.toString()));
    }

    private Member start(Peer peer, List<Peer> initial, Disk disk) throws Exception {
        var recorder = new Recorder();
        recorders.add(recorder);
        var ways = network.from(peer.node());
        var store = new RaftStore(
                new RaftStore.Settings(disk.folder(), peer, initial, ways, rule, Sync.ALL, disk::awaitTurn), recorder);
        var control = governed ? Optional.of(control(peer, store, recorder, ways)) : Optional.<ControlPlane>empty();
        var member = new Member(peer, store, recorder, disk, control);
        members.put(peer.node(), member);
        var services = new ArrayList<>(List.of(store.service()));
        control.ifPresent(manager -> services.addAll(manager.services()));
        network.serve(peer.node(), services);
        member.start();
        return member;
    }

    private ControlPlane control(Peer peer, RaftStore store, Recorder recorder, PeerChannels ways) {
        return new ControlPlane(
                new Overheard(store, recorder),
                new Peers(peer, store::quorum, ways, Optional.of(store.service())),
                new ImageDigests((_, _) -> Optional.empty()),
                Optional::empty,
                faults::add);
    }

    /** Founds a cluster of all members, and makes whole managers of them, which clients can call. */
    void govern() throws Exception {
        var changes = Founding.by(founders);
        Await.until("the cluster is founded", PATIENCE, () -> isFounded(awaitLeader(), changes));
        governed = true;
        for (var member : members()) {
            restart(member);
        }
    }

    /** Makes the first transaction of a cluster, unless it is there. */
    static boolean isFounded(Member leader, List<Change> changes) {
        var state = leader.store().state();
        var term = leader.leads();
        if (state.trust().isPresent() || term.isEmpty()) {
            return state.trust().isPresent();
        }
        var request = List.of(new RequestId("found"));
        try {
            var found = new Transaction(state.revision(), Instant.EPOCH, "found", request, changes);
            return leader.store().propose(found, term.get()) instanceof ProposalOutcome.Applied;
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts a test", e);
        }
    }

    /** Those of all members that ever ran. */
    List<Recorder> recorders() {
        return List.copyOf(recorders);
    }

    /** What should have ended a manager's process. */
    List<Throwable> faults() {
        return List.copyOf(faults);
    }

    /** Stops a manager and starts it again with the disk that it has. */
    void restart(Member member) throws Exception {
        member.close();
        network.stopServing(member.peer.node());
        start(member.peer, founders, new Disk(member.disk.folder()));
    }

    /** Kills a manager where it stands, and starts it again: it hands nothing over, and nothing that its closing writes is there. */
    void killAndStart(Member member) throws Exception {
        isolate(member);
        network.stopServing(member.peer.node());
        var left = member.disk.copied(folder.resolve(member.peer + "-killed-" + ++killed));
        member.close();
        network.mend(member.peer.node());
        start(member.peer, founders, left);
    }

    /** A manager that was stopped is there again, with some disk of its own. */
    Member back(Peer peer, Disk disk) throws Exception {
        return start(peer, List.of(), disk);
    }

    /** A newcomer votes in the place of a manager. What does not come about in time is left as it is. */
    void exchange(Member gone, Peer newcomer, Duration limit) throws Exception {
        var next = join(newcomer);
        if (awaitLeader().quorum().add(next.peer, limit) instanceof Quorum.Voted.Done) {
            awaitLeader().quorum().remove(gone.peer, limit);
        }
        stopThoseWithoutVote();
    }

    void stopThoseWithoutVote() {
        var voters = awaitLeader().quorum().voters();
        members().stream().filter(member -> !voters.contains(member.peer)).forEach(this::stop);
    }

    /** A snapshot cuts the log up to the one before it: what was written before is in none of them any more. */
    void cutLog() throws InterruptedException {
        for (int snapshots = 0; snapshots < 2; snapshots++) {
            write(1);
            for (var member : members()) {
                while (!member.store().keepState()) {
                    Thread.onSpinWait();
                }
            }
        }
    }

    /** A change of who votes, asked for as an operator does. */
    interface VoterChange {
        Quorum.Voted of(Quorum quorum) throws InterruptedException;
    }

    /** Asks anew where another leads by now: a pause of the whole process ends a lead. */
    Quorum.Voted vote(VoterChange change) throws InterruptedException {
        var voted = change.of(awaitLeader().quorum());
        while (voted instanceof Quorum.Voted.NotLeader) {
            voted = change.of(awaitLeader().quorum());
        }
        return voted;
    }

    /** Links and disks are as they should be. */
    void heal() {
        network.heal();
        members.values().forEach(member -> member.disk.pace(() -> Duration.ZERO));
    }

    /** Ends a manager without a word to the others: nothing of it is heard first, then it closes. */
    void stopSilently(Member member) {
        isolate(member);
        network.stopServing(member.peer.node());
        member.close();
        members.remove(member.peer.node());
    }

    void stop(Member member) {
        member.close();
        network.stopServing(member.peer.node());
        members.remove(member.peer.node());
    }

    /** Everything to and from it is lost. */
    void isolate(Member member) {
        for (var other : members.values()) {
            if (!other.equals(member)) {
                network.cutBothWays(member.peer.node(), other.peer.node());
            }
        }
    }

    /** The one that leads, and that a majority follows. */
    Member awaitLeader() {
        return Await.value(
                "a leader",
                PATIENCE,
                () -> members.values().stream()
                        .filter(member -> member.leads().isPresent() && followed(member))
                        .findFirst());
    }

    /** One that is just starting follows nobody yet. */
    private boolean followed(Member leader) {
        long followers = members.values().stream()
                .filter(member ->
                        member.store().quorum().flatMap(Quorum::leader).equals(Optional.of(leader.peer)))
                .count();
        return followers * 2 > leader.quorum().voters().size();
    }

    /**
     * Writes the next row of the numbered writes on whoever leads, until one is acknowledged, or is there: the fate of one
     * may be unknown when its leader lost the lead, and the next leader has it.
     */
    void write(int count) throws InterruptedException {
        write(count, Writes::next);
    }

    /** The same, each with that content instead of its own. */
    void write(int count, byte[] content) throws InterruptedException {
        write(count, state -> Writes.write(state, Writes.last(state) + 1, content));
    }

    private void write(int count, Function<ClusterState, Transaction> next) throws InterruptedException {
        for (int written = 0; written < count; written++) {
            long wanted = Writes.last(awaitLeader().store.state()) + 1;
            while (!isWritten(awaitLeader(), wanted, next)) {
                // Another try, on the leader of then.
            }
        }
    }

    private static boolean isWritten(Member leader, long wanted, Function<ClusterState, Transaction> next)
            throws InterruptedException {
        var term = leader.leads();
        var state = leader.store.state();
        if (term.isEmpty() || Writes.last(state) >= wanted) {
            return Writes.last(state) >= wanted;
        }
        return leader.store.propose(next.apply(state), term.get()) instanceof ProposalOutcome.Applied;
    }

    /** The state of a member that is sure to know everything. Where too many are away for that, the network heals first. */
    ClusterState everythingKnown() {
        return known().orElseGet(() -> {
            heal();
            return Await.value("somebody knows everything", PATIENCE, this::known);
        });
    }

    private Optional<ClusterState> known() {
        for (var member : members()) {
            var quorum = member.store.quorum();
            try {
                if (quorum.isPresent() && quorum.get().awaitFresh(FRESH)) {
                    return Optional.of(member.store.state());
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException("nobody interrupts a test", e);
            }
        }
        return Optional.empty();
    }

    /** Waits until each has the same state, and returns it. */
    ClusterState awaitAgreement() {
        var leader = awaitLeader();
        var state = leader.store.state();
        Await.until(
                "all have revision " + state.revision(),
                PATIENCE,
                () -> members.values().stream()
                        .allMatch(member -> member.store.state().equals(state)));
        return state;
    }

    @Override
    public void close() {
        // Nobody hands over to one that is about to go as well.
        members().forEach(this::isolate);
        members.values().parallelStream().forEach(member -> member.close());
        network.close();
    }
}
