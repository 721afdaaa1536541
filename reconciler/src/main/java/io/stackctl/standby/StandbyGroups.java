package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.project.Colocation;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeNames;
import io.stackctl.volume.VolumeUsers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the volumes that must be copied and promoted together, because their services need them on one node. */
public final class StandbyGroups {
    private final ClusterState state;
    private @Nullable VolumeUsers users;
    private final List<GroupMember> members = new ArrayList<>();
    private final SortedMap<String, List<Integer>> membersByVolume = new TreeMap<>();
    private final SortedMap<String, List<Integer>> membersByService = new TreeMap<>();
    private final SortedMap<String, List<String>> peers = new TreeMap<>();
    private final SortedMap<String, StandbyPolicy> policies = new TreeMap<>();
    private final SortedMap<String, String> globalWriterByVolume = new TreeMap<>();

    StandbyGroups(ClusterState state) {
        this.state = state;
        for (Service service : state.services()) {
            if (!service.removing()) {
                // A quarantined service may have lost its spec.
                state.specs().get(service.spec()).ifPresent(spec -> add(service.spec(), spec));
            }
        }
    }

    /** The groups that have a policy. Only looks at the specs' labels if there is none. */
    public static List<StandbyGroup> of(ClusterState state) {
        for (ServiceSpec spec : state.specs()) {
            if (!spec.container().mounts().isEmpty() && StandbyPolicy.isDeclaredIn(spec.labels())) {
                return new StandbyGroups(state).declared();
            }
        }
        return List.of();
    }

    /** Like {@link #of}, but cheaper, because it is empty until the reconciler has recorded a standby. */
    public static List<StandbyGroup> located(ClusterState state) {
        if (state.volumes().values().allMatch(volume -> volume.standby().isEmpty())) {
            return List.of();
        }
        return of(state).stream().filter(group -> !group.volumes().isEmpty()).toList();
    }

    public static Optional<StandbyGroup> containing(ClusterState state, String volume) {
        return located(state).stream()
                .filter(group -> group.names().contains(volume))
                .findFirst();
    }

    private void add(SpecKey key, ServiceSpec spec) {
        if (spec.mode() instanceof Mode.Global) {
            VolumeMount.of(spec).stream()
                    .filter(mount -> !mount.readOnly())
                    .forEach(mount -> globalWriterByVolume.put(mount.name(), spec.name()));
        }
        if (spec.mode().onEachNode() || RunOnce.source(spec).isPresent()) {
            return;
        }
        for (GroupMember all : GroupMember.of(key, spec)) {
            var member = new GroupMember(
                    key,
                    spec,
                    all.replicas(),
                    all.mounts().stream()
                            .filter(mount -> !isSpreadOverServices(mount))
                            .toList());
            append(membersByService, spec.name(), members.size());
            member.mounts().forEach(mount -> append(membersByVolume, mount.name(), members.size()));
            members.add(member);
        }
        for (String peer : Colocation.peers(spec)) {
            append(peers, spec.name(), peer);
            append(peers, peer, spec.name());
        }
        for (MountSpec mount : spec.container().mounts()) {
            Optional<StandbyPolicy> policy = StandbyPolicy.at(spec.labels(), mount.target());
            if (policy.isPresent() && mount instanceof MountSpec.Volume volume && !volume.disposable()) {
                VolumeNames.of(spec, volume)
                        .forEach(name -> policies.merge(name, policy.get(), StandbyPolicy::combine));
            }
        }
    }

    /** Such a file can have a copy on any node, so one standby cannot follow it. */
    private boolean isSpreadOverServices(VolumeMount mount) {
        if (mount.files() != VolumeMount.Files.SPREAD) {
            return false;
        }
        if (users == null) {
            users = VolumeUsers.of(state);
        }
        return users.of(mount.name()).stream()
                        .filter(user -> !user.derived())
                        .map(user -> user.spec().name())
                        .distinct()
                        .count()
                > 1;
    }

    private static <T> void append(SortedMap<String, List<T>> index, String key, T value) {
        index.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    private List<StandbyGroup> declared() {
        var groups = new ArrayList<StandbyGroup>();
        var grouped = new TreeSet<String>();
        for (String name : policies.keySet()) {
            if (grouped.contains(name)) {
                continue;
            }
            List<GroupMember> connected = connectedTo(name);
            var names = new TreeSet<>(List.of(name));
            connected.forEach(member -> member.mounts().forEach(mount -> names.add(mount.name())));
            grouped.addAll(names);
            StandbyPolicy policy = names.stream()
                    .flatMap(other -> Stream.ofNullable(policies.get(other)))
                    .reduce(StandbyPolicy::combine)
                    .orElseThrow();
            List<LocalVolume> located = names.stream()
                    .flatMap(other -> state.volumes().get(other).stream())
                    .filter(volume -> !volume.nodes().isEmpty())
                    .toList();
            Optional<String> globalWriter = names.stream()
                    .flatMap(other -> Stream.ofNullable(globalWriterByVolume.get(other)))
                    .findFirst();
            groups.add(new StandbyGroup(name, policy, connected, located, globalWriter));
        }
        return groups;
    }

    /** The replicas that mount the volume, and those that share a volume or a node with them, transitively. */
    List<GroupMember> connectedTo(String volume) {
        var found = new TreeSet<Integer>();
        var volumes = new TreeSet<String>();
        var services = new TreeSet<String>();
        var queue = new ArrayDeque<>(membersByVolume.getOrDefault(volume, List.of()));
        while (!queue.isEmpty()) {
            int index = queue.remove();
            if (!found.add(index)) {
                continue;
            }
            GroupMember member = members.get(index);
            for (VolumeMount mount : member.mounts()) {
                if (volumes.add(mount.name())) {
                    queue.addAll(membersByVolume.getOrDefault(mount.name(), List.of()));
                }
            }
            for (String peer : peers.getOrDefault(member.spec().name(), List.of())) {
                if (services.add(peer)) {
                    membersByService.getOrDefault(peer, List.of()).stream()
                            .filter(other -> !isSeparatedFrom(volume, members.get(other)))
                            .forEach(queue::add);
                }
            }
        }
        return found.stream().map(members::get).toList();
    }

    /** Services that ask for the same node run apart if their data is on different nodes. */
    private boolean isSeparatedFrom(String volume, GroupMember peer) {
        SortedSet<NodeId> nodes = nodes(volume);
        return !nodes.isEmpty() && peer.mounts().stream().anyMatch(mount -> !nodes.containsAll(nodes(mount.name())));
    }

    private SortedSet<NodeId> nodes(String volume) {
        return state.volumes().get(volume).map(LocalVolume::nodes).orElseGet(TreeSet::new);
    }
}
