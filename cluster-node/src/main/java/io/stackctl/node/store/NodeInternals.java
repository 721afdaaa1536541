package io.stackctl.node.store;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.Utils;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Optional;

/** The private state of an initialized jraft node that elections during a change of the voters depend on. */
final class NodeInternals {
    private static final VarHandle LOG = field(NodeImpl.class, "logManager", LogManager.class);

    private static final VarHandle LEADER_SEEN_AT = field(NodeImpl.class, "lastLeaderTimestamp", long.class);
    private static final VarHandle BALLOTS = field(NodeImpl.class, "ballotBox", BallotBox.class);
    private static final VarHandle COMMITTED = field(BallotBox.class, "lastCommittedIndex", long.class);

    private final NodeImpl node;

    NodeInternals(Node node) {
        this.node = (NodeImpl) node;
    }

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of jraft has no field " + name, changed);
        }
    }

    /** Returns the log, including the entries that are not on disk yet. */
    LogManager log() {
        return (LogManager) LOG.get(node);
    }

    /** Returns the log's newest configuration. Unlike jraft's public methods, it names the old voters of a joint one. */
    ConfigurationEntry configuration() {
        return log().getConfiguration(Long.MAX_VALUE);
    }

    /**
     * If the newest configuration removes this manager and no snapshot covers it, returns the entry before it. The
     * removal may then be uncommitted, so that the others still need this manager's vote.
     */
    Optional<LogId> lastEntryBeforeRemoval() {
        PeerId self = node.getServerId();
        ConfigurationEntry newest = configuration();
        long before = newest.getId().getIndex() - 1;
        if (newest.isEmpty() || newest.contains(self)) {
            return Optional.empty();
        }
        try {
            boolean wasVoter = log().getConfiguration(before).contains(self);
            long term = log().getTerm(before);
            return wasVoter && term > 0 ? Optional.of(new LogId(before, term)) : Optional.empty();
        } catch (IllegalArgumentException coveredBySnapshot) {
            return Optional.empty();
        }
    }

    /**
     * Lets a leader that has stepped down become a candidate again. jraft checks the old voters of a joint configuration after it has
     * stepped down for lack of the new ones. If it was the only old voter, it then records that it heard from a leader
     * at the end of time, and no election timeout ever expires.
     */
    void endUnlimitedLease() {
        // This waits for the node's lock, and thus for the end of that check.
        if (!node.isLeader(true)) {
            LEADER_SEEN_AT.compareAndSet(node, Long.MAX_VALUE, Utils.monotonicMs());
        }
    }

    /**
     * jraft starts with its whole log as committed if the newest configuration has one voter, even if that is another
     * manager. If a leader then shortened the log, this manager could be elected, but never commit.  Call this at the start.
     */
    void forgetAssumedCommits() {
        if (lastEntryBeforeRemoval().isPresent()) {
            COMMITTED.setVolatile((BallotBox) BALLOTS.get(node), 0L);
        }
    }
}
