package io.stackctl.node.store;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import io.grpc.BindableService;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Transaction;
import io.stackctl.node.limits.SnapshotLimits;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.node.store.transport.RaftLimits;
import io.stackctl.node.store.transport.RaftService;
import io.stackctl.node.store.transport.TransportOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The on-disk store, replicated with Raft. A single manager is a Raft group of one. */
public final class RaftStore implements Store {
    /** The number of heartbeats that a leader sends per election timeout. */
    public static final int HEARTBEATS_PER_ELECTION_TIMEOUT = 10;

    private static final Logger LOG = LoggerFactory.getLogger(RaftStore.class);
    private static final String GROUP = "stackctl";
    /** A snapshot is sent to another manager in chunks of this size, one round trip each. */
    private static final int SNAPSHOT_CHUNK_BYTES = 1 << 20;

    private final Settings settings;
    private final FatalExit fatal;
    private final Optional<DataKeys> keys;
    private final OlderManagers olderManagers = new OlderManagers(this::state);
    private volatile @Nullable RunningState running;
    private volatile @Nullable Thread tuning;
    /** Kept after the store is closed, so that a late reader never sees a state older than the one it waited for. */
    private volatile @Nullable ClusterStateMachine stateMachine;

    /**
     * @param directory this voter's data directory; created at the first start and locked by one process at a time
     * @param initialVoters the voters of a new cluster, including this one; empty for a joining manager. Ignored once a
     *     log exists
     * @param channels the channels to the other managers
     * @param sync what is synced to disk before it is acknowledged; everything, except when verifying that the
     *     durability tests detect missing syncs
     * @param beforeWrite runs before entries are written to the log; does nothing except in tests of slow disks
     */
    record Settings(
            Path directory,
            Peer self,
            List<Peer> initialVoters,
            PeerChannels channels,
            SnapshotRule snapshots,
            Sync sync,
            Runnable beforeWrite) {
        Settings {
            initialVoters = List.copyOf(initialVoters);
        }

        Settings(
                Path directory,
                Peer self,
                List<Peer> initialVoters,
                PeerChannels channels,
                SnapshotRule snapshots,
                Sync sync) {
            this(directory, self, initialVoters, channels, snapshots, sync, () -> {});
        }
    }

    /** Which writes are synced to disk. */
    enum Sync {
        ALL,
        NOT_THE_LOG
    }

    /** The resources that exist between start and close. */
    private record RunningState(
            RaftDirectory directory,
            Node node,
            ClusterStateMachine stateMachine,
            SnapshotHeader headerCodec,
            StorageFactory storage,
            PeerChannels channels,
            FatalErrors fatalErrors) {
        /** Until this is true, Raft is still reading its log, does not know its own state and accepts no calls. */
        boolean initialized() {
            return node.getNodeState() != State.STATE_UNINITIALIZED;
        }

        Voters voters() {
            return new Voters(node, directory, storage.voters());
        }

        RaftService.Backend backend(OlderManagers olderManagers) {
            var leaders = new KnownLeaders(directory, voters(), stateMachine, fatalErrors);
            return new RaftService.Backend(
                    (RaftServerService) node, channels, headerCodec, leaders, olderManagers, new VoteRequests(node));
        }
    }

    /** {@code keys} are the directory's keys; if empty, they are read at startup. */
    RaftStore(Settings settings, Optional<DataKeys> keys, FatalExit fatal) {
        this.settings = settings;
        this.keys = keys;
        this.fatal = fatal;
    }

    /** Returns the store of the manager that creates, or created, the cluster. */
    public static RaftStore forNewCluster(
            Path directory, DataKeys keys, Peer self, PeerChannels channels, FatalExit fatal) {
        var settings = new Settings(directory, self, List.of(self), channels, SnapshotRule.DEFAULT, Sync.ALL);
        return new RaftStore(settings, Optional.of(keys), fatal);
    }

    /** Returns the store of a manager that joins, or joined, a cluster. It waits until the leader makes it a voter. */
    public static RaftStore forJoiningManager(
            Path directory, DataKeys keys, Peer self, PeerChannels channels, FatalExit fatal) {
        var settings = new Settings(directory, self, List.of(), channels, SnapshotRule.DEFAULT, Sync.ALL);
        return new RaftStore(settings, Optional.of(keys), fatal);
    }

    @Override
    public void start(Listener listener) throws StoreException {
        var dataKeys = keys.isPresent() ? keys.get() : DataKeys.load(settings.directory);
        var directory = RaftDirectory.open(settings.directory, settings.self, dataKeys);
        try {
            directory.checkComplete();
            directory.repairLog();
            start(directory, listener);
        } catch (StoreException | RuntimeException failed) {
            directory.close();
            throw failed;
        }
    }

