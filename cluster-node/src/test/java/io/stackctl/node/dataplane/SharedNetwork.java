package io.stackctl.node.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.dataplane.rules.StartingTasks;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.ViewGuard;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Two nodes and one network, {@code stack0}, as the first node's agent sees them after each transaction. */
final class SharedNetwork {
    static final NetworkId NETWORK = LargeCluster.networkId(0);
    static final String NAME = "stack0";

    private DesiredNodeStates nodeStates = DesiredNodeStates.of(new LargeCluster(2, 1, 0, 0, 0).state());
    private DesiredNodeState nodeState = nodeStates.desiredState(LargeCluster.nodeId(0));
    private NodeClients clients = NodeClients.NONE;
    private int tasks;

    /** A service of the stack that its name starts with, with the rest of the name as its alias. */
    static ServiceSpec spec(String name, String hostname) {
        var parts = List.of(name.split("_", 2));
        var spec = SpecBuilder.service(name)
                .ofStack(parts.getFirst())
                .on(NAME, parts.getLast())
                .build();
        var old = spec.container();
        var dns = new ContainerDns(
                Optional.of(hostname).filter(text -> !text.isEmpty()),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        return spec.withContainer(new ContainerSpec(
                old.image(),
                old.command(),
                dns,
                old.labels(),
                old.mounts(),
                old.secrets(),
                old.configs(),
                old.healthcheck(),
                old.stopSignal(),
                old.stopGrace(),
                old.privileges(),
                old.access(),
                old.logDriver()));
    }

    static Ipv4Address address(Task task) {
        return task.addresses().getFirst().address();
    }

    static Task healthy(Task task) {
        return task.reporting(task.status().moved(Phase.RUNNING, Instant.EPOCH, ""))
                .serving(new Serving.InRotation(new Revision(1)));
    }

    /** Creates the service with a virtual IP. */
    Service create(ServiceSpec spec) {
        int index = nodeStates.state().services().size();
        var vip = Ipv4Address.parse("10.1.255." + (index + 1)).orElseThrow();
        var service = new Service(
                LargeCluster.serviceId(index),
                Optional.empty(),
                spec.name(),
                SpecVersion.FIRST,
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                false,
                Immutable.sorted(Map.of(NETWORK, vip)),
                List.of(),
                false,
                Optional.empty(),
                false,
                Optional.empty(),
                StopCause.BY_USER,
                Optional.empty());
        commit(new Change.PutSpec(service.spec(), spec), new Change.PutService(service));
        return service;
    }

    /** Starts a task that is not healthy yet. Its container ID is its number, as 12 digits, followed by more. */
    Task start(Service service, int slot, int node) {
        tasks++;
        var status = new Status(
                Phase.STARTING,
                Instant.EPOCH,
                TaskActivity.routine(""),
                Optional.empty(),
                Optional.empty(),
                Optional.of("%012dabcdef".formatted(tasks)),
                Optional.empty(),
                List.of(),
                false,
                List.of(),
                new TreeMap<>());
        return put(new Task(
                new TaskKey(service.id(), new TaskId("task" + tasks)),
                SpecVersion.FIRST,
                new Slot.Replica(slot),
                Optional.of(LargeCluster.nodeId(node)),
                Desired.RUNNING,
                status,
                Serving.PENDING,
                new CreationOrder(new Revision(1), tasks),
                Instant.EPOCH,
                Optional.empty(),
                Instant.EPOCH,
                Attempts.NONE,
                List.of(new TaskAddress(
                        NETWORK, Ipv4Address.parse("10.1.0." + (tasks + 1)).orElseThrow())),
                Optional.empty()));
    }

    Task put(Task task) {
        commit(new Change.PutTask(task));
        return task;
    }

    void commit(Change... changes) {
        var state = nodeStates.state().with(List.of(changes));
        nodeStates = nodeStates.next(state, List.of(changes), ViewGuard.NONE);
        nodeState = nodeStates.desiredState(LargeCluster.nodeId(0));
        assertThat(nodeState)
                .as("updated incrementally")
                .isEqualTo(DesiredNodeStates.of(state).desiredState(LargeCluster.nodeId(0)));
        clients = clients.next(nodeState);
    }

    Node node(int index) {
        return nodeStates.state().nodes().get(LargeCluster.nodeId(index)).orElseThrow();
    }

    NodeDnsDirectory names() {
        return new NodeDnsDirectory(nodeState, clients);
    }

    /** What a task on the first node gets for a name; empty if the name is unknown. */
    Optional<List<Ipv4Address>> resolve(Task asker, String name) {
        var names = names();
        var client = names.client(Inet.of(address(asker))).orElseThrow();
        return names.addresses(NETWORK.value(), name, client.stack(), client.task())
                .or(() -> names.addresses(NETWORK.value(), name, Optional.empty(), client.task()))
                .map(found -> found.stream()
                        .map(address ->
                                Ipv4Address.parse(address.getHostAddress()).orElseThrow())
                        .toList());
    }

    Optional<String> reverse(Task task) {
        return names().reverseLookup(NETWORK.value(), Inet.of(address(task)));
    }

    List<StartingTasks<Ipv4Address>> startingRoutes() {
        return new StartingRoutes(nodeState, clients.hosts())
                .routesOn(NETWORK)
                .values()
                .toList();
    }
}
