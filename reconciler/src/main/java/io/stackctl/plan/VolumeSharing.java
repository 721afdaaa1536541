package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Warns when services that mount the same node-local volume use separate copies of it. */
final class VolumeSharing {
    private VolumeSharing() {}

    static List<String> warnings(PlanDraft draft, ClusterState planned) {
        var names = new TreeSet<String>();
        draft.planned.forEach(service -> localMounts(service.spec()).forEach(mount -> names.add(mount.name())));
        return names.isEmpty() ? List.of() : separateCopies(draft, VolumeCheck.withoutPruned(draft, planned), names);
    }

    private static List<String> separateCopies(PlanDraft draft, ClusterState after, SortedSet<String> names) {
        var warnings = new ArrayList<String>();
        ClusterState placed = NewVolumeCopies.record(draft, after);
        var users = users(draft, after);
        for (String name : names) {
            SortedSet<NodeId> nodes = nodes(placed, name);
            var services = new TreeSet<String>();
            users.getOrDefault(name, List.of()).forEach(spec -> services.add(spec.name()));
            boolean isHarmless =
                    placed.volumes().get(name).filter(LocalVolume::isUnwritten).isPresent()
                            && users.getOrDefault(name, List.of()).stream()
                                    .flatMap(VolumeSharing::localMounts)
                                    .noneMatch(mount ->
                                            mount.name().equals(name) && mount.files() != VolumeMount.Files.SPREAD);
            if (nodes.size() > 1 && services.size() > 1 && !isHarmless) {
                var hostnames = new TreeSet<String>();
                nodes.forEach(node -> hostnames.add(VolumeReasons.name(after, node)));
                warnings.add("volume " + name + " is local to each node: the tasks of "
                        + VolumeWarnings.formatNames(services)
                        + " use separate copies on " + VolumeWarnings.formatNames(hostnames)
                        + ". To share the data, constrain them to one node or use a volume driver for shared storage");
            }
        }
        return warnings;
    }

    /** The services of the stack by the volumes that they mount, whether or not the plan includes them. */
    static SortedMap<String, List<ServiceSpec>> users(PlanDraft draft, ClusterState after) {
        var users = new TreeMap<String, List<ServiceSpec>>();
        for (ServiceSpec spec : servicesOfStack(draft, after)) {
            localMounts(spec)
                    .forEach(mount -> users.computeIfAbsent(mount.name(), _ -> new ArrayList<>())
                            .add(spec));
        }
        return users;
    }

    /** The planned services, followed by the stack's other services. */
    private static List<ServiceSpec> servicesOfStack(PlanDraft draft, ClusterState after) {
        var planned = new TreeSet<String>();
        draft.planned.forEach(service -> planned.add(service.spec().name()));
        Stream<ServiceSpec> siblings = Owners.services(after)
                .filter(service ->
                        service.stack().isPresent() && !service.preDeploy() && !planned.contains(service.name()))
                .filter(service -> Owners.name(after, service.stack()).equals(Optional.of(draft.stackName())))
                .flatMap(service -> after.specs().get(service.spec()).stream());
        return Stream.concat(draft.planned.stream().map(PlannedService::spec), siblings)
                .toList();
    }

    private static Stream<VolumeMount> localMounts(ServiceSpec spec) {
        return VolumeMount.of(spec).stream().filter(VolumeMount::pinsToNode);
    }

    private static SortedSet<NodeId> nodes(ClusterState state, String volume) {
        var nodes = new TreeSet<NodeId>();
        state.volumes().get(volume).ifPresent(found -> nodes.addAll(found.nodes()));
        return nodes;
    }
}