    private void start(RaftDirectory directory, Listener listener) throws StoreException {
        RocksSettings.register();
        ProfilerSignal.preserve();
        var fatalErrors = new FatalErrors(fatal);
        var space = new DiskSpace(settings.directory);
        var storage = new StorageFactory(directory.keys(), fatalErrors, space, settings.beforeWrite);
        var headerCodec = new SnapshotHeader(directory.keys(), SnapshotFile.NAME);
        var peer = settings.self.id();
        // jraft requires a registered address for this peer, although calls arrive through the daemon's server.
        NodeManager.getInstance().addAddress(peer.getEndpoint());
        var node = RaftServiceFactory.createRaftNode(GROUP, peer);
        var raft = new RaftNodeAdapter(
                directory,
                node,
                settings.self,
                done -> Optional.ofNullable(running).ifPresent(current -> current.node.snapshot(done)));
        var created = new ClusterStateMachine(
                listener,
                fatalErrors,
                space,
                new SnapshotFile(headerCodec),
                settings.snapshots,
                raft,
                snapshot -> storage.wouldDiscardOnlyLog(snapshot, settings.self));
        running = new RunningState(directory, node, created, headerCodec, storage, settings.channels, fatalErrors);
        stateMachine = created;
        initialize(
                node,
                options(directory, headerCodec, created, storage),
                storage,
                fatalErrors,
                () -> LogDiagnosis.of(directory, space));
        try {
            checkVoter(node, directory);
            new NodeInternals(node).forgetAssumedCommits();
            directory.keys().onLogOpened(storage.lastIndex());
            olderManagers.logOpened(storage.lastFormat());
            if (!settings.initialVoters.isEmpty()) {
                directory.markOpened();
            }
            fatalErrors.markStarted();
            var voters = new Voters(node, directory, storage.voters());
            tuning = Thread.ofVirtual()
                    .name("raft-tuning")
                    .start(new LargeClusterTuning(node, voters, settings.channels, created::state, storage::term));
        } catch (StoreException failed) {
            running = null;
            shutDown(node);
            throw failed;
        }
    }

    /**
     * Fails the start if this voter is missing from its own voter list, because it would otherwise wait forever. The
     * likely cause is a damaged list. A manager that is being removed starts, because the others may need its vote.
     */
    private static void checkVoter(Node node, RaftDirectory directory) throws StoreException {
        var voters = ((NodeImpl) node).getCurrentConf();
        var self = node.getNodeId().getPeerId();
        var internals = new NodeInternals(node);
        boolean isLeaving = internals.configuration().getOldConf().contains(self)
                || internals.lastEntryBeforeRemoval().isPresent();
        if (directory.wasOpened() && !voters.contains(self) && !isLeaving) {
            throw new StoreException("the data in " + directory + " lists the managers " + voters
                    + " but not this manager, " + self
                    + ": the data is damaged, or this node was removed as a manager. " + StoreException.REPLACE_DATA);
        }
    }

    private void initialize(
            Node node,
            NodeOptions options,
            StorageFactory storage,
            FatalErrors fatalErrors,
            Supplier<StoreException> diagnosis)
            throws StoreException {
        try {
            if (node.init(options)) {
                return;
            }
        } catch (RuntimeException failed) {
            fatalErrors.report(new StoreException("cannot start Raft: " + failed, failed));
        }
        running = null;
        // Otherwise jraft refuses the next start in this process.
        NodeManager.getInstance().remove(node);
        storage.closeAfterFailedStart();
        throw fatalErrors.first().orElseGet(diagnosis);
    }

    private NodeOptions options(
            RaftDirectory directory,
            SnapshotHeader headerCodec,
            ClusterStateMachine stateMachine,
            StorageFactory storage) {
        var options = new TransportOptions(settings.self.toString(), settings.channels, headerCodec, olderManagers);
        var raft = options.getRaftOptions();
        raft.setSync(settings.sync == Sync.ALL);
        raft.setSyncMeta(true);
        raft.setOpenStatistics(false);
        raft.setDisruptorBufferSize(StoreLimits.RAFT_QUEUE_CAPACITY);
        raft.setElectionHeartbeatFactor(HEARTBEATS_PER_ELECTION_TIMEOUT);
        raft.setMaxElectionDelayMs((int) RaftLimits.ELECTION_TIMEOUT.toMillis());
        raft.setMaxByteCountPerRpc(SNAPSHOT_CHUNK_BYTES);
        options.setElectionTimeoutMs((int) RaftLimits.ELECTION_TIMEOUT.toMillis());

        // Snapshots are triggered by the amount written, never by time.
        options.setSnapshotIntervalSecs(0);
        options.setInitialConf(
                new Configuration(settings.initialVoters.stream().map(Peer::id).toList()));
        options.setFsm(stateMachine);
        options.setServiceFactory(storage);
        options.setLogUri(directory.logDirectory().toString());
        options.setRaftMetaUri(directory.metaDirectory().toString());
        options.setSnapshotUri(directory.snapshotDirectory().toString());
        options.setDisableCli(true);
        options.setEnableMetrics(false);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        return options;
    }

