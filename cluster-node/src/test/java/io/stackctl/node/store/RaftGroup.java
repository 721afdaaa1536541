package io.stackctl.node.store;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.rpc.RpcRequests;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.Await;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.store.RaftStore.Sync;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.node.store.transport.RaftLimits;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.wire.proto.RaftCall;
import io.stackctl.wire.proto.RaftGrpc;
import io.stackctl.wire.proto.RaftRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Several managers in one process, each with its own directory, on a network that can be partitioned. */
final class RaftGroup implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration FRESH = Duration.ofMillis(500);

    /** One manager from its start to its stop. */
    record Member(Peer peer, RaftStore store, Recorder recorder, Disk disk, Optional<ControlPlane> control) {
        Quorum quorum() {
            return store.quorum().orElseThrow();
        }

        /**
         * Returns the term in which this manager was notified that it is the leader; empty once it has stepped down.
         */
        Optional<Long> leads() {
            return recorder.leads();
        }

        /** Returns the jraft node of a running manager. */
        Node node() {
            return NodeManager.getInstance().get("stackctl", peer.id());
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
    private final Path directory;
    private final SnapshotRule rule;
    private final List<Peer> founders;
    private final List<Recorder> recorders = new CopyOnWriteArrayList<>();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private final Set<Member> dead = ConcurrentHashMap.newKeySet();
    private int killed;
    private boolean governed;
    private final Map<NodeId, Member> members = new ConcurrentSkipListMap<>();
    /** jraft's node names are global to the process, so concurrent tests need distinct names. */
    private final String prefix = "m" + UUID.randomUUID().toString().substring(0, 8) + "-";

    RaftGroup(Path directory, int founders, SnapshotRule rule) throws Exception {
        this.directory = directory;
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

    /** Restarts a founding manager with its previous disk. */
    Member start(int number) throws Exception {
        return start(peer(number, 1), founders, disk(peer(number, 1)));
    }

    /** Starts a manager that waits to be added as a voter. */
    Member join(Peer peer) throws Exception {
        return start(peer, List.of(), disk(peer));
    }

    private Disk disk(Peer peer) {
        return new Disk(directory.resolve(peer.toString()));
    }

    private Member start(Peer peer, List<Peer> initial, Disk disk) throws Exception {
        var recorder = new Recorder();
        recorders.add(recorder);
        var paths = network.from(peer.node());
        var store = new RaftStore(
                new RaftStore.Settings(disk.directory(), peer, initial, paths, rule, Sync.ALL, disk::awaitTurn),
                Optional.empty(),
                recorder);
        var control = governed ? Optional.of(control(peer, store, recorder, paths)) : Optional.<ControlPlane>empty();
        var member = new Member(peer, store, recorder, disk, control);
        members.put(peer.node(), member);
        var services = new ArrayList<>(List.of(store.service()));
        control.ifPresent(manager -> services.addAll(manager.services()));
        network.serve(peer.node(), services);
        member.start();
        return member;
    }

    private ControlPlane control(Peer peer, RaftStore store, Recorder recorder, PeerChannels paths) {
        return new ControlPlane(
                new ObservedStore(store, recorder),
                new Peers(peer, store::quorum, paths, Optional.of(store.service())),
                new ImageDigests((_, _) -> Optional.empty()),
                Optional::empty,
                faults::add);
    }

    /** Initializes a cluster of all members, and restarts them as complete managers that clients can call. */
    void govern() throws Exception {
        var changes = ClusterBootstrap.by(founders);
        Await.until("the cluster is founded", TIMEOUT, () -> isFounded(awaitLeader(), changes));
        governed = true;
        for (var member : members()) {
            restart(member);
        }
    }

    /** Proposes the cluster's first transaction, unless it is already applied. */
    static boolean isFounded(Member leader, List<Change> changes) {
        var state = leader.store().state();
        var term = leader.leads();
        if (state.trust().isPresent() || term.isEmpty()) {
            return state.trust().isPresent();
        }
        var request = List.of(new RequestId("found"));
        try {
            var found = new Transaction(state.revision(), Instant.EPOCH, "found", request, changes, List.of());
            return leader.store().propose(found, term.get()) instanceof ProposalOutcome.Applied;
        } catch (InterruptedException e) {
            throw new IllegalStateException("the test was interrupted", e);
        }
    }

    /** Returns the recorders of all members that ever ran. */
    List<Recorder> recorders() {
        return List.copyOf(recorders);
    }

    /** Returns the fatal errors that would have ended a manager's process. */
    List<Throwable> faults() {
        return List.copyOf(faults);
    }

    /** Stops a manager and starts it again with the disk that it has. */
    void restart(Member member) throws Exception {
        member.close();
        network.stopServing(member.peer.node());
        start(member.peer, founders, new Disk(member.disk.directory()));
    }

    /** Kills and restarts a manager. It does not transfer leadership, and anything that it writes on close is lost. */
    void killAndStart(Member member) throws Exception {
        isolate(member);
        network.stopServing(member.peer.node());
        var left = member.disk.copied(directory.resolve(member.peer + "-killed-" + ++killed));
        member.close();
        network.repair(member.peer.node());
        start(member.peer, founders.contains(member.peer) ? founders : List.of(), left);
    }

    /** Starts a stopped manager again with the given disk. */
    Member back(Peer peer, Disk disk) throws Exception {
        return start(peer, List.of(), disk);
    }

    /** Replaces a voter with a new manager. A step that times out is not retried. */
    void exchange(Member gone, Peer newcomer, Duration limit) throws Exception {
        var next = join(newcomer);
        if (awaitLeader().quorum().add(next.peer, limit) instanceof Quorum.ChangeResult.Done) {
            awaitLeader().quorum().remove(gone.peer, limit);
        }
        stopThoseWithoutVote();
    }

    void stopThoseWithoutVote() {
        var voters = awaitLeader().quorum().voters();
        members().stream().filter(member -> !voters.contains(member.peer)).forEach(this::stop);
    }

    /**
     * Takes two snapshots, because a snapshot truncates the log only up to the previous one. Earlier writes are then in
     * no member's log.
     */
    void cutLog() throws InterruptedException {
        for (int snapshots = 0; snapshots < 2; snapshots++) {
            write(1);
            for (var member : members()) {
                while (!member.store().saveSnapshot()) {
                    Thread.onSpinWait();
                }
            }
        }
    }

    /** A change of the voters, as an operator requests it. */
    interface VoterChange {
        Quorum.ChangeResult of(Quorum quorum) throws InterruptedException;
    }

    /** Retries if the leader has changed, because a pause of the whole process can end a term. */
    Quorum.ChangeResult vote(VoterChange change) throws InterruptedException {
        var voted = change.of(awaitLeader().quorum());
        while (voted instanceof Quorum.ChangeResult.NotLeader) {
            voted = change.of(awaitLeader().quorum());
        }
        return voted;
    }

    /** Restores all links and disks to normal. */
    void heal() {
        network.heal();
        members.values().forEach(member -> member.disk.pace(() -> Duration.ZERO));
    }

    /** Stops a manager without notifying the others: isolates it first, and then closes it. */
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

    /** Drops all traffic to and from the member. */
    void isolate(Member member) {
        for (var other : members.values()) {
            if (!other.equals(member)) {
                network.cutBothWays(member.peer.node(), other.peer.node());
            }
        }
    }

    /** Waits for a leader that a majority follows. */
    Member awaitLeader() {
        return Await.value(
                "a leader",
                TIMEOUT,
                () -> members.values().stream()
                        .filter(member -> member.leads().isPresent() && followed(member))
                        .findFirst());
    }

    /** Returns a leader that stays in office if the process is paused. The current members no longer replace a lost leader. */
    Member awaitStableLeader() {
        return awaitStableLeader(TIMEOUT);
    }

    /** Returns a leader that all members follow, after giving them this election timeout. */
    Member awaitStableLeader(Duration electionTimeout) {
        return Await.value("a leader that all members follow", TIMEOUT, () -> {
            var leader = awaitLeader();
            setElectionTimeout(electionTimeout);
            if (leader.leads().isPresent() && followers(leader) == members.size()) {
                return Optional.of(leader);
            }
            restoreElectionTimeout();
            return Optional.empty();
        });
    }

    /** Undoes {@link #awaitStableLeader}, before a fault that the members must notice. */
    void restoreElectionTimeout() {
        setElectionTimeout(RaftLimits.ELECTION_TIMEOUT);
    }

    private void setElectionTimeout(Duration timeout) {
        for (var node : NodeManager.getInstance().getAllNodes()) {
            if (members.containsKey(Peer.of(node.getNodeId().getPeerId()).node())) {
                node.resetElectionTimeoutMs((int) timeout.toMillis());
            }
        }
    }

    private boolean followed(Member leader) {
        return followers(leader) * 2 > leader.quorum().voters().size();
    }

    /** Includes the leader. A manager that is still starting has no leader yet. */
    private long followers(Member leader) {
        return members.values().stream()
                .filter(member ->
                        member.store().quorum().flatMap(Quorum::leader).equals(Optional.of(leader.peer)))
                .count();
    }

    /**
     * Writes the next {@code count} numbered writes through the current leader. Retries each until it is acknowledged
     * or visible, because a write with an unknown outcome may have reached the next leader.
     */
    void write(int count) throws InterruptedException {
        write(count, Writes::next);
    }

    /** Like {@link #write(int)}, but every write has the given content. */
    void write(int count, byte[] content) throws InterruptedException {
        write(count, state -> Writes.write(state, Writes.last(state) + 1, content));
    }

    private void write(int count, Function<ClusterState, Transaction> next) throws InterruptedException {
        for (int written = 0; written < count; written++) {
            long wanted = Writes.last(awaitLeader().store.state()) + 1;
            while (!isWritten(awaitLeader(), wanted, next)) {
                // Retry on the current leader.
            }
        }
    }

    /** Proposes the next numbered write once, to a manager that may be about to lose its leadership. */
    void tryWrite(Member leader) {
        try {
            isWritten(leader, Writes.last(leader.store.state()) + 1, Writes::next);
        } catch (InterruptedException e) {
            throw new IllegalStateException("the test was interrupted", e);
        }
    }

    /** Returns the number of the last acknowledged write. */
    long acknowledged() {
        return acknowledged.get();
    }

    /** For a manager that counts as killed, although its store still runs. */
    void ignoreAcknowledgmentsOf(Member member) {
        dead.add(member);
    }

    /** Asks for a pre-vote in the candidate's name, as if it had the newest possible log. */
    boolean grantsPreVote(Member voter, Member candidate) throws Exception {
        var request = RpcRequests.RequestVoteRequest.newBuilder()
                .setPreVote(true)
                .setGroupId(voter.node().getGroupId())
                .setServerId(candidate.peer.id().toString())
                .setPeerId(voter.peer.id().toString())
                .setTerm(Long.MAX_VALUE)
                .setLastLogTerm(Long.MAX_VALUE)
                .setLastLogIndex(Long.MAX_VALUE);
        var envelope = RaftRequest.newBuilder()
                .setCall(RaftCall.RAFT_CALL_REQUEST_VOTE)
                .setFrom(candidate.peer.toString())
                .setTo(voter.peer.toString())
                .setBody(request.build().toByteString());
        var channel = network.from(candidate.peer.node()).channelTo(voter.peer.node());
        var reply = RaftGrpc.newBlockingStub(channel.orElseThrow()).call(envelope.build());
        return RpcRequests.RequestVoteResponse.parseFrom(reply.getBody()).getGranted();
    }

    private boolean isWritten(Member leader, long wanted, Function<ClusterState, Transaction> next)
            throws InterruptedException {
        var term = leader.leads();
        var state = leader.store.state();
        if (term.isEmpty() || Writes.last(state) >= wanted) {
            return Writes.last(state) >= wanted;
        }
        boolean applied = leader.store.propose(next.apply(state), term.get()) instanceof ProposalOutcome.Applied;
        if (applied && !dead.contains(leader)) {
            acknowledged.accumulateAndGet(wanted, Math::max);
        }
        return applied;
    }

    /** Returns the state of a member that is known to be up to date. Heals the network first if there is no quorum. */
    ClusterState everythingKnown() {
        return known().orElseGet(() -> {
            heal();
            return Await.value("a member is up to date", TIMEOUT, this::known);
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
                throw new IllegalStateException("the test was interrupted", e);
            }
        }
        return Optional.empty();
    }

    /** Waits until all members have the same state, and returns it. */
    ClusterState awaitAgreement() {
        // The leader's state is read each time, because a write with an unknown outcome may still be committed.
        return Await.value("all members have the leader's state", TIMEOUT, () -> {
            var state = awaitLeader().store.state();
            boolean agreed = members.values().stream()
                    .allMatch(member -> member.store.state().equals(state));
            return agreed ? Optional.of(state) : Optional.empty();
        });
    }

    @Override
    public void close() {
        // Prevent leadership transfers to members that are about to stop as well.
        members().forEach(this::isolate);
        members.values().parallelStream().forEach(member -> member.close());
        network.close();
    }
}
