package io.stackctl.node;

import io.grpc.StatusException;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.agent.LockedLeases;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.DockerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.engineapi.EngineApi;
import io.stackctl.node.limits.DisasterLimits;
import io.stackctl.node.member.ClusterInit;
import io.stackctl.node.member.ClusterJoin;
import io.stackctl.node.member.ClusterRestore;
import io.stackctl.node.member.DaemonRefusals;
import io.stackctl.node.member.DaemonStatus;
import io.stackctl.node.member.Departure;
import io.stackctl.node.member.Departures;
import io.stackctl.node.member.LeaveWarning;
import io.stackctl.node.member.LockedNode;
import io.stackctl.node.member.Membership;
import io.stackctl.node.member.MembershipChanges;
import io.stackctl.node.member.MembershipReplies;
import io.stackctl.node.member.NodeConfig;
import io.stackctl.node.member.NodeIdentity;
import io.stackctl.node.member.NodeMove;
import io.stackctl.node.member.SwitchedServices;
import io.stackctl.node.net.EventLoops;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.store.UnlockKey;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.InitClusterReply;
import io.stackctl.wire.proto.InitClusterRequest;
import io.stackctl.wire.proto.JoinClusterReply;
import io.stackctl.wire.proto.JoinClusterRequest;
import io.stackctl.wire.proto.MoveNodeReply;
import io.stackctl.wire.proto.MoveNodeRequest;
import io.stackctl.wire.proto.RecoverClusterReply;
import io.stackctl.wire.proto.RecoverClusterRequest;
import io.stackctl.wire.proto.RestoreClusterReply;
import io.stackctl.wire.proto.RestoreOptionsMessage;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The daemon of a node: owns the local socket and, once the node is in a cluster, its membership. */
public final class NodeDaemon implements DaemonService.Membership, AutoCloseable {
    /** Number of event loop threads, shared by all sockets of the daemon. */
    private static final int EVENT_LOOP_THREADS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(NodeDaemon.class);

    private final NodeConfig config;
    private final Function<Owner, ContainerRuntime> engines;
    private final FatalExit fatal;
    private final EventLoops loops;
    private final SwitchedServices services = new SwitchedServices();
    /** Serializes joining and leaving, so that concurrent callers never see a half-completed membership change. */
    private final ReentrantLock joining = new ReentrantLock();

    private final LocalServer server;
    private final Optional<EngineApi> api;
    private final DaemonMonitoring signs;
    /** Released once the daemon knows which cluster it belongs to. Requests on the local socket block until then. */
    private final CountDownLatch ready = new CountDownLatch(1);

    private final DataKeys keys;
    private final Departures departures;
    private final MembershipChanges changes;
    private volatile Optional<Membership> membership = Optional.empty();
    /** Present while the node is locked. */
    private volatile Optional<LockedNode> locked = Optional.empty();

    private NodeDaemon(NodeConfig config, Function<Owner, ContainerRuntime> engines, FatalExit fatal)
            throws StoreException {
        this.config = config;
        this.engines = engines;
        this.keys = DataKeys.in(config.dataDirectory().resolve(Membership.RAFT));
        this.fatal = fatal;
        this.departures = new Departures(config, engines, keys, services, joining);
        this.changes = new MembershipChanges(ready, joining, fatal, this::takeAgain, this::removed);
        this.loops = EventLoops.start(EVENT_LOOP_THREADS);
        this.server =
                LocalServer.start(config.socket(), loops, new DaemonService(this, config.dataDirectory()), services);
        this.api = new ApiState(ready, () -> membership, () -> locked.map(LockedNode::identity), departures::problem)
                .serve(config, loops, server);
        this.signs = DaemonMonitoring.start(
                config,
                loops,
                new DaemonMetricsSource(loops, () -> membership, () -> locked.isPresent(), departures::problem));
    }

    /** Starts the daemon. If the node belongs to a cluster, it resumes its membership. */
    public static NodeDaemon start(NodeConfig config, FatalExit fatal) throws StoreException {
        return start(config, owner -> new DockerRuntime(URI.create(config.engine()), owner), fatal);
    }

    /**
     * Starts the daemon with a custom container runtime.
     *
     * @param engines creates the connection to this node's Docker Engine, once for each cluster that the node joins
     */
    public static NodeDaemon start(NodeConfig config, Function<Owner, ContainerRuntime> engines, FatalExit fatal)
            throws StoreException {
        var daemon = new NodeDaemon(config, engines, fatal);
        try {
            var identity = NodeIdentity.read(config.dataDirectory());
            if (daemon.departures.resume()) {
                LOG.info("this node is not part of a cluster");
            } else if (identity.isEmpty()) {
                daemon.services.shut();
            } else if (UnlockKeyCredential.isMissing(config, daemon.keys)) {
                daemon.lock(identity.get());
            } else {
                daemon.take(identity.get());
            }
            daemon.ready.countDown();
            LOG.info("listening on {}", config.socket());
            return daemon;
        } catch (StoreException | RuntimeException e) {
            FailedStart.close(daemon::close, e);
            throw e;
        }
    }

