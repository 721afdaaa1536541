package io.stackctl.cli.commands.migration;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * A snapshot of a Docker swarm, read once from one of its managers, in the Docker Engine API's format.
 *
 * @param cluster the swarm's ID
 * @param node the ID of the queried manager
 * @param hostnames the nodes' hostnames, by ID
 * @param networks the networks by ID; secrets and configs are keyed the same way
 */
record OldSwarm(
        DockerCli docker,
        String cluster,
        String node,
        SortedMap<String, String> hostnames,
        List<JsonNode> services,
        SortedMap<String, JsonNode> networks,
        SortedMap<String, JsonNode> secrets,
        SortedMap<String, JsonNode> configs) {

    static OldSwarm read(DockerCli docker) throws CommandException, InterruptedException {
        var swarm = docker.json("info", "--format", "{{json .Swarm}}");
        if (!swarm.path("ControlAvailable").asBoolean(false)) {
            throw CommandException.error(
                    "--from-swarm must point to a Docker swarm manager, but this engine is not a manager (swarm state: "
                            + swarm.path("LocalNodeState").asString("inactive") + ")");
        }
        var hostnames = new TreeMap<String, String>();
        for (var node : docker.inspectAll("node")) {
            hostnames.put(id(node), node.path("Description").path("Hostname").asString(""));
        }
        var services = docker.inspectAll("service");
        var networks = byId(docker.inspectAll("network", "--no-trunc", "--filter", "scope=swarm"));
        addPredefined(docker, services, networks);
        return new OldSwarm(
                docker,
                swarm.path("Cluster").path("ID").asString(""),
                swarm.path("NodeID").asString(""),
                hostnames,
                services,
                networks,
                byId(docker.inspectAll("secret")),
                byId(docker.inspectAll("config")));
    }

    /**
     * Adds the engines' predefined networks, which services reference by ID but which the list of swarm-scoped networks
     * omits.
     */
    private static void addPredefined(
            DockerCli docker, Collection<JsonNode> services, SortedMap<String, JsonNode> networks)
            throws CommandException, InterruptedException {
        for (var service : services) {
            for (var network : service.path("Spec").path("TaskTemplate").path("Networks")) {
                var target = network.path("Target").asString("");
                if (!networks.containsKey(target)) {
                    networks.put(
                            target, docker.json("network", "inspect", target).path(0));
                }
            }
        }
    }

    private static SortedMap<String, JsonNode> byId(Collection<JsonNode> objects) {
        var all = new TreeMap<String, JsonNode>();
        objects.forEach(object -> all.put(id(object), object));
        return all;
    }

    private static String id(JsonNode object) {
        return object.path("ID").asString(object.path("Id").asString(""));
    }

    static String name(JsonNode object) {
        return object.path("Spec").path("Name").asString(object.path("Name").asString(""));
    }

    static SortedMap<String, String> labels(JsonNode object) {
        var labels = new TreeMap<String, String>();
        object.path("Spec")
                .path("Labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asString("")));
        return labels;
    }

    /** Returns the stack that an object belongs to. */
    static Optional<String> stack(JsonNode object) {
        var labels = object.has("Spec") ? object.path("Spec").path("Labels") : object.path("Labels");
        return Optional.of(labels.path(Namespace.LABEL).asString("")).filter(name -> !name.isEmpty());
    }

    /** Returns the names of the stacks that have services. */
    List<String> stacks() {
        var names = new TreeSet<String>();
        services.forEach(service -> stack(service).ifPresent(names::add));
        return List.copyOf(names);
    }

    /** Returns a stack's services, or an empty list if there is no such stack. */
    List<JsonNode> servicesOf(String stack) {
        return services.stream()
                .filter(service -> stack(service).equals(Optional.of(stack)))
                .toList();
    }

    /** Returns the names of the standalone services. */
    List<String> standaloneServices() {
        return services.stream()
                .filter(service -> stack(service).isEmpty())
                .map(OldSwarm::name)
                .sorted()
                .toList();
    }

    /** Returns the hostnames of the nodes on which the service's tasks should currently be running. */
    Collection<String> taskHostnames(String service) throws CommandException, InterruptedException {
        return new TreeSet<>(new ArrayList<>(
                docker.lines("service", "ps", "--filter", "desired-state=running", "--format", "{{.Node}}", service)));
    }

    static Optional<JsonNode> findByName(Map<String, JsonNode> objects, String name) {
        return objects.values().stream()
                .filter(object -> name(object).equals(name))
                .findFirst();
    }

    /** Returns whether this is the ingress network, which the cluster creates itself. */
    static boolean isIngress(JsonNode network) {
        return name(network).equals(NetworkSpec.INGRESS);
    }
}
