package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.io.ConnectionErrors;
import io.stackctl.node.io.Strings;
import io.stackctl.node.limits.ClientLimits;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.policy.Violation;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.QuarantineCodec;
import io.stackctl.wire.ViolationCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DiagnoseReply;
import io.stackctl.wire.proto.DiagnoseRequest;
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

/**
 * Reports this manager's view of the other managers. They are queried in parallel, so the slowest determines the
 * duration.
 */
public final class Diagnosis {
    private static final int MAX_VIOLATIONS = 50;
    private static final int MAX_VIOLATION_LENGTH = 2_000;

    private final NodeId self;
    private final Peers peers;
    private final Supplier<ClusterState> state;
    private final InstantSource clock;

    public Diagnosis(Peers peers, Supplier<ClusterState> state, InstantSource clock) {
        this.peers = peers;
        this.self = peers.self().node();
        this.state = state;
        this.clock = clock;
    }

    DiagnoseReply diagnose(int depth, ControlLoop loop) throws InterruptedException {
        var snapshot = state.get();
        var reply = DiagnoseReply.newBuilder()
                .setNodeId(self.value())
                .setNow(Nanos.of(clock.instant()))
                .setRevision(snapshot.revision().value())
                .setLeader(peers.leader().map(NodeId::value).orElse(""))
                .setHostname(name(snapshot, self))
                .setSafeMode(loop.inSafeMode());
        loop.quarantines()
                .forClients(snapshot)
                .forEach((_, quarantine) -> reply.addQuarantines(QuarantineCodec.toMessage(quarantine)));
        if (depth >= ClientLimits.MAX_DIAGNOSIS_HOPS) {
            ViolationCodec.write(
                    SpecPolicy.ofRunningServices(snapshot, MAX_VIOLATIONS).stream()
                            .map(Violation::advice)
                            .map(advice -> advice.truncatedTo(Strings.truncate(advice.text(), MAX_VIOLATION_LENGTH)))
                            .toList(),
                    reply);
        }
        if (depth > 0) {
            reply.addAllOthers(queryOthers(snapshot, Math.min(depth, ClientLimits.MAX_DIAGNOSIS_HOPS) - 1));
        }
        return reply.build();
    }

    private List<OtherManagerMessage> queryOthers(ClusterState snapshot, int depth) throws InterruptedException {
        var pending = new ArrayList<Future<OtherManagerMessage>>();
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            managers(snapshot)
                    .forEach(node -> pending.add(executor.submit(() -> query(node, name(snapshot, node), depth))));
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
    private SortedSet<NodeId> managers(ClusterState snapshot) {
        var managers = new TreeSet<NodeId>();
        snapshot.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .forEach(node -> managers.add(node.id()));
        peers.quorum().get().ifPresent(quorum -> quorum.voters().forEach(voter -> managers.add(voter.node())));
        managers.remove(self);
        return managers;
    }

    private static String name(ClusterState snapshot, NodeId node) {
        return snapshot.nodes()
                .get(node)
                .map(found -> found.description().hostname())
                .orElse("");
    }

    /**
     * Queries a manager first at depth 0, where it responds without querying other managers, for an accurate clock
     * reading, and then for its own view of the other managers.
     */
    private OtherManagerMessage query(NodeId node, String name, int depth) {
        var other = OtherManagerMessage.newBuilder().setNodeId(node.value()).setHostname(name);
        var channel = peers.channels().channelTo(node);
        if (channel.isEmpty()) {
            return other.setProblem("its address is unknown").build();
        }
        var control = ControlGrpc.newBlockingStub(channel.get());
        try {
            // The first call may have to connect, so it is not used for the clock reading.
            call(control, 0);
            other.setRequestedAt(Nanos.of(clock.instant()));
            var shallowReply = call(control, 0);
            other.setRespondedAt(Nanos.of(clock.instant()));
            var fullReply = depth > 0 ? call(control, depth) : shallowReply;
            return other.setReply(fullReply.toBuilder().setNow(shallowReply.getNow()))
                    .build();
        } catch (StatusRuntimeException failure) {
            return other.setProblem(problem(failure.getStatus()))
                    .setDenied(failure.getStatus().getCode() == Status.Code.PERMISSION_DENIED)
                    .build();
        }
    }

    private static DiagnoseReply call(ControlGrpc.ControlBlockingStub control, int depth) {
        return control.withDeadlineAfter(timeout(depth).toMillis(), TimeUnit.MILLISECONDS)
                .diagnose(DiagnoseRequest.newBuilder().setDepth(depth).build());
    }

    /**
     * Returns the timeout for a query of this depth. It must cover the three calls that the queried manager makes at
     * the next lower depth.
     */
    private static Duration timeout(int depth) {
        return depth == 0
                ? ClientLimits.DIAGNOSIS_TIMEOUT
                : timeout(depth - 1).multipliedBy(3).plus(ClientLimits.DIAGNOSIS_TIMEOUT);
    }

    private static String problem(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "no response within " + ClientLimits.DIAGNOSIS_TIMEOUT.toSeconds() + " s";
        }
        var cause = status.getCause();
        return cause == null || cause.getMessage() == null
                ? String.valueOf(status.getDescription())
                : ConnectionErrors.describe(cause);
    }
}
