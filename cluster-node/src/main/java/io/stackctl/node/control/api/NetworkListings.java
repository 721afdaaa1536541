package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ListNetworksReply;
import io.stackctl.wire.proto.NetworkNodeMessage;
import io.stackctl.wire.proto.NetworkServiceMessage;
import io.stackctl.wire.proto.NetworkSummaryMessage;
import io.stackctl.wire.proto.NetworkTaskMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds listings of the cluster's networks and their members. */
final class NetworkListings {
    private final ClusterState state;
    private final boolean includeMembers;
    private final Map<String, List<Service>> users;

    /**
     * Creates the listings for a state.
     *
     * @param includeMembers whether to include each network's services, tasks and nodes
     */
    NetworkListings(ClusterState state, boolean includeMembers) {
        this.state = state;
        this.includeMembers = includeMembers;
        this.users = users(state);
    }

    /** Returns the services attached to each network, keyed by network name and sorted by service name. */
    private static Map<String, List<Service>> users(ClusterState state) {
        var users = new TreeMap<String, List<Service>>();
        state.services()
                .values()
                .filter(service -> !service.removing())
                .sorted(Comparator.comparing(Service::name))
                .forEach(service -> state.spec(service).networks().stream()
                        .map(NetworkAttachment::network)
                        .distinct()
                        .forEach(name -> users.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(service)));
        return users;
    }

    /** Lists the named networks, or all networks if none is named. */
    ListNetworksReply list(List<String> namesOrIds) {
        var reply = ListNetworksReply.newBuilder();
        if (namesOrIds.isEmpty()) {
            state.networks()
                    .values()
                    .filter(network -> !network.removing())
                    .sorted(Comparator.comparing(Network::name))
                    .forEach(network -> reply.addNetworks(summary(network)));
        }
        for (var nameOrId : namesOrIds) {
            Lookup.network(state, nameOrId)
                    .ifPresentOrElse(network -> reply.addNetworks(summary(network)), () -> reply.addNotFound(nameOrId));
        }
        return reply.build();
    }

    private NetworkSummaryMessage summary(Network network) {
        var services = users.getOrDefault(network.name(), List.of());
        var message = NetworkSummaryMessage.newBuilder()
                .setId(network.id().value())
                .setName(network.name())
                .setDriver(network.spec().driver())
                .addAllOptions(Pairs.toMessages(network.spec().driverOptions()))
                .addAllLabels(Pairs.toMessages(network.spec().labels()))
                .setInternal(network.spec().internal())
                .setAttachable(network.spec().attachable())
                .setCreatedAt(Nanos.of(network.createdAt()))
                .setUsed(!services.isEmpty());
        network.stack().flatMap(id -> state.stacks().get(id)).map(Stack::name).ifPresent(message::setStackName);
        network.subnet().ifPresent(subnet -> addAddresses(network, subnet, message));
        network.ipv6().map(Ipv6Subnet::toString).ifPresent(message::setIpv6Subnet);
        services.stream()
                .filter(service -> lacksAddress(network, service))
                .map(Service::name)
                .forEach(message::addWithoutAddress);
        if (includeMembers) {
            services.forEach(service -> message.addServices(service(network, service)));
            message.getServicesList().stream()
                    .flatMap(service -> service.getTasksList().stream())
                    .map(NetworkTaskMessage::getNodeId)
                    .filter(node -> !node.isEmpty())
                    .distinct()
                    .sorted()
                    .flatMap(node -> state.nodes().get(new NodeId(node)).stream())
                    .forEach(node -> message.addNodes(node(network, node)));
        }
        return message.build();
    }

    /**
     * Returns whether the network has run out of addresses for this service. An overlay network otherwise assigns each
     * service a virtual IP immediately.
     */
    private boolean lacksAddress(Network network, Service service) {
        return network.vxlan().isPresent()
                && state.spec(service).endpointMode() == EndpointMode.VIP
                && !service.addresses().containsKey(network.id());
    }

    private static void addAddresses(Network network, Subnet subnet, NetworkSummaryMessage.Builder message) {
        var pool = network.spec().pools().stream().findFirst();
        message.setSubnet(subnet.toString())
                .setGateway(pool.flatMap(NetworkSpec.Pool::gateway)
                        .orElseGet(subnet::first)
                        .toString());
        pool.flatMap(NetworkSpec.Pool::range).ifPresent(range -> message.setRange(range.toString()));
    }

    private NetworkServiceMessage service(Network network, Service service) {
        var message =
                NetworkServiceMessage.newBuilder().setId(service.id().value()).setName(service.name());
        Optional.ofNullable(service.addresses().get(network.id()))
                .map(Ipv4Address::toString)
                .ifPresent(message::setAddress);
        for (var task : state.tasks().of(service.id()).values().toList()) {
            task.addresses().stream()
                    .filter(assigned -> assigned.network().equals(network.id()) && task.alive())
                    .forEach(assigned -> message.addTasks(
                            task(service, task, assigned.address().toString())));
        }
        return message.build();
    }

    private static NetworkTaskMessage task(Service service, Task task, String address) {
        var slot = task.slot().suffix();
        var message = NetworkTaskMessage.newBuilder()
                .setId(task.id().value())
                .setName(service.name() + "." + slot + "." + task.id())
                .setAddress(address);
        task.node().map(NodeId::value).ifPresent(message::setNodeId);
        task.status().container().ifPresent(message::setContainerId);
        return message.build();
    }

    private static NetworkNodeMessage node(Network network, Node node) {
        var message = NetworkNodeMessage.newBuilder()
                .setId(node.id().value())
                .setHostname(node.description().hostname())
                .setAddress(node.status().address());
        var gateway = network.gateways().get(node.id());
        return gateway == null
                ? message.build()
                : message.setGateway(gateway.toString()).build();
    }
}