    DaemonMonitoring signs() {
        return signs;
    }

    private void lock(NodeIdentity identity) throws StoreException {
        locked = Optional.of(LockedNode.of(config, engines, identity));
        services.lock();
        LOG.warn("this manager is locked and will not start any tasks; run stackctl swarm unlock and enter the "
                + "unlock key");
    }

    @Override
    public void unlock(String unlockKey) throws StoreException, StatusException, InterruptedException {
        ready.await();
        joining.lockInterruptibly();
        try {
            if (locked.isEmpty()) {
                throw DaemonRefusals.of(
                        membership.isEmpty() ? "This node is not part of a swarm" : "swarm is not locked");
            }
            var key = UnlockKey.parse(unlockKey);
            if (key.isEmpty() || !keys.unlock(key.get())) {
                throw DaemonRefusals.of("swarm could not be unlocked: invalid key provided");
            }
            var node = locked.get();
            locked = Optional.empty();
            var _ = takeAgain(node::close, node.identity(), "cannot resume this node's swarm membership");
        } finally {
            joining.unlock();
        }
    }

    private void requireUnlocked() throws StatusException {
        if (locked.isPresent()) {
            throw DaemonRefusals.of(SwitchedServices.LOCKED);
        }
    }

    private Membership take(NodeIdentity identity) throws StoreException {
        var taken = Membership.open(config, engines, identity, keys, loops, server::dial, changes, fatal);
        membership = Optional.of(taken);
        if (taken.managing()) {
            services.open(taken.services());
            taken.alsoServe(new RemoteDaemonService(this));
            RemoteEngineApi.serve(config, taken, api);
        } else {
            services.shutOfWorker();
        }
        taken.start();
        LOG.info("node {} of cluster {}", identity.node(), identity.cluster());
        return taken;
    }

    private void removed(NodeId node) throws StoreException, InterruptedException {
        var member = membership.filter(now -> now.identity().node().equals(node));
        if (member.isPresent()) {
            LOG.warn("the managers report that this node was removed from the swarm; stopping its tasks");
            depart(member.get(), Departure.Reason.REMOVED);
            var _ = departures.resume();
        }
    }

    /** Reopens the membership in a new role. Containers keep running, as they do across a daemon restart. */
    private void takeAgain(Node.Role role) throws StoreException {
        if (membership.isPresent()) {
            LOG.info("this node is now a {}", role.name().toLowerCase(Locale.ROOT));
            takeAgain(membership.get()::close, membership.get().identity());
        }
    }

    /**
     * Reopens the membership from the current data on disk.
     *
     * @param close closes the previous membership
     */
    private Membership takeAgain(Runnable close, NodeIdentity identity) throws StoreException {
        services.startAgain();
        close.run();
        return take(identity);
    }

    @Override
    public MoveNodeReply move(MoveNodeRequest request) throws StoreException, StatusException, InterruptedException {
        ready.await();
        joining.lockInterruptibly();
        try {
            var before = locked.map(LockedNode::identity)
                    .or(() -> membership.map(Membership::identity))
                    .orElseThrow(() -> DaemonRefusals.noMember());
            var move = NodeMove.of(request, before);
            move.write(config);
            var next = move.identity();
            LOG.info("this node now listens on {} and advertises {}", next.listen(), next.address());
            if (locked.isPresent()) {
                locked = locked.map(node -> node.at(next));
            } else {
                takeAgain(membership.orElseThrow()::close, next, "cannot resume this node's swarm membership");
            }
            return MoveNodeReply.newBuilder()
                    .setAddress(next.address().toString())
                    .build();
        } finally {
            joining.unlock();
        }
    }

    /**
     * Reopens the membership, and exits the daemon if that fails.
     *
     * @param problem the prefix of the fatal error message
     */
    private Membership takeAgain(Runnable close, NodeIdentity identity, String problem) throws StoreException {
        try {
            return takeAgain(close, identity);
        } catch (StoreException | RuntimeException failed) {
            fatal.exit(problem + ": " + failed.getMessage(), failed);
            throw failed;
        }
    }

    @Override
    public DaemonStatusReply status() throws InterruptedException {
        ready.await();
        return DaemonStatus.of(config, engines, locked.map(LockedNode::identity), membership, departures.problem());
    }

