package io.stackctl.cli.client;

import io.grpc.Channel;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.NetworkSpecCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.CreateNetworkRequest;
import io.stackctl.wire.proto.ListNetworksRequest;
import io.stackctl.wire.proto.NetworkServiceMessage;
import io.stackctl.wire.proto.NetworkSummaryMessage;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemovedContentMessage;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Creates, lists and removes networks. Calls behave as in {@link ClusterClient}. */
public final class NetworkClient {
    private final Channel channel;

    NetworkClient(Channel channel) {
        this.channel = channel;
    }

    /** The result of a lookup. {@code notFound} lists the names and IDs that match no network. */
    public record LookupResult(List<NetworkState> networks, List<String> notFound) {}

    /** The ID of a created network, and any warnings for the user. */
    public record CreateResult(String id, List<String> warnings) {}

    public CreateResult create(NetworkSpec spec, List<String> accepted) throws ClusterException, InterruptedException {
        var request = CreateNetworkRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setSpec(NetworkSpecCodec.toMessage(spec))
                .addAllAccept(accepted)
                .build();
        return Calls.withRetries(() -> {
            var reply = control().createNetwork(request);
            return new CreateResult(reply.getId(), List.copyOf(reply.getWarningsList()));
        });
    }

    /** Lists all networks, without their services and nodes. */
    public List<NetworkState> list() throws ClusterException, InterruptedException {
        return lookUp(ListNetworksRequest.getDefaultInstance()).networks();
    }

    /** Returns the named networks, with their services and nodes. */
    public LookupResult inspect(List<String> namesOrIds) throws ClusterException, InterruptedException {
        return lookUp(ListNetworksRequest.newBuilder()
                .addAllNamesOrIds(namesOrIds)
                .setMembers(true)
                .build());
    }

    private LookupResult lookUp(ListNetworksRequest request) throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> {
            var reply = control().listNetworks(request);
            return new LookupResult(
                    reply.getNetworksList().stream().map(NetworkClient::network).toList(),
                    List.copyOf(reply.getNotFoundList()));
        });
    }

    /** Returns one result per name. */
    public List<RemovedContentMessage> remove(List<String> namesOrIds) throws ClusterException, InterruptedException {
        var request = RemoveContentsRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .addAllNamesOrIds(namesOrIds)
                .build();
        return Calls.withRetries(() -> control().removeNetworks(request)).getResultsList();
    }

    private ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static NetworkState network(NetworkSummaryMessage message) {
        return new NetworkState(
                message.getId(),
                message.getName(),
                message.hasStackName() ? Optional.of(message.getStackName()) : Optional.empty(),
                message.getDriver(),
                Pairs.fromMessages(message.getOptionsList()),
                Pairs.fromMessages(message.getLabelsList()),
                message.getInternal(),
                message.getAttachable(),
                message.getSubnet(),
                message.getGateway(),
                message.getRange(),
                Nanos.instant(message.getCreatedAt()),
                message.getUsed(),
                message.getServicesList().stream().map(NetworkClient::member).toList(),
                message.getNodesList().stream()
                        .map(node -> new NetworkState.AttachedNode(
                                node.getId(), node.getHostname(), node.getAddress(), node.getGateway()))
                        .toList(),
                List.copyOf(message.getWithoutAddressList()),
                Ipv6Subnet.parse(message.getIpv6Subnet()));
    }

    private static NetworkState.Member member(NetworkServiceMessage message) {
        return new NetworkState.Member(
                message.getId(),
                message.getName(),
                message.getAddress(),
                message.getTasksList().stream()
                        .map(task -> new NetworkState.Endpoint(
                                task.getId(),
                                task.getName(),
                                task.getAddress(),
                                task.getNodeId(),
                                task.getContainerId()))
                        .toList());
    }
}
