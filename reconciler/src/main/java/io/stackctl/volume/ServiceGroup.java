package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.release.Release;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** The services that are to run on one node, sorted by name. */
record ServiceGroup(List<Member> members) {

    /** {@code dependent} is false for a service that does not list the group in return. It stays, and the group comes to it. */
    record Member(SpecKey key, ServiceSpec spec, boolean dependent) {
        String name() {
            return spec.name();
        }
    }

    /** The group of a service, or of the service from which a one-off service was derived; empty if it has no peers. */
    static Optional<ServiceGroup> of(ClusterState state, VolumeIndex index, ServiceSpec spec) {
        // A pre-deploy command belongs to the spec that waits for it.
        return RunOnce.source(spec)
                .map(source -> waiting(state, spec, source).or(() -> current(state, index, spec, source)))
                .orElseGet(() -> current(state, index, spec, spec.name()))
                .filter(first ->
                        Colocation.any(first.spec()) && !first.spec().mode().onEachNode())
                .map(first -> around(state, index, first, (_, _) -> true));
    }

    /** The part of the group that shared namespaces connect to the service. Unlike the rest, it cannot run apart. */
    ServiceGroup sharingNamespaces(ClusterState state, VolumeIndex index, ServiceSpec spec) {
        var name = RunOnce.source(spec).orElse(spec.name());
        var first = members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
        return around(
                state,
                index,
                first,
                (one, other) -> SharedNamespaces.joins(one, other) || SharedNamespaces.joins(other, one));
    }

    private static ServiceGroup around(
            ClusterState state, VolumeIndex index, Member first, BiPredicate<ServiceSpec, ServiceSpec> linked) {
        var found = new TreeMap<String, Member>();
        found.put(first.name(), first);
        var open = new ArrayDeque<>(List.of(first.spec()));
        while (!open.isEmpty()) {
            var spec = open.remove();
            for (var name : Colocation.peers(spec)) {
                if (found.containsKey(name) && found.get(name).dependent()) {
                    continue;
                }
                current(state, index, spec, name)
                        .or(() -> waiting(state, spec, name))
                        .filter(peer -> linked.test(spec, peer.spec()))
                        .ifPresent(peer -> {
                            boolean dependent = !peer.spec().mode().onEachNode()
                                    && Colocation.peers(peer.spec()).contains(spec.name());
                            found.put(name, new Member(peer.key(), peer.spec(), dependent));
                            if (dependent) {
                                open.add(peer.spec());
                            }
                        });
            }
        }
        return new ServiceGroup(List.copyOf(found.values()));
    }

    private static Optional<Member> current(ClusterState state, VolumeIndex index, ServiceSpec beside, String name) {
        return index.service(name).map(Service::spec).flatMap(key -> member(state, beside, key));
    }

    /** A service of the revision that waits for pre-deploy commands. Those create the first volumes, and so choose the node. */
    private static Optional<Member> waiting(ClusterState state, ServiceSpec beside, String name) {
        return state.stacks()
                .values()
                .filter(stack -> Namespace.of(beside).equals(Optional.of(stack.name())))
                .flatMap(stack -> Release.of(state, stack).stream())
                .filter(release -> release.revision().waits())
                .flatMap(release -> release.revision().services().values().stream())
                .flatMap(key -> member(state, beside, key).stream())
                .filter(member -> member.name().equals(name))
                .findFirst();
    }

    private static Optional<Member> member(ClusterState state, ServiceSpec beside, SpecKey key) {
        return state.specs()
                .get(key)
                .filter(spec -> Namespace.of(spec).equals(Namespace.of(beside)))
                .map(spec -> new Member(key, spec, true));
    }

    List<String> names() {
        return members.stream().map(Member::name).toList();
    }
}
