package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.io.Strings;
import io.stackctl.node.limits.ClientLimits;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.QuarantineCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DiagnoseReply;
import io.stackctl.wire.proto.DiagnoseRequest;
import io.stackctl.wire.proto.NodeClockMessage;
import io.stackctl.wire.proto.OtherManagerMessage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Reports this manager's view of the other managers. They are queried in parallel, so the slowest determines the
 * duration.
 */
public final class Diagnosis {
    /** The prefix that Netty adds to the kernel's error message. */
    private static final Pattern NATIVE = Pattern.compile("^.* failed with error\\(-?\\d+\\): ");

    private static final int REPORTED_VIOLATIONS = 50;
    private static final int VIOLATION_LENGTH = 2_000;

    private final NodeId self;
    private final Peers peers;
    private final Supplier<ClusterState> state;
    private final Supplier<List<NodeClockMessage>> clocks;
    private final InstantSource clock;

    /**
     * Creates the diagnosis.
     *
     * @param clocks the node clocks, as measured when their sessions with this manager began
     */
    public Diagnosis(
            Peers peers, Supplier<ClusterState> state, Supplier<List<NodeClockMessage>> clocks, InstantSource clock) {
        this.peers = peers;
        this.self = peers.self().node();
        this.state = state;
        this.clocks = clocks;
        this.clock = clock;
    }

    DiagnoseReply diagnose(int depth, ControlLoop loop) throws InterruptedException {
        var now = state.get();
        var reply = DiagnoseReply.newBuilder()
                .setNodeId(self.value())
                .setNow(Nanos.of(clock.instant()))
                .setRevision(now.revision().value())
                .setLeader(peers.leader().map(NodeId::value).orElse(""))
                .setHostname(name(now, self))
                .addAllClocks(clocks.get())
                .setSafeMode(loop.inSafeMode());
        loop.quarantines()
                .shown(now)
                .forEach((_, quarantine) -> reply.addQuarantines(QuarantineCodec.toMessage(quarantine)));
        if (depth >= ClientLimits.DIAGNOSIS_DEPTH) {
            SpecPolicy.ofRunningServices(now, REPORTED_VIOLATIONS)
                    .forEach(violation -> reply.addViolations(Strings.atMost(violation.text(), VIOLATION_LENGTH)));
        }
        if (depth > 0) {
            reply.addAllOthers(others(now, Math.min(depth, ClientLimits.DIAGNOSIS_DEPTH) - 1));
        }
        return reply.build();
    }

    private List<OtherManagerMessage> others(ClusterState now, int depth) throws InterruptedException {
        var pending = new ArrayList<Future<OtherManagerMessage>>();
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            managers(now).forEach(node -> pending.add(executor.submit(() -> query(node, name(now, node), depth))));
            var responses = new ArrayList<OtherManagerMessage>();
            for (var response : pending) {
                responses.add(response.get());
            }
            return responses;
        } catch (ExecutionException bug) {
            throw new IllegalStateException("unexpected exception while querying another manager", bug);
        }
    }

    /**
     * Returns the other managers, from both the cluster state and the Raft configuration. A manager that started
     * without a quorum knows only the Raft configuration.
     */
    private SortedSet<NodeId> managers(ClusterState now) {
        var managers = new TreeSet<NodeId>();
        now.nodes().values().filter(node -> node.role() == Node.Role.MANAGER).forEach(node -> managers.add(node.id()));
        peers.quorum().get().ifPresent(quorum -> quorum.voters().forEach(voter -> managers.add(voter.node())));
        managers.remove(self);
        return managers;
    }

    private static String name(ClusterState now, NodeId node) {
        return now.nodes()
                .get(node)
                .map(found -> found.description().hostname())
                .orElse("");
    }

    /**
     * Queries a manager at depth 0 first, for an accurate clock reading, and then for its own view of the other
     * managers.
     */
    private OtherManagerMessage query(NodeId node, String name, int depth) {
        var other = OtherManagerMessage.newBuilder().setNodeId(node.value()).setHostname(name);
        var channel = peers.channels().to(node);
        if (channel.isEmpty()) {
            return other.setProblem("its address is unknown").build();
        }
        var control = ControlGrpc.newBlockingStub(channel.get());
        try {
            // The first call may have to connect.
            call(control, 0);
            other.setRequestedAt(Nanos.of(clock.instant()));
            var quick = call(control, 0);
            other.setRespondedAt(Nanos.of(clock.instant()));
            var whole = depth > 0 ? call(control, depth) : quick;
            return other.setReply(whole.toBuilder().setNow(quick.getNow())).build();
        } catch (StatusRuntimeException failure) {
            return other.setProblem(problem(failure.getStatus())).build();
        }
    }

    private static DiagnoseReply call(ControlGrpc.ControlBlockingStub control, int depth) {
        return control.withDeadlineAfter(limit(depth).toMillis(), TimeUnit.MILLISECONDS)
                .diagnose(DiagnoseRequest.newBuilder().setDepth(depth).build());
    }

    /** Each level must allow for three calls at the level below. */
    private static Duration limit(int depth) {
        return depth == 0
                ? ClientLimits.DIAGNOSIS_TIMEOUT
                : limit(depth - 1).multipliedBy(3).plus(ClientLimits.DIAGNOSIS_TIMEOUT);
    }

    private static String problem(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "no response within " + ClientLimits.DIAGNOSIS_TIMEOUT.toSeconds() + " s";
        }
        var cause = status.getCause();
        return cause == null || cause.getMessage() == null
                ? String.valueOf(status.getDescription())
                : NATIVE.matcher(cause.getMessage()).replaceFirst("");
    }
}
