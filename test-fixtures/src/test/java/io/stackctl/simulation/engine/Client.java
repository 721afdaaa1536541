package io.stackctl.simulation.engine;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NetworkIndex;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Frontend;
import io.stackctl.view.TaskAssignment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows a route from one node to every container that a request could reach. It reads only what the nodes have
 * applied and what the programs do, and never the leader's opinion of a task. It does not retry, wait or cache.
 */
public record Client(World world, Agent origin, Route route) {
    /** What happens to the requests that are sent at one instant. */
    public enum Result {
        ALL_SUCCEED,
        SOME_FAIL,
        ALL_FAIL
    }

    public static List<Client> onEveryNode(World world, Route route) {
        return world.agents.values().stream()
                .map(agent -> new Client(world, agent, route))
                .toList();
    }

    public boolean succeeds() {
        return send() == Result.ALL_SUCCEED;
    }

    public Result send() {
        List<Boolean> accepted = switch (route) {
            case Route.PublishedPort port ->
                Stream.concat(throughMesh(port), throughHostPort(port)).toList();
            case Route.ServiceName name -> throughName(name).toList();
        };
        if (!accepted.contains(true)) {
            return Result.ALL_FAIL;
        }
        return accepted.contains(false) ? Result.SOME_FAIL : Result.ALL_SUCCEED;
    }

    private Stream<Boolean> throughMesh(Route.PublishedPort port) {
        return applied(origin).frontends().stream()
                .filter(frontend -> frontend.port() == port.number()
                        && frontend.protocol() == port.declared().protocol()
                        && port.isBoundBy(frontend.hostAddress()))
                .flatMap(frontend -> frontend.backends().stream().map(backend -> reaches(frontend, backend)));
    }

    private boolean reaches(Frontend frontend, Frontend.Backend backend) {
        if (origin.containers.containsKey(backend.task())) {
            return listens(origin, backend.task(), backend.port());
        }
        return world.agents.values().stream()
                .anyMatch(agent -> agent.containers.containsKey(backend.task()) && acceptsForwarded(agent, frontend));
    }

    /** The receiving node chooses among its own tasks by its own state, which may be older or newer than the sender's. */
    private static boolean acceptsForwarded(Agent receiver, Frontend sent) {
        for (Frontend frontend : applied(receiver).frontends()) {
            if (frontend.transit().equals(sent.transit())) {
                List<Frontend.Backend> serving = local(receiver, frontend.backends());
                List<Frontend.Backend> chosen = serving.isEmpty() ? local(receiver, frontend.leaving()) : serving;
                return !chosen.isEmpty()
                        && chosen.stream().allMatch(backend -> listens(receiver, backend.task(), backend.port()));
            }
        }
        return false;
    }

    private static List<Frontend.Backend> local(Agent agent, List<Frontend.Backend> backends) {
        return backends.stream()
                .filter(backend -> agent.containers.containsKey(backend.task()))
                .toList();
    }

    private Stream<Boolean> throughHostPort(Route.PublishedPort wanted) {
        return liveTasks(origin)
                .flatMap(task -> task.spec().ports().stream()
                        .filter(port -> port.mode() == PortSpec.PublishMode.HOST && port.overlaps(wanted.declared()))
                        .filter(port -> wanted.isBoundBy(port.hostAddress()))
                        .map(port -> listens(origin, task.key(), port.target())));
    }

    private Stream<Boolean> throughName(Route.ServiceName name) {
        return throughAddresses(name, resolve(name));
    }

    List<Ipv4Address> resolve(Route.ServiceName name) {
        return Optional.ofNullable(applied(origin).zones().get(networkOf(name)))
                .map(zone -> zone.names().getOrDefault(name.name(), List.of()))
                .orElse(List.of());
    }

    Stream<Boolean> throughAddresses(Route.ServiceName name, List<Ipv4Address> addresses) {
        NetworkId network = networkOf(name);
        var virtualIps = applied(origin).services().getOrDefault(network, Table.empty());
        return addresses.stream()
                .flatMap(address -> virtualIps.get(address).orElse(List.of(address)).stream())
                .map(address -> listensAt(new TaskAddress(network, address), name.port()));
    }

    private NetworkId networkOf(Route.ServiceName name) {
        return NetworkIndex.named(world.state, name.network()).orElseThrow().id();
    }

    private boolean listensAt(TaskAddress address, int port) {
        for (Agent agent : world.agents.values()) {
            for (TaskAssignment task : applied(agent).tasks().values()) {
                if (task.addresses().contains(address) && listens(agent, task.key(), port)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Stream<TaskAssignment> liveTasks(Agent agent) {
        return agent.containers.entrySet().stream()
                .filter(entry -> entry.getValue().live())
                .flatMap(entry -> Optional.ofNullable(applied(agent).tasks().get(entry.getKey())).stream());
    }

    private static boolean listens(Agent agent, TaskKey task, int port) {
        Container container = agent.containers.get(task);
        return container != null && container.listensOn(port);
    }

    private static DesiredNodeState applied(Agent agent) {
        return agent.applied.orElseThrow();
    }

    @Override
    public String toString() {
        return "requests from " + origin.node().value() + " to " + route;
    }
}