    @Override
    public ClusterState state() {
        var machine = stateMachine;
        return machine == null ? ClusterState.EMPTY : machine.state();
    }

    @Override
    public ProposalOutcome propose(Transaction transaction, long term) throws InterruptedException {
        var current = running;
        if (current == null || current.stateMachine.leaderTerm() != term) {
            return new ProposalOutcome.NotLeader();
        }
        return switch (TransactionDryRun.of(current.stateMachine.state(), transaction)) {
            case TransactionDryRun.Failed(var outcome) -> outcome;
            case TransactionDryRun.Passed passed -> propose(current, passed, term);
        };
    }

    private static ProposalOutcome propose(RunningState current, TransactionDryRun.Passed passed, long term)
            throws InterruptedException {
        var proposal = new Proposal(passed);
        var task = new Task(ByteBuffer.wrap(passed.entry().toArray()), proposal);
        task.setExpectedTerm(term);
        current.node.apply(task);
        return proposal.await(StoreLimits.PROPOSAL_CHECK_INTERVAL, () -> current.stateMachine.leaderTerm() == term);
    }

    @Override
    public Optional<NodeId> node() {
        return Optional.of(settings.self.node());
    }

    /** The index of the last entry in the log; 0 if the store is not open. */
    long lastIndex() {
        return initialized().map(current -> current.storage.lastIndex()).orElse(0L);
    }

    /** Returns the voters and leader; empty before the log is open and after the store is closed. */
    public Optional<Quorum> quorum() {
        return initialized().map(RunningState::voters);
    }

    /** Explains why this manager cannot lead, if older managers are the reason. */
    public Optional<String> upgradeProblem() {
        return olderManagers.problem();
    }

    private Optional<RunningState> initialized() {
        return Optional.ofNullable(running).filter(RunningState::initialized);
    }

    /**
     * Returns the gRPC service that other managers call. It may stay registered before the store starts and after it
     * closes, and rejects calls then.
     */
    public BindableService service() {
        // The process may outlive a failure, and a store that has failed must not vote or acknowledge anything.
        return new RaftService(
                settings.self.toString(),
                () -> initialized()
                        .filter(current -> current.fatalErrors.first().isEmpty())
                        .map(current -> current.backend(olderManagers)));
    }

    /**
     * Replaces the data encrypted with older keys by a snapshot, and drops those keys. This can take several calls,
     * because the log is truncated only up to the previous snapshot.
     *
     * @return whether only the newest key remains
     */
    public boolean retireOlderKeys() throws IOException, InterruptedException {
        var current = running;
        if (current == null) {
            return false;
        }
        if (!current.directory.keys().hasOlderKeys() || dropOlderKeys(current)) {
            return true;
        }
        if (!takeSnapshot(current)) {
            return false;
        }
        current.directory.reencryptSnapshotHeaders();
        return dropOlderKeys(current);
    }

    /**
     * Saves the newest state in a snapshot, so that it is available at the next start before the log is replayed.
     *
     * @return whether the snapshot is on disk
     */
    public boolean saveSnapshot() throws InterruptedException {
        var current = running;
        return current != null && takeSnapshot(current);
    }

    private static boolean takeSnapshot(RunningState current) throws InterruptedException {
        var result = new CompletableFuture<Status>();
        current.node.snapshot(result::complete);
        try {
            return result.get(SnapshotLimits.WRITE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .isOk();
        } catch (TimeoutException timedOut) {
            return false;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("a snapshot unexpectedly completed with an exception", impossible);
        }
    }

    private static boolean dropOlderKeys(RunningState current) throws IOException {
        boolean dropped = current.directory
                .keys()
                .dropOlderKeys(current.storage.firstIndex(), current.directory.snapshotKeyIds());
        if (dropped) {
            LOG.info("the Raft log and snapshots are now encrypted only with the new key");
        }
        return dropped;
    }

    @Override
    public void close() {
        var current = running;
        if (current == null) {
            return;
        }
        Optional.ofNullable(tuning).ifPresent(Thread::interrupt);
        transferLeadership(current);
        running = null;
        shutDown(current.node);
        current.directory.close();
    }

    /** Transfers leadership, so that the other managers need not wait for the election timeout. */
    private static void transferLeadership(RunningState current) {
        if (current.stateMachine.leaderTerm() == ClusterStateMachine.NOT_LEADER
                || current.voters().voters().size() < 2) {
            return;
        }
        try {
            boolean transferred = current.voters().transferLeadership(StoreLimits.LEADERSHIP_TRANSFER_TIMEOUT);
            LOG.info(
                    "{}",
                    transferred
                            ? "transferred leadership to another manager"
                            : "no other manager took over leadership in time");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void shutDown(Node node) {
        node.shutdown();
        try {
            node.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        NodeManager.getInstance().removeAddress(settings.self.id().getEndpoint());
    }
}
