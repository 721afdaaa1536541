package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.VisibleState;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.ScopedClient;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.volume.VolumeMount;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A client with the deploy role never changes, reads, blocks or receives the traffic of anything outside its scope. */
public final class ScopeHolds implements Invariant {
    /** The names that the admin's stacks have or may get, without asking the policy. */
    private static final Pattern OF_ADMIN = Pattern.compile("(?i)(tasks\\.)?(a_(?!x_)|b_).*");

    /** Of every accepted request so far, because a service keeps its volume during the requests of other clients. */
    private final Set<String> allowances = new TreeSet<>();

    private boolean used;

    /** Checks the effect of one accepted request. */
    public void accepted(Grant grant, ClusterState before, ClusterState after) {
        used = true;
        allowances.addAll(grant.allowances());
        Predicate<String> outside = stack -> !grant.covers(stack);
        Violation.unless(
                objects(before, outside).equals(objects(after, outside)), "%s changed an outside object", grant.text());
        var visible = VisibleState.of(after, grant);
        Violation.unless(
                objects(visible, outside).stream().allMatch(Network.class::isInstance),
                "%s sees an outside object",
                grant.text());
        var taken = Stream.of(
                        services(after, grant::covers).map(Service::name),
                        after.networks()
                                .values()
                                .filter(network -> grant.covers(OwningStack.of(after, network)))
                                .map(Network::name),
                        after.secrets()
                                .values()
                                .filter(secret -> grant.covers(OwningStack.of(after, secret)))
                                .map(StoredSecret::name))
                .flatMap(names -> names)
                .filter(OF_ADMIN.asMatchPredicate())
                .toList();
        Violation.unless(taken.isEmpty(), "%s blocks the names %s", grant.text(), taken);
        var reached = services(after, grant::covers)
                .map(after::spec)
                .flatMap(spec -> Stream.of(
                        VolumeMount.of(spec, new Slot.Replica(1)).stream()
                                .map(VolumeMount::name)
                                .filter(name -> !allowances.contains("volume=" + name)),
                        spec.container().secrets().stream().map(secret -> secret.name()),
                        spec.networks().stream().map(attachment -> attachment.network())))
                .flatMap(names -> names)
                .filter(OF_ADMIN.asMatchPredicate())
                .toList();
        Violation.unless(reached.isEmpty(), "%s reads %s", grant.text(), reached);
        checkTraffic(after);
    }

    @Override
    public void atTheEnd(World world) {
        if (used) {
            checkTraffic(world.state);
        }
    }

    private static void checkTraffic(ClusterState state) {
        var ofClients = services(state, ScopedClient.STACKS::contains)
                .flatMap(service -> Stream.concat(
                        service.addresses().values().stream(),
                        state.tasks()
                                .of(service.id())
                                .values()
                                .filter(task -> task.alive())
                                .flatMap(task -> task.addresses().stream())
                                .map(TaskAddress::address)))
                .toList();
        var nodeStates = DesiredNodeStates.of(state);
        state.nodes().keys().forEach(node -> checkNames(nodeStates, node, ofClients));
    }

    private static void checkNames(DesiredNodeStates nodeStates, NodeId node, List<Ipv4Address> ofClients) {
        nodeStates.desiredState(node).zones().forEach((network, zone) -> {
            for (var service : nodeStates.names().get(network).stream()
                    .flatMap(names -> names.keys())
                    .toList()) {
                var name =
                        nodeStates.state().services().get(service).orElseThrow().name();
                for (var query : List.of(name, "tasks." + name)) {
                    Violation.unless(
                            !OF_ADMIN.matcher(name).matches()
                                    || zone.names().getOrDefault(query, List.of()).stream()
                                            .noneMatch(ofClients::contains),
                            "a scoped client receives the traffic for %s",
                            query);
                }
            }
        });
    }

    private static Stream<Service> services(ClusterState state, Predicate<String> stacks) {
        return state.services().values().filter(service -> stacks.test(OwningStack.of(state, service)));
    }

    private static List<Object> objects(ClusterState state, Predicate<String> stacks) {
        return Stream.<Stream<?>>of(
                        state.stacks().values().filter(stack -> stacks.test(stack.name())),
                        services(state, stacks),
                        services(state, stacks).map(state::spec),
                        services(state, stacks)
                                .flatMap(service ->
                                        state.tasks().of(service.id()).values()),
                        services(state, stacks).flatMap(service -> state.logins().get(service.id()).stream()),
                        state.networks().values().filter(network -> stacks.test(OwningStack.of(state, network))),
                        state.secrets().values().filter(secret -> stacks.test(OwningStack.of(state, secret))),
                        state.configs().values().filter(config -> stacks.test(OwningStack.of(state, config))))
                .<Object>flatMap(objects -> objects)
                .toList();
    }
}
