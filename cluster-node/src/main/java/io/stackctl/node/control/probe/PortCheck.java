package io.stackctl.node.control.probe;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.PortCodec;
import io.stackctl.wire.proto.HostQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/*
 * A node that does not respond counts as having the port free, and a port can be taken right after the check. In both
 * cases the node rejects the tasks later, as it would without this check.
 */
/**
 * Checks, before a change is applied, whether other programs on the nodes are using the ports that the change newly
 * publishes.
 */
public final class PortCheck {
    private static final String REMEDY =
            "nothing was changed: if that program listens on one address only, publish the port on another address of the "
                    + "node, as in ADDRESS:PORT:TARGET. Otherwise, publish a different port, exclude the node with a "
                    + "placement constraint, or stop that program";

    private final Supplier<ClusterState> state;
    private final HostSurvey survey;

    public PortCheck(Supplier<ClusterState> state, HostSurvey survey) {
        this.state = state;
        this.survey = survey;
    }

    /** The check of bind sources, which queries the same nodes. */
    public BindCheck bindCheck() {
        return new BindCheck(survey);
    }

    public ComposeDataCheck composeDataCheck() {
        return new ComposeDataCheck(survey);
    }

    /** Returns a warning for each published port that host firewalls block. An automatic port is checked once it is assigned. */
    public List<String> firewallWarnings(List<ServiceSpec> services) throws InterruptedException {
        var current = state.get();
        var check = new FirewallCheck(current);
        for (var service : services) {
            check.add(
                    service.name(),
                    service.ports().stream()
                            .map(port -> assigned(current, service, port))
                            .toList());
        }
        return check.warnings(survey);
    }

    private static PortSpec assigned(ClusterState state, ServiceSpec service, PortSpec port) {
        if (port.published().isPresent()) {
            return port;
        }
        return Lookup.serviceByName(state, service.name()).stream()
                .flatMap(live -> live.ports().stream())
                .filter(live -> live.target() == port.target()
                        && live.protocol() == port.protocol()
                        && !service.ports().contains(live))
                .findFirst()
                .orElse(port);
    }

    private record PortInUse(NewPort port, Node node, String holder) {
        String text() {
            return "service %s: on node %s %s"
                    .formatted(port.service().name(), node.description().hostname(), holder);
        }
    }

    /**
     * Returns warnings for ports that are in use on nodes where the service's tasks cannot run.
     *
     * @throws StatusException if a port is in use on a node where a task can run
     */
    public List<String> check(RequestId request, List<ServiceSpec> services)
            throws StatusException, InterruptedException {
        var ports = newPorts(request, services);
        if (ports.isEmpty()) {
            return List.of();
        }
        var inUse = query(state.get().nodes().values().toList(), ports);
        if (inUse.isEmpty()) {
            return List.of();
        }
        // Check again. A node tests a port by binding it briefly, so another daemon on the same host may have reported
        // it as in use. Also, an earlier attempt of this request may have been applied in the meantime.
        var confirmed = query(
                inUse.stream().map(PortInUse::node).distinct().toList(),
                inUse.stream().map(PortInUse::port).distinct().toList());
        var stillNew = newPorts(request, services);
        return describeConflicts(confirmed.stream()
                .filter(entry -> stillNew.contains(entry.port))
                .toList());
    }

    private List<NewPort> newPorts(RequestId request, List<ServiceSpec> services) {
        var current = state.get();
        return current.requests().contains(request) ? List.of() : NewPort.of(services, current);
    }

    private static List<String> describeConflicts(List<PortInUse> inUse) throws StatusException {
        var conflicts = inUse.stream()
                .filter(entry -> entry.port.mayRunOn(entry.node))
                .map(PortInUse::text)
                .toList();
        if (!conflicts.isEmpty()) {
            throw Replies.refused(RequestError.of(
                    RequestError.Kind.CONFLICT, String.join("\n", truncate(conflicts)) + "\n" + REMEDY));
        }
        return truncate(inUse.stream()
                .map(entry -> entry.text() + "; the port is not published on that node")
                .toList());
    }

    private static List<String> truncate(List<String> lines) {
        int more = lines.size() - SurveyLimits.MAX_LINES;
        return more <= 0
                ? lines
                : Stream.concat(
                                lines.stream().limit(SurveyLimits.MAX_LINES),
                                Stream.of("and " + more + " more ports in use"))
                        .toList();
    }

    private List<PortInUse> query(List<Node> nodes, List<NewPort> ports) throws InterruptedException {
        var queries = new TreeMap<NodeId, HostQuery>();
        for (var node : nodes) {
            var nodePorts = portsToCheck(node, ports).stream()
                    .map(entry -> PortCodec.toMessage(entry.port()))
                    .toList();
            if (!nodePorts.isEmpty()) {
                queries.put(
                        node.id(), HostQuery.newBuilder().addAllPorts(nodePorts).build());
            }
        }
        var reports = survey.query(queries, SurveyLimits.PORT_CHECK_TIMEOUT);
        var inUse = new ArrayList<PortInUse>();
        for (var node : nodes) {
            var report = reports.get(node.id());
            if (report != null && report.getTakenCount() > 0) {
                var nodePorts = portsToCheck(node, ports);
                report.getTakenList().stream()
                        .filter(entry -> entry.getIndex() >= 0 && entry.getIndex() < nodePorts.size())
                        .forEach(entry ->
                                inUse.add(new PortInUse(nodePorts.get(entry.getIndex()), node, entry.getHolder())));
            }
        }
        return inUse;
    }

    /**
     * Returns the ports to check on a node. Ports where a conflict would reject the change come first, because a node
     * reports only a limited number of conflicts.
     */
    private static List<NewPort> portsToCheck(Node node, List<NewPort> ports) {
        return Stream.concat(
                        ports.stream().filter(entry -> entry.mayRunOn(node)),
                        ports.stream()
                                .filter(entry ->
                                        entry.port().mode() == PortSpec.PublishMode.INGRESS && !entry.mayRunOn(node)))
                .limit(SurveyLimits.MAX_PORTS)
                .toList();
    }
}