    @Override
    public InitClusterReply init(InitClusterRequest request)
            throws StoreException, StatusException, InterruptedException {
        ready.await();
        joining.lockInterruptibly();
        try {
            requireUnlocked();
            departures.makeRoom();
            if (membership.isPresent() && membership.get().founded()) {
                throw DaemonRefusals.alreadyMember();
            }
            var ids = new RandomIds();
            var identity =
                    membership.isPresent() ? membership.get().identity() : ClusterInit.identity(config, request, ids);
            var id = new RequestId(request.getRequestId().isEmpty() ? ids.next() : request.getRequestId());
            var found = ClusterInit.read(request, id, identity, engines);
            if (membership.isEmpty()) {
                identity.write(config.dataDirectory());
                take(identity);
            }
            return membership.orElseThrow().found(found);
        } finally {
            joining.unlock();
        }
    }

    @Override
    public JoinClusterReply join(JoinClusterRequest request)
            throws StoreException, StatusException, InterruptedException {
        ready.await();
        joining.lockInterruptibly();
        try {
            requireUnlocked();
            departures.makeRoom();
            var join = new ClusterJoin(config, loops, new RandomIds());
            if (membership.isPresent()) {
                return joinAgain(join, request, membership.get());
            }
            var joined = join.run(request);
            return MembershipReplies.joinedFirst(take(joined.identity()), joined.warning());
        } finally {
            joining.unlock();
        }
    }

    /** Obtains a new certificate for a node whose certificate has expired, then resumes as after a daemon restart. */
    private JoinClusterReply joinAgain(ClusterJoin join, JoinClusterRequest request, Membership before)
            throws StoreException, StatusException {
        var ended = before.endedCertificate().orElseThrow(DaemonRefusals::alreadyMember);
        var warning = join.again(request, ended, Membership.certificates(config, keys));
        var taken = takeAgain(before::close, before.identity(), "cannot resume with the new certificate");
        return MembershipReplies.joined(taken, warning);
    }

    @Override
    public void checkAlone() throws StatusException, InterruptedException {
        ready.await();
        requireUnlocked();
        if (membership.isPresent()) {
            throw DaemonRefusals.alreadyMember();
        }
    }

    @Override
    public RestoreClusterReply restore(Path backup, RestoreOptionsMessage options)
            throws StoreException, StatusException, InterruptedException {
        ready.await();
        joining.lockInterruptibly();
        try {
            checkAlone();
            departures.makeRoom();
            var restored = new ClusterRestore(config).run(backup, options);
            keys.reread();
            LOG.info(
                    "restored cluster {} as of revision {}",
                    restored.label().cluster(),
                    restored.label().revision());
            return take(restored.identity()).restored(restored);
        } finally {
            joining.unlock();
        }
    }

    @Override
    public RecoverClusterReply recover(RecoverClusterRequest request) throws StatusException, InterruptedException {
        ready.await();
        joining.lockInterruptibly();
        try {
            requireUnlocked();
            var member = membership.filter(Membership::managing).orElseThrow(DaemonRefusals::noManagerToRecover);
            return member.recover(new RequestId(request.getRequestId()));
        } finally {
            joining.unlock();
        }
    }

    @Override
    public List<String> leave(boolean force) throws StoreException, StatusException, InterruptedException {
        ready.await();
        joining.lockInterruptibly();
        try {
            if (departures.pending()) {
                return departures.finish(DisasterLimits.LOCKED_LEAVE_GRACE, force, true);
            }
            if (locked.isPresent()) {
                return leaveLocked(force);
            }
            var member = membership.orElseThrow(DaemonRefusals::noMember);
            if (!force && member.managing()) {
                throw DaemonRefusals.of(LeaveWarning.of(server::dial));
            }
            depart(member, Departure.Reason.LEFT);
            return departures.finish(Duration.ZERO, force, false);
        } finally {
            joining.unlock();
        }
    }

    private void depart(Membership member, Departure.Reason reason) throws StoreException, InterruptedException {
        departures.begin(reason);
        membership = Optional.empty();
        member.leave();
    }

    /** A locked node cannot read its data, but it can still delete it. */
    private List<String> leaveLocked(boolean force) throws StoreException, StatusException {
        if (!force) {
            throw DaemonRefusals.of(
                    "Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.");
        }
        var node = locked.orElseThrow();
        departures.begin(Departure.Reason.LEFT);
        locked = Optional.empty();
        node.leases().ifPresent(LockedLeases::giveUp);
        node.close();
        return departures.finish(DisasterLimits.LOCKED_LEAVE_GRACE, true, false);
    }

    @Override
    public void close() {
        signs.close();
        api.ifPresent(EngineApi::close);
        departures.close();
        services.shut();
        locked.ifPresent(LockedNode::close);
        membership.ifPresent(Membership::close);
        server.close();
        loops.close();
    }
}
