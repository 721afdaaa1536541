package io.stackctl.node.store;

import com.google.protobuf.InvalidProtocolBufferException;
import io.stackctl.node.store.transport.LeaderFilter;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Two kinds of leader are refused. First, a manager that was removed when this manager recovered the cluster from a
 * loss of quorum may return with its old state, and would overwrite this log. Second, another manager may lead a
 * cluster that includes this manager, while this log says that this manager is the only voter. This log is then an old
 * copy, because no other leader can be elected alongside a sole voter. The logs have diverged and Raft cannot merge
 * them, so this manager discards its own.
 */
/** Decides which leaders a manager accepts. */
final class KnownLeaders implements LeaderFilter {
    private static final Logger LOG = LoggerFactory.getLogger(KnownLeaders.class);

    private final RaftDirectory directory;
    private final Voters voters;
    private final ClusterStateMachine stateMachine;
    private final FatalErrors fatalErrors;

    KnownLeaders(RaftDirectory directory, Voters voters, ClusterStateMachine stateMachine, FatalErrors fatalErrors) {
        this.directory = directory;
        this.voters = voters;
        this.stateMachine = stateMachine;
        this.fatalErrors = fatalErrors;
    }

    @Override
    public Optional<String> refusal(String from, Claim claim) throws InvalidProtocolBufferException {
        if (wasRemovedByRecovery(from)) {
            return Optional.of("recovered the cluster without " + from);
        }
        if (!voters.isOnlyVoter()) {
            return Optional.empty();
        }
        long ownTerm = stateMachine.leaderTerm();
        long term = claim.term();
        if (ownTerm == ClusterStateMachine.NOT_LEADER || term == Claim.NONE) {
            return Optional.of("is the only voter");
        }
        if (term < ownTerm) {
            // Accept the call, so that Raft responds with this manager's newer term. The caller then either returns
            // with an even newer term or was never the leader.
            return Optional.empty();
        }
        reportOutdatedLog(from);
        return Optional.of("has an outdated Raft log and will discard it");
    }

    private boolean wasRemovedByRecovery(String from) {
        return Peer.parse(from).filter(voters::wasRemovedByRecovery).isPresent();
    }

    private void reportOutdatedLog(String leader) {
        LOG.warn("{} is the leader of this cluster, but is not in this manager's Raft log", leader);
        try {
            directory.markOutdated();
            fatalErrors.report(new StoreException(
                    "this manager's Raft log is an outdated copy: the cluster has continued under leader " + leader
                            + ". On the next start, this manager replicates the state from the other managers and discards "
                            + "changes that were written only here"));
        } catch (StoreException unwritable) {
            fatalErrors.report(unwritable);
        }
    }
}
