package io.stackctl.node.control.probe;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.DockerSocket;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.HostQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks, before a deploy is applied, whether the nodes have the sources of its bind mounts. A node that does not
 * respond, or that is too old to check paths, counts as having them.
 */
public final class BindCheck {
    private static final String REMEDY = "nothing was changed: create the path on a node, deploy with --project to "
            + "send files of the project, or use --allow-pending";

    private final HostSurvey survey;

    public BindCheck(HostSurvey survey) {
        this.survey = survey;
    }

    /**
     * The result of a check.
     *
     * @param missingOnAllNodes a line for each service that can start on no node
     * @param missingOnSomeNodes a line for each service that can start on only some of its nodes
     */
    public record Findings(List<String> missingOnAllNodes, List<String> missingOnSomeNodes) {
        public static final Findings NONE = new Findings(List.of(), List.of());

        public Optional<RequestError> refusal() {
            return missingOnAllNodes.isEmpty()
                    ? Optional.empty()
                    : Optional.of(RequestError.of(
                            RequestError.Kind.CANNOT_BE_PLACED, String.join("\n", missingOnAllNodes) + "\n" + REMEDY));
        }
    }

    private record RequiredBinds(String service, List<String> sources, List<Node> nodes) {}

    public Findings check(List<ServiceSpec> services, ClusterState state) throws InterruptedException {
        var required = services.stream()
                .flatMap(service -> requiredBinds(service, state).stream())
                .toList();
        if (required.isEmpty()) {
            return Findings.NONE;
        }
        var missing = queryMissing(required);
        var impossible = new ArrayList<String>();
        var partial = new ArrayList<String>();
        for (var binds : required) {
            var nodesMissingSources = binds.nodes.stream()
                    .filter(node ->
                            binds.sources.stream().anyMatch(missing.getOrDefault(node.id(), Set.of())::contains))
                    .toList();
            if (nodesMissingSources.size() == binds.nodes.size()) {
                impossible.add(describe(binds, nodesMissingSources, missing));
            } else if (!nodesMissingSources.isEmpty()) {
                partial.add(describe(binds, nodesMissingSources, missing)
                        + "; tasks fail there unless a placement constraint excludes them");
            }
        }
        return new Findings(
                impossible.stream().limit(SurveyLimits.MAX_LINES).toList(),
                partial.stream().limit(SurveyLimits.MAX_LINES).toList());
    }

    /**
     * Returns empty if no check is needed. A service with no eligible node is skipped, because the planner refuses it.
     */
    private static Optional<RequiredBinds> requiredBinds(ServiceSpec service, ClusterState state) {
        var sources = sources(service);
        if (sources.isEmpty()
                || service.mode().equals(new Mode.Replicated(0))
                || hasRunningTaskWithSources(service, sources, state)) {
            return Optional.empty();
        }
        var nodes = state.nodes()
                .values()
                .filter(Node::takesNewTasks)
                .filter(Constraints.allowed(service.placement()))
                .toList();
        return nodes.isEmpty() ? Optional.empty() : Optional.of(new RequiredBinds(service.name(), sources, nodes));
    }

    /**
     * Returns the bind sources to check. Omits sources that the node creates, expands for each task, or replaces with
     * its own socket.
     */
    private static List<String> sources(ServiceSpec service) {
        var sources = new ArrayList<String>();
        for (var mount : service.container().mounts()) {
            if (mount instanceof MountSpec.Bind bind
                    && !bind.createSource()
                    && !bind.source().contains("{{")
                    && !DockerSocket.isEnginePath(bind.source())) {
                sources.add(bind.source());
            }
        }
        return sources;
    }

    /**
     * Whether a task of the service already runs with these bind sources and the same constraints. If so, the deploy
     * need not wait for a query to the nodes.
     */
    private static boolean hasRunningTaskWithSources(ServiceSpec service, List<String> sources, ClusterState state) {
        return Lookup.serviceByName(state, service.name()).stream()
                .flatMap(live -> state.tasks().of(live.id()).values())
                .filter(task -> task.alive() && task.phase() == Phase.RUNNING)
                .map(task -> state.spec(task.spec()))
                .anyMatch(running -> running.placement()
                                .constraints()
                                .equals(service.placement().constraints())
                        && sources(running).containsAll(sources));
    }

    private Map<NodeId, Set<String>> queryMissing(List<RequiredBinds> required) throws InterruptedException {
        var paths = new TreeMap<NodeId, SortedSet<String>>();
        for (var binds : required) {
            binds.nodes.forEach(node ->
                    paths.computeIfAbsent(node.id(), _ -> new TreeSet<>()).addAll(binds.sources));
        }
        var queries = new TreeMap<NodeId, HostQuery>();
        paths.forEach((node, sources) -> queries.put(
                node,
                HostQuery.newBuilder()
                        .addAllPaths(sources.stream()
                                .filter(source -> source.length() <= SurveyLimits.MAX_PATH_LENGTH)
                                .limit(SurveyLimits.MAX_BIND_PATHS)
                                .toList())
                        .build()));
        var missing = new TreeMap<NodeId, Set<String>>();
        survey.query(queries, SurveyLimits.BIND_CHECK_TIMEOUT)
                .forEach((node, report) -> missing.put(node, Set.copyOf(report.getMissingPathsList())));
        return missing;
    }

    private static String describe(
            RequiredBinds required, List<Node> nodesMissingSources, Map<NodeId, Set<String>> missing) {
        var parts = new ArrayList<String>();
        for (var source : new TreeSet<>(required.sources)) {
            var nodes = nodesMissingSources.stream()
                    .filter(node -> missing.getOrDefault(node.id(), Set.of()).contains(source))
                    .map(node -> node.description().hostname())
                    .sorted()
                    .toList();
            if (!nodes.isEmpty() && parts.size() < SurveyLimits.MAX_NAMES) {
                int more = nodes.size() - SurveyLimits.MAX_NAMES;
                parts.add("bind source " + source + " does not exist on "
                        + nodes.stream().limit(SurveyLimits.MAX_NAMES).collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + more + " more nodes" : ""));
            }
        }
        return "service " + required.service + ": " + String.join("; ", parts);
    }
}
