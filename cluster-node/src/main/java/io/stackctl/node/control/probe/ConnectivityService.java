package io.stackctl.node.control.probe;

import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.wire.proto.NodeProbesGrpc;
import io.stackctl.wire.proto.ProbeHostsReply;
import io.stackctl.wire.proto.ProbeHostsRequest;
import io.stackctl.wire.proto.ProbeNodesReply;
import io.stackctl.wire.proto.ProbeNodesRequest;
import java.util.Optional;
import java.util.function.Supplier;

/** The gRPC service for checking connectivity between nodes, and the firewalls and ports of their hosts. */
public final class ConnectivityService extends NodeProbesGrpc.NodeProbesImplBase {
    private final Supplier<ClusterState> state;
    private final ConnectivityCheck connectivityCheck;
    private final HostSurvey hosts;

    public ConnectivityService(Supplier<ClusterState> state, ConnectivityCheck connectivityCheck, HostSurvey hosts) {
        this.state = state;
        this.connectivityCheck = connectivityCheck;
        this.hosts = hosts;
    }

    @Override
    public void probeNodes(ProbeNodesRequest request, StreamObserver<ProbeNodesReply> observer) {
        var onlyNode =
                request.getNode().isEmpty() ? Optional.<NodeId>empty() : Optional.of(new NodeId(request.getNode()));
        Replies.respond(observer, () -> connectivityCheck.run(state.get(), onlyNode));
    }

    @Override
    public void probeHosts(ProbeHostsRequest request, StreamObserver<ProbeHostsReply> observer) {
        Replies.respond(observer, () -> HostFindings.of(state.get(), hosts));
    }
}
