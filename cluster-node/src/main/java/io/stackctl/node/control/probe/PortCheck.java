package io.stackctl.node.control.probe;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.RequestError;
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
            "nothing was changed: stop that program, publish a different port, or exclude the node with a "
                    + "placement constraint";

    private final Supplier<ClusterState> state;
    private final HostSurvey survey;

    public PortCheck(Supplier<ClusterState> state, HostSurvey survey) {
        this.state = state;
        this.survey = survey;
    }

    /** The check of bind sources, which queries the same nodes. */
    public BindCheck binds() {
        return new BindCheck(survey);
    }

    private record Taken(NewPort port, Node node, String holder) {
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
        var taken = query(state.get().nodes().values().toList(), ports);
        if (taken.isEmpty()) {
            return List.of();
        }
        // Check again. A node tests a port by binding it briefly, which another daemon on the same host may have seen.
        // Also, an earlier attempt of this request may have been applied in the meantime.
        var again = query(
                taken.stream().map(Taken::node).distinct().toList(),
                taken.stream().map(Taken::port).distinct().toList());
        var stillNew = newPorts(request, services);
        return describeConflicts(
                again.stream().filter(one -> stillNew.contains(one.port)).toList());
    }

    private List<NewPort> newPorts(RequestId request, List<ServiceSpec> services) {
        var now = state.get();
        return now.requests().contains(request) ? List.of() : NewPort.of(services, now);
    }

    private static List<String> describeConflicts(List<Taken> taken) throws StatusException {
        var conflicts = taken.stream()
                .filter(one -> one.port.mayRunOn(one.node))
                .map(Taken::text)
                .toList();
        if (!conflicts.isEmpty()) {
            throw Replies.refused(
                    RequestError.of(RequestError.Kind.CONFLICT, String.join("\n", first(conflicts)) + "\n" + REMEDY));
        }
        return first(taken.stream()
                .map(one -> one.text() + "; on that node, the program keeps the port")
                .toList());
    }

    private static List<String> first(List<String> lines) {
        int more = lines.size() - SurveyLimits.LINES;
        return more <= 0
                ? lines
                : Stream.concat(
                                lines.stream().limit(SurveyLimits.LINES),
                                Stream.of("and " + more + " more ports in use"))
                        .toList();
    }

    private List<Taken> query(List<Node> nodes, List<NewPort> ports) throws InterruptedException {
        var queries = new TreeMap<NodeId, HostQuery>();
        for (var node : nodes) {
            var there = wantedOn(node, ports).stream()
                    .map(one -> PortCodec.toMessage(one.port()))
                    .toList();
            if (!there.isEmpty()) {
                queries.put(node.id(), HostQuery.newBuilder().addAllPorts(there).build());
            }
        }
        var reports = survey.query(queries, SurveyLimits.NEW_PORTS);
        var taken = new ArrayList<Taken>();
        for (var node : nodes) {
            var report = reports.get(node.id());
            if (report != null && report.getTakenCount() > 0) {
                var there = wantedOn(node, ports);
                report.getTakenList().stream()
                        .filter(one -> one.getIndex() >= 0 && one.getIndex() < there.size())
                        .forEach(one -> taken.add(new Taken(there.get(one.getIndex()), node, one.getHolder())));
            }
        }
        return taken;
    }

    /** Lists the ports that would block the change first, because a node reports only a limited number. */
    private static List<NewPort> wantedOn(Node node, List<NewPort> ports) {
        return Stream.concat(
                        ports.stream().filter(one -> one.mayRunOn(node)),
                        ports.stream()
                                .filter(one ->
                                        one.port().mode() == PortSpec.PublishMode.INGRESS && !one.mayRunOn(node)))
                .limit(SurveyLimits.PORTS)
                .toList();
    }
}
