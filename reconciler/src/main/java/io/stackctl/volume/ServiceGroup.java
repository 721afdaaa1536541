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

    /**
     * {@code dependent} is false for a service that another member asks to be co-located with, but that does not ask
     * for the same in return. Such a service stays on its node, and the rest of the group moves there.
     */
    record Member(SpecKey key, ServiceSpec spec, boolean dependent) {
        String name() {
            return spec.name();
        }
    }

    /**
     * The group of a service, or of the service from which a one-off service was derived; empty if it needs no other
     * service on its node.
     */
    static Optional<ServiceGroup> of(ClusterState state, VolumeIndex index, ServiceSpec spec) {
        // A pre-deploy job uses the group of the new spec, whose rollout waits for the job.
        return RunOnce.source(spec)
                .map(source -> memberAwaitingPreDeploy(state, spec, source)
                        .or(() -> currentMember(state, index, spec, source)))
                .orElseGet(() -> currentMember(state, index, spec, spec.name()))
                .filter(first -> Colocation.hasPeers(first.spec())
                        && !first.spec().mode().onEachNode())
                .map(first -> connectedTo(state, index, first, (_, _) -> true));
    }

    /**
     * The members that share Linux namespaces with the service, directly or through other members. Unlike the other
     * members, these cannot run on separate nodes.
     */
    ServiceGroup sharingNamespaces(ClusterState state, VolumeIndex index, ServiceSpec spec) {
        var name = RunOnce.source(spec).orElse(spec.name());
        var first = members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
        return connectedTo(
                state,
                index,
                first,
                (left, right) -> SharedNamespaces.joins(left, right) || SharedNamespaces.joins(right, left));
    }

    private static ServiceGroup connectedTo(
            ClusterState state, VolumeIndex index, Member first, BiPredicate<ServiceSpec, ServiceSpec> linked) {
        var found = new TreeMap<String, Member>();
        found.put(first.name(), first);
        var queue = new ArrayDeque<>(List.of(first.spec()));
        while (!queue.isEmpty()) {
            var spec = queue.remove();
            for (var name : Colocation.peers(spec)) {
                if (found.containsKey(name) && found.get(name).dependent()) {
                    continue;
                }
                currentMember(state, index, spec, name)
                        .or(() -> memberAwaitingPreDeploy(state, spec, name))
                        .filter(peer -> linked.test(spec, peer.spec()))
                        .ifPresent(peer -> {
                            boolean dependent = !peer.spec().mode().onEachNode()
                                    && Colocation.peers(peer.spec()).contains(spec.name());
                            found.put(name, new Member(peer.key(), peer.spec(), dependent));
                            if (dependent) {
                                queue.add(peer.spec());
                            }
                        });
            }
        }
        return new ServiceGroup(List.copyOf(found.values()));
    }

    private static Optional<Member> currentMember(
            ClusterState state, VolumeIndex index, ServiceSpec sibling, String name) {
        return index.service(name).map(Service::spec).flatMap(key -> member(state, sibling, key));
    }

    /**
     * Finds a service in a revision whose pre-deploy commands are still running. It already counts as a member, because
     * those commands create the first volumes and so determine the group's node.
     */
    private static Optional<Member> memberAwaitingPreDeploy(ClusterState state, ServiceSpec sibling, String name) {
        return state.stacks()
                .values()
                .filter(stack -> Namespace.of(sibling).equals(Optional.of(stack.name())))
                .flatMap(stack -> Release.of(state, stack).stream())
                .filter(release -> release.revision().awaitsPreDeploy())
                .flatMap(release -> release.revision().services().values().stream())
                .flatMap(key -> member(state, sibling, key).stream())
                .filter(member -> member.name().equals(name))
                .findFirst();
    }

    private static Optional<Member> member(ClusterState state, ServiceSpec sibling, SpecKey key) {
        return state.specs()
                .get(key)
                .filter(spec -> Namespace.of(spec).equals(Namespace.of(sibling)))
                .map(spec -> new Member(key, spec, true));
    }

    List<String> names() {
        return members.stream().map(Member::name).toList();
    }
}
