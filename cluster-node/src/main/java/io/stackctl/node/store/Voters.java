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
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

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
    public List<Peer> possibleVoters() {
        return history.possibleVoters(committedIndex())
                .map(ids -> ids.stream().map(Peer::of).toList())
                .orElseGet(this::voters);
    }

    /** A node that has failed or is shutting down reports no index. No pending change then counts as committed. */
    private long committedIndex() {
        try {
            return ((NodeImpl) node).getLastCommittedIndex();
        } catch (IllegalStateException inactive) {
            return 0;
        }
    }

    /** Returns false while the other manager is still a voter, because the recovery then did not complete. */
    @Override
    public boolean wasRemovedByRecovery(Peer other) {
        return directory.wasRemovedByRecovery(other) && !voters().contains(other);
    }

    /** Whether this manager is the only voter. It is not while a joint configuration needs another one. */
    boolean isOnlyVoter() {
        return voters().equals(List.of(Peer.of(node.getNodeId().getPeerId())))
                && oldVoters().isEmpty();
    }

    /** Returns the voters from before the change, if the newest configuration is a joint one. */
    private List<Peer> oldVoters() {
        return new NodeInternals(node)
                .configuration().getOldConf().listPeers().stream().map(Peer::of).toList();
    }

    @Override
    public List<Peer> responsiveVoters() {
        try {
            return node.listAlivePeers().stream().map(Peer::of).toList();
        } catch (IllegalStateException notLeader) {
            return List.of();
        }
    }

    @Override
    public ChangeResult add(Peer voter, Duration timeout) throws InterruptedException {
        if (wasRemovedByRecovery(voter)) {
            return new ChangeResult.Failed(
                    "that manager was abandoned when this manager recovered the cluster; run \"stackctl cluster "
                            + "recover\" again to remove it from the cluster");
        }
        // Shorter than the log, so that a new voter has at least one configuration. Without one, it would not vote.
        long margin =
                Math.clamp(new NodeInternals(node).log().getLastLogIndex() - 1, 0, StoreLimits.RAFT_CATCH_UP_MARGIN);
        node.getOptions().setCatchupMargin((int) margin);
        return change(voter, done -> node.addPeer(voter.id(), done), timeout);
    }

    @Override
    public ChangeResult remove(Peer voter, Duration timeout) throws InterruptedException {
        return change(voter, done -> node.removePeer(voter.id(), done), timeout);
    }

    private ChangeResult change(Peer voter, Consumer<Closure> change, Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        while (true) {
            var outcome = new CompletableFuture<Status>();
            try {
                change.accept(outcome::complete);
            } catch (IllegalArgumentException alreadyInLog) {
                // An earlier attempt has continued. There are no learners, so this changes nothing, and succeeds once
                // that attempt is complete.
                node.removeLearners(List.of(voter.id()), outcome::complete);
            }
            var status = await(outcome, deadline.remainingNanos());
            if (status.isEmpty()) {
                return new ChangeResult.Failed("no response within " + timeout.toSeconds() + " s");
            }
            if (status.get().isOk()) {
                return new ChangeResult.Done();
            }
            var error = status.get().getRaftError();
            if (error == RaftError.EPERM) {
                return new ChangeResult.NotLeader();
            }
            boolean retryable = error == RaftError.EBUSY || error == RaftError.ECATCHUP;
            if (!retryable || deadline.hasExpired()) {
                return new ChangeResult.Failed(error + ": " + status.get().getErrorMsg());
            }
            TimeUnit.NANOSECONDS.sleep(StoreLimits.RAFT_RETRY_INTERVAL.toNanos());
        }
    }

    @Override
    public boolean transferLeadership(Duration timeout) throws InterruptedException {
        return transfer(PeerId.ANY_PEER, timeout);
    }

    @Override
    public boolean transferLeadership(Peer successor, Duration timeout) throws InterruptedException {
        return transfer(successor.id(), timeout);
    }

    private boolean transfer(PeerId successor, Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        if (!node.transferLeadershipTo(successor).isOk()) {
            return false;
        }
        var self = node.getNodeId().getPeerId();
        while (!deadline.hasExpired()) {
            var leader = node.getLeaderId();
            if (leader != null && !leader.isEmpty() && !leader.equals(self)) {
                return true;
            }
            TimeUnit.NANOSECONDS.sleep(PollIntervals.LEADER_CHANGE_WAIT.toNanos());
        }
        return false;
    }

    @Override
    public ChangeResult forceSingleVoter() {
        var self = node.getNodeId().getPeerId();
        if (!voters().contains(Peer.of(self))) {
            return new ChangeResult.Failed(
                    "this manager has never been a voter, so it may be missing changes that the other managers committed");
        }
        List<Peer> all = Stream.concat(voters().stream(), oldVoters().stream())
                .distinct()
                .toList();
        try {
            directory.markRemovedByRecovery(
                    all.stream().filter(voter -> !voter.id().equals(self)).toList());
        } catch (StoreException unwritable) {
            return new ChangeResult.Failed(String.valueOf(unwritable.getMessage()));
        }
        // jraft would keep a joint configuration whose new voters are the wanted ones, so replace that first.
        var status = voters().size() == 1
                ? node.resetPeers(new Configuration(all.stream().map(Peer::id).toList()))
                : Status.OK();
        if (status.isOk()) {
            status = node.resetPeers(new Configuration(List.of(self)));
        }
        return status.isOk()
                ? new ChangeResult.Done()
                : new ChangeResult.Failed(status.getRaftError() + ": " + status.getErrorMsg());
    }

    @Override
    public boolean awaitFresh(Duration timeout) throws InterruptedException {
        var outcome = new CompletableFuture<Status>();
        // The timeout is enforced here, because jraft's own timer would wake up a thousand times a second after its
        // first use.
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
        return await(outcome, timeout.toNanos()).filter(Status::isOk).isPresent();
    }

    /** A follower's read-index request succeeds too, through the leader, so check leadership both before and after. */
    @Override
    public boolean confirmLeadership(Duration timeout) throws InterruptedException {
        return node.isLeader(false) && awaitFresh(timeout) && node.isLeader(false);
    }

    private static Optional<Status> await(CompletableFuture<Status> outcome, long nanos) throws InterruptedException {
        try {
            return Optional.of(outcome.get(nanos, TimeUnit.NANOSECONDS));
        } catch (TimeoutException timedOut) {
            return Optional.empty();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a Raft call unexpectedly completed with an exception", impossible);
        }
    }
}
