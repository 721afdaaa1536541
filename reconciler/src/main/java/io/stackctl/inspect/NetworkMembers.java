package io.stackctl.inspect;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.template.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Renders the nodes, services and tasks on a network in Engine API format. */
public final class NetworkMembers {
    private NetworkMembers() {}

    /** The nodes that have a gateway on the network. */
    public static Value peers(ClusterState state, Network network) {
        return new Value.Items(network.gateways().keySet().stream()
                .flatMap(id -> state.nodes().get(id).stream())
                .<Value>map(
                        node -> peer(node.description().hostname(), host(node)).value())
                .toList());
    }

    /** The attached services by name, each with its tasks that have not ended. */
    public static Value services(ClusterState state, Network network) {
        var services = new LinkedHashMap<String, Value>();
        state.services()
                .values()
                .filter(service -> attached(state, service, network))
                .sorted(Comparator.comparing(Service::name))
                .forEach(service -> services.put(
                        service.name(),
                        service(
                                Optional.ofNullable(service.addresses().get(network.id()))
                                        .map(Ipv4Address::toString)
                                        .orElse(""),
                                tasks(state, service, network))));
        return new Value.Dictionary(services);
    }

    /** Whether the service's current spec attaches it to the network. */
    public static boolean attached(ClusterState state, Service service, Network network) {
        return !service.removing()
                && state.spec(service).networks().stream()
                        .anyMatch(attachment -> attachment.network().equals(network.name()));
    }

    private static List<Value> tasks(ClusterState state, Service service, Network network) {
        return state.tasks()
                .of(service.id())
                .values()
                .filter(Task::alive)
                .flatMap(task -> task.addresses().stream()
                        .filter(address -> address.network().equals(network.id()))
                        .map(address -> task(
                                service.name() + "." + task.slot().suffix() + "."
                                        + task.id().value(),
                                task.id().value(),
                                address.address().toString(),
                                task.node()
                                        .flatMap(state.nodes()::get)
                                        .map(NetworkMembers::host)
                                        .orElse(""))))
                .toList();
    }

    private static String host(Node node) {
        return NodeDetails.host(node.status().address());
    }

    public static Fields peer(String hostname, String address) {
        return new Fields().put("Name", Value.of(hostname)).put("IP", Value.of(address));
    }

    public static Value service(String virtualIp, List<Value> tasks) {
        return new Fields()
                .put("VIP", Value.of(virtualIp))
                .put("Ports", Value.of(List.of()))
                .put("LocalLBIndex", Value.of(0))
                .put("Tasks", new Value.Items(tasks))
                .value();
    }

    /** {@code host} is the address of the task's node. */
    public static Value task(String name, String id, String address, String host) {
        return new Fields()
                .put("Name", Value.of(name))
                .put("EndpointID", Value.of(id))
                .put("EndpointIP", Value.of(address))
                .object("Info", new Fields().put("Host IP", Value.of(host)))
                .value();
    }
}
