package io.stackctl.node.store;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.stackctl.node.limits.PollIntervals;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The voters of a running Raft node. */
final class Voters implements Quorum {
    private static final byte[] NO_CONTEXT = {};

    private final Node node;
    private final RaftDirectory directory;
    private final VoterHistory history;

    Voters(Node node, RaftDirectory directory, VoterHistory history) {
        this.node = node;
        this.directory = directory;
        this.history = history;
    }

    @Override
    public Optional<Peer> leader() {
        return Optional.ofNullable(node.getLeaderId())
                .filter(id -> !id.isEmpty())
                .map(Peer::of);
    }

    @Override
    public List<Peer> voters() {
        return ((NodeImpl) node)
                .getCurrentConf().listPeers().stream().map(Peer::of).toList();
    }

    @Override
    public List<Peer> counting() {
        return history.counting(committed())
                .map(ids -> ids.stream().map(Peer::of).toList())
                .orElseGet(this::voters);
    }

    /** A node that has failed or is shutting down reports no index. No pending change then counts as committed. */
    private long committed() {
        try {
            return ((NodeImpl) node).getLastCommittedIndex();
        } catch (IllegalStateException inactive) {
            return 0;
        }
    }

    /** If the other manager is still a voter, the recovery did not complete. */
    @Override
    public boolean abandoned(Peer other) {
        return directory.abandoned(other) && !voters().contains(other);
    }

    /** Whether this manager is the only voter. */
    boolean alone() {
        return voters().equals(List.of(Peer.of(node.getNodeId().getPeerId())));
    }

    @Override
    public List<Peer> responsiveVoters() {
        try {
            return node.listAlivePeers().stream().map(Peer::of).toList();
        } catch (IllegalStateException doesNotLead) {
            return List.of();
        }
    }

    @Override
    public Voted add(Peer voter, Duration limit) throws InterruptedException {
        if (abandoned(voter)) {
            return new Voted.Failed(
                    "that manager was abandoned when this manager recovered the cluster; run \"stackctl cluster "
                            + "recover\" again to remove it from the cluster");
        }
        return change(done -> node.addPeer(voter.id(), done), limit);
    }

    @Override
    public Voted remove(Peer voter, Duration limit) throws InterruptedException {
        return change(done -> node.removePeer(voter.id(), done), limit);
    }

    private static Voted change(Consumer<Closure> change, Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            var outcome = new CompletableFuture<Status>();
            change.accept(outcome::complete);
            var status = await(outcome, Math.max(0, end - System.nanoTime()));
            if (status.isEmpty()) {
                return new Voted.Failed("no response within " + limit.toSeconds() + " s");
            }
            if (status.get().isOk()) {
                return new Voted.Done();
            }
            var error = status.get().getRaftError();
            if (error == RaftError.EPERM) {
                return new Voted.NotLeader();
            }
            boolean passes = error == RaftError.EBUSY || error == RaftError.ECATCHUP;
            if (!passes || System.nanoTime() > end) {
                return new Voted.Failed(error + ": " + status.get().getErrorMsg());
            }
            TimeUnit.NANOSECONDS.sleep(StoreLimits.RAFT_CHANGE_PAUSE.toNanos());
        }
    }

    @Override
    public boolean handOver(Duration limit) throws InterruptedException {
        return transfer(PeerId.ANY_PEER, limit);
    }

    @Override
    public boolean handOver(Peer successor, Duration limit) throws InterruptedException {
        return transfer(successor.id(), limit);
    }

    private boolean transfer(PeerId successor, Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        if (!node.transferLeadershipTo(successor).isOk()) {
            return false;
        }
        var self = node.getNodeId().getPeerId();
        while (System.nanoTime() < end) {
            var leader = node.getLeaderId();
            if (leader != null && !leader.isEmpty() && !leader.equals(self)) {
                return true;
            }
            TimeUnit.NANOSECONDS.sleep(PollIntervals.RAFT.toNanos());
        }
        return false;
    }

    @Override
    public Voted standAlone() {
        var self = node.getNodeId().getPeerId();
        if (!voters().contains(Peer.of(self))) {
            return new Voted.Failed(
                    "this manager has never been a voter, so it may be missing changes that the other managers committed");
        }
        try {
            directory.giveUp(
                    voters().stream().filter(voter -> !voter.id().equals(self)).toList());
        } catch (StoreException unwritable) {
            return new Voted.Failed(String.valueOf(unwritable.getMessage()));
        }
        var status = node.resetPeers(new Configuration(List.of(self)));
        return status.isOk() ? new Voted.Done() : new Voted.Failed(status.getRaftError() + ": " + status.getErrorMsg());
    }

    @Override
    public boolean awaitFresh(Duration limit) throws InterruptedException {
        var outcome = new CompletableFuture<Status>();
        // The timeout is enforced here, because jraft's own timer would wake up a thousand times a second from then
        // on.
        var response = new ReadIndexClosure(-1) {
            @Override
            public void run(Status status, long index, byte[] context) {
                outcome.complete(status);
            }
        };
        try {
            node.readIndex(NO_CONTEXT, response);
        } catch (IllegalStateException closing) {
            return false;
        }
        return await(outcome, limit.toNanos()).filter(Status::isOk).isPresent();
    }

    /** A follower's read-index request succeeds too, through the leader, so check leadership both before and after. */
    @Override
    public boolean confirmLead(Duration limit) throws InterruptedException {
        return node.isLeader(false) && awaitFresh(limit) && node.isLeader(false);
    }

    private static Optional<Status> await(CompletableFuture<Status> outcome, long nanos) throws InterruptedException {
        try {
            return Optional.of(outcome.get(nanos, TimeUnit.NANOSECONDS));
        } catch (TimeoutException late) {
            return Optional.empty();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a Raft call unexpectedly completed with an exception", impossible);
        }
    }
}
