package io.stackctl.node.member.api;

import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.node.member.ClusterInit;
import io.stackctl.node.member.ClusterRestore;
import io.stackctl.node.member.ClusterServiceRouter;
import io.stackctl.node.member.CurrentMembership;
import io.stackctl.node.member.Departure;
import io.stackctl.node.member.Departures;
import io.stackctl.node.member.Membership;
import io.stackctl.node.member.MembershipReplies;
import io.stackctl.node.member.identity.DaemonRefusals;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.store.DataKeys;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the commands that show or change this node's membership: status, init, join, move, unlock, restore, recover and leave. */
public final class MembershipOperations {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipOperations.class);

    private final NodeConfig config;
    private final Function<Owner, ContainerRuntime> engines;
    private final DataKeys keys;
    private final EventLoops loops;
    private final Supplier<ManagedChannel> dial;
    private final CurrentMembership current;
    private final Departures departures;

    /** {@code dial} opens a channel to the daemon's own socket. */
    public MembershipOperations(
            NodeConfig config,
            Function<Owner, ContainerRuntime> engines,
            DataKeys keys,
            EventLoops loops,
            Supplier<ManagedChannel> dial,
            CurrentMembership current) {
        this.config = config;
        this.engines = engines;
        this.keys = keys;
        this.loops = loops;
        this.dial = dial;
        this.current = current;
        this.departures = current.departures();
    }

    public void unlock(String unlockKey) throws StoreException, StatusException, InterruptedException {
        var _ = current.exclusively(() -> {
            requireNotSuspended();
            if (current.locked().isEmpty()) {
                throw DaemonRefusals.of(
                        current.get().isEmpty() ? "This node is not part of a swarm" : "swarm is not locked");
            }
            var key = UnlockKey.parse(unlockKey);
            if (key.isEmpty() || !keys.unlock(key.get())) {
                throw DaemonRefusals.of("swarm could not be unlocked: invalid key provided");
            }
            return current.resumeUnlocked();
        });
    }

    public MoveNodeReply changeAddress(MoveNodeRequest request)
            throws StoreException, StatusException, InterruptedException {
        return current.exclusively(() -> {
            var before = current.locked()
                    .or(() -> current.get().map(Membership::identity))
                    .orElseThrow(() -> DaemonRefusals.notMember());
            var move = NodeAddressChange.of(request, before);
            move.write(config);
            var next = move.identity();
            LOG.info("this node now listens on {} and advertises {}", next.listen(), next.address());
            current.resumeAt(next);
            return MoveNodeReply.newBuilder()
                    .setAddress(next.address().toString())
                    .build();
        });
    }

    public DaemonStatusReply status() throws InterruptedException {
        current.ready().await();
        var suspension = current.suspension();
        return suspension.isPresent()
                ? DaemonStatus.of(config, engines, Optional.empty(), Optional.empty(), suspension)
                : DaemonStatus.of(config, engines, current.locked(), current.get(), departures.problem());
    }

    public InitClusterReply init(InitClusterRequest request)
            throws StoreException, StatusException, InterruptedException {
        return current.exclusively(() -> {
            requireUnlocked();
            departures.finishCleanup();
            if (current.get().isPresent() && current.get().orElseThrow().isInitialized()) {
                throw DaemonRefusals.alreadyMember();
            }
            var ids = new RandomIds();
            var identity = current.get().isPresent()
                    ? current.get().orElseThrow().identity()
                    : ClusterInit.identity(config, request, ids);
            var id = new RequestId(request.getRequestId().isEmpty() ? ids.next() : request.getRequestId());
            var initialize = ClusterInit.read(request, id, identity, engines);
            if (current.get().isEmpty()) {
                identity.write(config.dataDirectory());
                current.open(identity);
            }
            return current.get().orElseThrow().initCluster(initialize);
        });
    }

    public JoinClusterReply join(JoinClusterRequest request)
            throws StoreException, StatusException, InterruptedException {
        return current.exclusively(() -> {
            requireUnlocked();
            departures.finishCleanup();
            var join = new ClusterJoin(config, loops, new RandomIds());
            if (current.get().isPresent()) {
                return rejoin(join, request, current.get().orElseThrow());
            }
            var joined = join.run(request);
            return MembershipReplies.newlyJoined(current.open(joined.identity()), joined.warning());
        });
    }

    /** Obtains a new certificate for a node whose certificate has expired, then resumes as after a daemon restart. */
    private JoinClusterReply rejoin(ClusterJoin join, JoinClusterRequest request, Membership before)
            throws StoreException, StatusException {
        var expired = before.invalidCertificate().orElseThrow(DaemonRefusals::alreadyMember);
        var warning = join.rejoin(request, expired, Membership.certificates(config, keys));
        var reopened = current.reopenOrExit(before::close, before.identity(), "cannot resume with the new certificate");
        return MembershipReplies.joined(reopened, warning);
    }

    /** Fails if this node already belongs to a cluster. */
    public void requireNoCluster() throws StatusException, InterruptedException {
        current.ready().await();
        requireUnlocked();
        if (current.get().isPresent()) {
            throw DaemonRefusals.alreadyMember();
        }
    }

    public RestoreClusterReply restore(Path backup, RestoreOptionsMessage options)
            throws StoreException, StatusException, InterruptedException {
        return current.exclusively(() -> {
            requireNoCluster();
            departures.finishCleanup();
            var restored = new ClusterRestore(config, engines).run(backup, options);
            keys.reload();
            LOG.info(
                    "restored cluster {} as of revision {}",
                    restored.label().cluster(),
                    restored.label().revision());
            return current.open(restored.identity()).awaitRestored(restored);
        });
    }

    public RecoverClusterReply recover(RecoverClusterRequest request)
            throws StoreException, StatusException, InterruptedException {
        return current.exclusively(() -> {
            requireUnlocked();
            var member = current.get().filter(Membership::isManager).orElseThrow(DaemonRefusals::noManagerToRecover);
            return member.recover(new RequestId(request.getRequestId()));
        });
    }

    /** Leaves the cluster. Returns warnings about resources that could not be removed, which either remain or are removed later. */
    public List<String> leave(boolean force) throws StoreException, StatusException, InterruptedException {
        return current.exclusively(() -> {
            if (departures.pending()) {
                return departures.finish(DisasterRecoveryLimits.LOCKED_LEAVE_GRACE, force, true);
            }
            if (current.locked().isPresent()) {
                return leaveLocked(force);
            }
            var member = current.get().orElseThrow(DaemonRefusals::notMember);
            if (!force && member.isManager()) {
                throw DaemonRefusals.of(LeaveWarning.of(dial));
            }
            current.depart(member, Departure.Reason.LEFT);
            return departures.finish(Duration.ZERO, force, false);
        });
    }

    private List<String> leaveLocked(boolean force) throws StoreException, StatusException {
        if (!force) {
            requireNotSuspended();
            throw DaemonRefusals.of(
                    "Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.");
        }
        current.departLocked();
        return departures.finish(DisasterRecoveryLimits.LOCKED_LEAVE_GRACE, true, false);
    }

    private void requireNotSuspended() throws StatusException {
        var suspension = current.suspension();
        if (suspension.isPresent()) {
            throw DaemonRefusals.of(suspension.get());
        }
    }

    private void requireUnlocked() throws StatusException {
        requireNotSuspended();
        if (current.locked().isPresent()) {
            throw DaemonRefusals.of(ClusterServiceRouter.LOCKED);
        }
    }
}
