package io.stackctl.node.store;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.stackctl.cluster.Applied;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Transaction;
import io.stackctl.wire.DecodeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed entries in order. jraft calls it on a single thread. An entry that cannot be decoded or applied
 * stops the process, because skipping it would make this manager's state diverge from the other managers'.
 */
final class ClusterStateMachine implements StateMachine {
    static final long NOT_LEADER = -1;
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStateMachine.class);

    /** The state machine's interface to Raft. */
    interface Raft {
        /** Reports that this manager no longer leads. */
        void leaderStopped();

        /** Requests a snapshot. */
        void takeSnapshot();

        /** Returns the index of the last entry that Raft has applied or handled internally; empty during shutdown. */
        OptionalLong lastApplied();

        /** Reports the state loaded from a snapshot. Later entries are applied on top of it. */
        void snapshotLoaded(ClusterState state);

        /** Reports that a snapshot of this state was written and is about to be committed. */
        void snapshotWritten(ClusterState state);

        /** Reports the state after entries were applied. */
        void applied(ClusterState state);

        /** Reports the new set of voters. */
        void votersChanged(List<Peer> voters) throws StoreException;
    }

    private final Store.Listener listener;
    private final FatalErrors fatalErrors;
    private final DiskSpace space;
    private final SnapshotFile snapshots;
    private final SnapshotRule rule;
    private final Raft raft;
    private final Predicate<RaftOutter.SnapshotMeta> wouldDiscardOnlyLog;
    private volatile ClusterState state = ClusterState.EMPTY;
    private volatile long leaderTerm = NOT_LEADER;
    private long entriesSinceSnapshot;
    private long bytesSinceSnapshot;

    ClusterStateMachine(
            Store.Listener listener,
            FatalErrors fatalErrors,
            DiskSpace space,
            SnapshotFile snapshots,
            SnapshotRule rule,
            Raft raft,
            Predicate<RaftOutter.SnapshotMeta> wouldDiscardOnlyLog) {
        this.wouldDiscardOnlyLog = wouldDiscardOnlyLog;
        this.listener = listener;
        this.fatalErrors = fatalErrors;
        this.space = space;
        this.snapshots = snapshots;
        this.rule = rule;
        this.raft = raft;
    }

    ClusterState state() {
        return state;
    }

    /** Returns the term in which this manager is the leader, or {@link #NOT_LEADER}. */
    long leaderTerm() {
        return leaderTerm;
    }

    @Override
    public void onApply(Iterator entries) {
        while (entries.hasNext()) {
            try {
                apply(entries);
            } catch (DecodeException | RuntimeException failed) {
                var cause = "cannot apply Raft log entry " + entries.getIndex() + ": " + failed.getMessage();
                fatalErrors.report(new StoreException(cause, failed));
                entries.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, "%s", cause));
                return;
            }
            entries.next();
        }
        raft.applied(state);
        if (rule.isDue(entriesSinceSnapshot, bytesSinceSnapshot)) {
            entriesSinceSnapshot = 0;
            bytesSinceSnapshot = 0;
            raft.takeSnapshot();
        }
    }

    private void apply(Iterator entries) throws DecodeException {
        entriesSinceSnapshot++;
        bytesSinceSnapshot += entries.getData().remaining();
        if (entries.done() instanceof Proposal proposal) {
            proposal.applied(applyOwnProposal(proposal.dryRun(), entries.getData()));
        } else {
            applyBytes(entries.getData());
        }
    }

    /**
     * Applies an entry that this manager proposed. Reuses the result of its dry run, unless the state has changed
     * since, as after a leader change.
     */
    @SuppressWarnings("ReferenceEquality") // The result is valid only for the very same state instance.
    private ProposalOutcome applyOwnProposal(TransactionDryRun.Passed dryRun, ByteBuffer data) throws DecodeException {
        return dryRun.before() == state ? advance(dryRun.after(), dryRun.transaction()) : applyBytes(data);
    }

    private ProposalOutcome applyBytes(ByteBuffer data) throws DecodeException {
        var bytes = new byte[data.remaining()];
        data.duplicate().get(bytes);
        var transaction = LogFormat.decode(bytes);
        return switch (state.apply(transaction)) {
            case Applied.Ok(var after) -> advance(after, transaction);
            case Applied.Stale(var expected, var actual) -> stale(expected, actual);
        };
    }

    private ProposalOutcome advance(ClusterState after, Transaction transaction) {
        var before = state;
        state = after;
        listener.applied(before, after, transaction);
        return new ProposalOutcome.Applied(after.revision());
    }

    /**
     * Handles an entry that is not based on the current revision. An older base means a late entry from a deposed
     * leader, which is skipped. An entry based on a newer revision means that entries are missing.
     */
    private static ProposalOutcome stale(Revision expected, Revision actual) throws DecodeException {
        if (expected.compareTo(actual) > 0) {
            throw new DecodeException("it is based on revision " + expected + ", but the state is at revision " + actual
                    + "; earlier entries are missing");
        }
        return new ProposalOutcome.Stale(expected, actual);
    }

    /**
     * Writes on a separate thread. The state is immutable, so entries continue to be applied meanwhile. {@code done}
     * always runs, because Raft waits for it before shutting down.
     */
    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        var index = raft.lastApplied();
        if (index.isEmpty()) {
            done.run(new Status(
                    RaftError.ENODESHUTDOWN,
                    "the store is closing; the Raft log already contains this snapshot's data"));
            return;
        }
        var saved = new SnapshotFile.Snapshot(state, index.getAsLong());
        Thread.ofPlatform().daemon().name("raft-snapshot").start(() -> done.run(save(saved, writer)));
    }

    private Status save(SnapshotFile.Snapshot saved, SnapshotWriter writer) {
        try {
            snapshots.write(Path.of(writer.getPath(), SnapshotFile.NAME), saved);
            if (!writer.addFile(SnapshotFile.NAME)) {
                throw new IOException("cannot add the state file to the snapshot");
            }
            raft.snapshotWritten(saved.state());
            LOG.info("saved a snapshot of revision {}", saved.state().revision());
            return Status.OK();
        } catch (IOException | RuntimeException failed) {
            fatalErrors.report(space.explain("cannot write the snapshot (" + failed.getMessage() + ")"));
            return new Status(RaftError.EIO, "%s", "cannot write the snapshot: " + failed);
        }
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        try {
            var loaded = snapshots.read(Path.of(reader.getPath(), SnapshotFile.NAME));
            if (!matchesMetadata(loaded, reader.load())) {
                throw new StoreException("the Raft metadata file of the snapshot in " + reader.getPath()
                        + " is damaged. " + StoreException.REPLACE_DATA);
            }
            state = loaded.state();
            raft.snapshotLoaded(state);
            listener.restored(loaded.state());
            return true;
        } catch (StoreException unreadable) {
            fatalErrors.report(unreadable);
        } catch (IOException | RuntimeException failed) {
            fatalErrors.report(
                    new StoreException("cannot read the snapshot in " + reader.getPath() + ": " + failed, failed));
        }
        return false;
    }

    /**
     * Validates jraft's snapshot metadata file, which has no checksum. Its index decides what is read from the log, and
     * a damaged peer name makes jraft hang. With a wrong term, jraft discards the log, which a sole manager cannot get back.
     */
    private boolean matchesMetadata(SnapshotFile.Snapshot loaded, RaftOutter.@Nullable SnapshotMeta meta) {
        return meta != null
                && meta.getLastIncludedIndex() == loaded.index()
                && !wouldDiscardOnlyLog.test(meta)
                && meta.getPeersList().stream().allMatch(name -> new PeerId().parse(name));
    }

    @Override
    public void onLeaderStart(long term) {
        leaderTerm = term;
        listener.leaderStart(term);
    }

    @Override
    public void onLeaderStop(Status status) {
        leaderTerm = NOT_LEADER;
        if (status.getCode() != RaftError.ESHUTDOWN.getNumber()) {
            listener.leaderStop();
            raft.leaderStopped();
        }
    }

    @Override
    public void onError(RaftException error) {
        fatalErrors.report(
                new StoreException("Raft stopped: " + error.getStatus().getErrorMsg(), error));
    }

    @Override
    public void onShutdown() {}

    @Override
    public void onConfigurationCommitted(Configuration configuration) {
        LOG.info("voting managers: {}", configuration);
        try {
            raft.votersChanged(configuration.listPeers().stream().map(Peer::of).toList());
        } catch (StoreException unwritable) {
            fatalErrors.report(unwritable);
        }
    }

    @Override
    public void onStartFollowing(LeaderChangeContext leader) {
        LOG.info("following leader {} in term {}", leader.getLeaderId(), leader.getTerm());
    }

    @Override
    public void onStopFollowing(LeaderChangeContext leader) {
        LOG.info("stopped following leader {}: {}", leader.getLeaderId(), leader.getStatus());
    }
}
