package io.stackctl.cli.listing;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.client.state.NetworkState.AttachedNode;
import io.stackctl.cli.client.state.NetworkState.Endpoint;
import io.stackctl.cli.client.state.NetworkState.Member;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.NetworkMembers;
import io.stackctl.template.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * One network in the Docker Engine API's format. Docker lists only the containers on the queried node; this lists the
 * containers of the whole cluster.
 */
public final class NetworkDetails {
    private final NetworkState network;

    private NetworkDetails(NetworkState network) {
        this.network = network;
    }

    /** If {@code verbose} is set, includes the services and their tasks, like Docker's {@code --verbose}. */
    public static Value.Struct of(NetworkState network, boolean verbose) {
        return new NetworkDetails(network).value(verbose);
    }

    private Value.Struct value(boolean verbose) {
        var fields = network.toInspectedNetwork()
                .alone()
                .put("Containers", containers())
                .put("Peers", items(network.nodes().stream().map(this::peer).toList()));
        return Shapes.NETWORK.of((verbose ? fields.put("Services", services()) : fields).value());
    }

    private static Value items(List<Value.Struct> structs) {
        return new Value.Items(List.copyOf(structs));
    }

    /** Keyed by container ID, or by task ID until the task has a container. */
    private Value containers() {
        var containers = new LinkedHashMap<String, Value>();
        for (var service : network.services()) {
            for (var task : service.tasks()) {
                containers.put(
                        task.container().isEmpty() ? task.id() : task.container(),
                        new Fields()
                                .put("Name", Value.of(task.name()))
                                .put("EndpointID", Value.of(task.id()))
                                .put("MacAddress", Value.of(""))
                                .put("IPv4Address", Value.of(withPrefix(task.address())))
                                .put("IPv6Address", Value.of(ipv6WithPrefix(task.address())))
                                .value());
            }
        }
        return new Value.Dictionary(containers);
    }

    private String withPrefix(String address) {
        int slash = network.subnet().indexOf('/');
        return slash < 0 || address.isEmpty()
                ? address
                : address + network.subnet().substring(slash);
    }

    private String ipv6WithPrefix(String address) {
        return network.ipv6()
                .map(subnet -> network.ipv6(address) + "/" + subnet.prefix())
                .orElse("");
    }

    private Value.Struct peer(AttachedNode node) {
        return NetworkMembers.peer(node.hostname(), host(node.address()))
                .put("Gateway", Value.of(node.gateway()))
                .value();
    }

    /** Returns the host of HOST:PORT, without the brackets of an IPv6 address. */
    private static String host(String address) {
        int colon = address.lastIndexOf(':');
        String host = colon < 0 ? address : address.substring(0, colon);
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    private Value services() {
        var services = new LinkedHashMap<String, Value>();
        for (var service : network.services()) {
            services.put(
                    service.name(),
                    NetworkMembers.service(
                            service.address(),
                            service.tasks().stream().map(this::task).toList()));
        }
        return new Value.Dictionary(services);
    }

    private Value task(Endpoint task) {
        return NetworkMembers.task(
                task.name(),
                task.id(),
                task.address(),
                node(task).map(node -> host(node.address())).orElse(""));
    }

    private Optional<AttachedNode> node(Endpoint task) {
        return network.nodes().stream()
                .filter(node -> node.id().equals(task.node()))
                .findFirst();
    }

    /** Formats the network in human-readable form, with its nodes, services and tasks. */
    public static String pretty(NetworkState network) {
        return new NetworkDetails(network).text();
    }

    private String text() {
        var text = new StringBuilder();
        line(text, "ID:", network.id());
        line(text, "Name:", network.name());
        network.stackName().ifPresent(stack -> line(text, "Stack:", stack));
        line(text, "Driver:", network.driver());
        line(text, "Subnet:", network.subnet().isEmpty() ? "not allocated yet" : network.subnet());
        network.ipv6().ifPresent(subnet -> line(text, "IPv6 subnet:", subnet.toString()));
        if (!network.range().isEmpty()) {
            line(text, "Range:", network.range());
        }
        line(text, "Internal:", Boolean.toString(network.internal()));
        line(text, "Attachable:", Boolean.toString(network.attachable()));
        network.labels().forEach((key, value) -> line(text, "Label:", value.isEmpty() ? key : key + "=" + value));
        network.options().forEach((key, value) -> line(text, "Option:", value.isEmpty() ? key : key + "=" + value));
        network.nodes().forEach(node -> line(text, "Node:", node.hostname() + "  gateway " + node.gateway()));
        network.services().forEach(service -> service(text, service));
        return text.toString();
    }

    private void service(StringBuilder text, Member service) {
        var noAddressNote = network.servicesWithoutVirtualIp().contains(service.name())
                ? "  (no free address for a virtual IP: its name resolves to its tasks)"
                : "";
        var address = service.address().isEmpty() ? noAddressNote : "  " + withIpv6(service.address());
        line(text, "Service:", service.name() + address);
        for (var task : service.tasks()) {
            text.append(" - ").append(task.name()).append("  ").append(withIpv6(task.address()));
            node(task).ifPresent(node -> text.append(" on ").append(node.hostname()));
            text.append('\n');
        }
    }

    private String withIpv6(String address) {
        return network.ipv6().isEmpty() ? address : address + ", " + network.ipv6(address);
    }

    private static void line(StringBuilder text, String name, String value) {
        text.append(name)
                .append("\t".repeat(name.length() < 8 ? 2 : 1))
                .append(Cells.oneLine(value))
                .append('\n');
    }
}
