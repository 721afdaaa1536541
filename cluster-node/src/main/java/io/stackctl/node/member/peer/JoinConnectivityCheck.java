package io.stackctl.node.member.peer;

import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.link.ManagerChannels;
import io.stackctl.node.member.identity.MemberLimits;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.ProbeNodesReply;
import io.stackctl.wire.proto.ProbeOwnPathsRequest;
import io.stackctl.wire.proto.ProbedNodeMessage;
import io.stackctl.wire.retry.Deadline;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks overlay network connectivity between a node that has just joined and the other nodes. NAT or a firewall can
 * block it even though the node reaches the managers.
 */
public final class JoinConnectivityCheck {
    private final NodeId self;
    private final ManagerChannels managers;
    private final Supplier<Optional<Boolean>> hasOtherNodes;

    /** {@code hasOtherNodes} supplies whether there are other nodes to reach; empty until the managers have sent that. */
    public JoinConnectivityCheck(NodeId self, ManagerChannels managers, Supplier<Optional<Boolean>> hasOtherNodes) {
        this.self = self;
        this.managers = managers;
        this.hasOtherNodes = hasOtherNodes;
    }

    /** Returns a warning for the operator; empty if connectivity works or cannot be checked now. */
    public Optional<String> warning() throws InterruptedException {
        if (!awaitOtherNodes()) {
            return Optional.empty();
        }
        var deadline = Deadline.after(MemberLimits.CONNECTIVITY_TIMEOUT);
        var warning = Optional.<String>empty();
        while (!deadline.hasExpired()) {
            var reply = requestProbe();
            if (reply.isPresent()) {
                warning = warningFor(reply.get());
                if (warning.isEmpty() && reply.get().getPathsCount() > 0) {
                    return Optional.empty();
                }
            }
            TimeUnit.NANOSECONDS.sleep(MemberLimits.CONNECTIVITY_CHECK_INTERVAL.toNanos());
        }
        return warning;
    }

    /** Returns whether there are other nodes to reach, or false if the managers do not send that in time. */
    private boolean awaitOtherNodes() throws InterruptedException {
        var deadline = Deadline.after(MemberLimits.FIRST_STATE_TIMEOUT);
        var othersExist = hasOtherNodes.get();
        while (othersExist.isEmpty() && !deadline.hasExpired()) {
            TimeUnit.NANOSECONDS.sleep(MemberLimits.CONNECTIVITY_CHECK_INTERVAL.toNanos());
            othersExist = hasOtherNodes.get();
        }
        return othersExist.orElse(false);
    }

    private Optional<ProbeNodesReply> requestProbe() {
        try {
            return Optional.of(AgentsGrpc.newBlockingStub(managers.current())
                    .withDeadlineAfter(MemberLimits.CONNECTIVITY_CHECK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .probeOwnWays(ProbeOwnPathsRequest.newBuilder()
                            .setNodeId(self.value())
                            .build()));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    /** Returns a warning about the network paths that lose container packets. {@code doctor} gives details. */
    private Optional<String> warningFor(ProbeNodesReply reply) {
        var unreachable = new TreeSet<String>();
        for (var path : reply.getPathsList()) {
            if (path.getTunnel()
                    && (!path.getDatagrams()
                            || path.getPasses() < path.getMtu()
                            || !path.getStreamProblem().isEmpty())) {
                unreachable.add(path.getFrom().equals(self.value()) ? path.getTo() : path.getFrom());
            }
        }
        var names = reply.getNodesList().stream()
                .filter(node -> unreachable.contains(node.getNodeId()))
                .map(ProbedNodeMessage::getHostname)
                .sorted()
                .collect(Collectors.joining(", "));
        return unreachable.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "overlay network traffic does not pass between this node and " + names
                                + ". Open UDP port " + reply.getPort()
                                + " in both directions between all nodes. Behind NAT, forward that port, and set "
                                + "--advertise-addr to the public address; --data-path-addr selects another interface. For details, run stackctl doctor on a manager");
    }
}
