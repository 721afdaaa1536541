package io.stackctl.node.volume.manager;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.node.trust.Principal;
import io.stackctl.node.volume.sync.KeptVolumes;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.standby.OldCopies;
import io.stackctl.standby.StandbyStatus;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeNames;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.ListVolumesReply;
import io.stackctl.wire.proto.ListedFailover;
import io.stackctl.wire.proto.ListedStandby;
import io.stackctl.wire.proto.ListedVolume;
import io.stackctl.wire.proto.ListedVolumeCopy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the volume list from the locations in the cluster state and the volumes that the nodes report. */
public final class VolumeListing {
    private VolumeListing() {}

    /** Lists the volumes named in {@code requested}, or all volumes if it is empty. */
    static ListVolumesReply of(ClusterState state, VolumeNodes.QueryResults results, List<String> requested) {
        var locations = new TreeMap<String, SortedSet<NodeId>>();
        state.volumes()
                .values()
                .forEach(volume -> locations.put(
                        volume.name(), new TreeSet<>(volume.copies().keySet())));
        results.volumes()
                .forEach((node, found) -> found.keySet()
                        .forEach(name -> locations
                                .computeIfAbsent(name, _ -> new TreeSet<>())
                                .add(node)));
        // Listed even if they are gone, so that `volume rm` can end their problem.
        state.volumes()
                .values()
                .flatMap(volume -> OldCopies.of(volume).stream())
                .forEach(old -> old.keptAs()
                        .ifPresent(name -> locations
                                .computeIfAbsent(name, _ -> new TreeSet<>())
                                .add(new NodeId(old.failover().from()))));
        var awaitedVolumes = awaitedVolumes(state);
        awaitedVolumes.forEach((name, nodes) ->
                locations.computeIfAbsent(name, _ -> new TreeSet<>()).addAll(nodes));
        var users = VolumeUsers.of(state);
        var reply = ListVolumesReply.newBuilder();
        Instant now = Collections.max(List.of(Instant.now(), state.at()));
        var standbys = StandbyStatus.all(state, now);
        results.failures().values().forEach(reply::addWarnings);
        locations.forEach((name, nodes) -> {
            StandbyStatus standby = standbys.get(name);
            if ((!nodes.isEmpty() || standby != null) && (requested.isEmpty() || requested.contains(name))) {
                var copies = nodes.stream()
                        .map(node -> copy(state, results, name, node, hostDirectoryEntry(users, name)))
                        .map(copy -> isAwaited(copy, awaitedVolumes.getOrDefault(name, new TreeSet<>()))
                                ? copy.toBuilder().setStatus("current").build()
                                : copy)
                        .toList();
                var volume = ListedVolume.newBuilder()
                        .setName(name)
                        .setStack(stack(state, users, name, copies))
                        .addAllServices(users.names(name))
                        .addAllCopies(copies);
                reply.addVolumes(standby == null ? volume : volume.setStandby(standby(state, standby, now)));
            }
        });
        return reply.build();
    }

    /**
     * The volumes that assigned tasks are waiting for, with the tasks' nodes. A global service's volumes have no
     * recorded location, so they would otherwise not be listed.
     */
    private static Map<String, SortedSet<NodeId>> awaitedVolumes(ClusterState state) {
        var awaitedVolumes = new TreeMap<String, SortedSet<NodeId>>();
        state.tasks()
                .values()
                .filter(task -> task.node().isPresent() && task.volumeWait().isPresent())
                .forEach(task -> VolumeNames.nonDisposable(state.spec(task.spec()), task.slot())
                        .forEach(name -> awaitedVolumes
                                .computeIfAbsent(name, _ -> new TreeSet<>())
                                .add(task.node().orElseThrow())));
        return awaitedVolumes;
    }

    private static ListedStandby.Builder standby(ClusterState state, StandbyStatus status, Instant now) {
        var listed = ListedStandby.newBuilder()
                .setState(status.state().name().toLowerCase(Locale.ROOT))
                .setAutomatic(status.automatic())
                .setError(status.error())
                .addAllGroup(status.group());
        status.node().ifPresent(node -> listed.setNodeId(node.value()).setHostname(VolumeReasons.name(state, node)));
        status.dataAt()
                .ifPresent(time -> listed.setDataAtMillis(time.toEpochMilli())
                        .setAgeMillis(Duration.between(time, now).toMillis()));
        status.lastFailover()
                .ifPresent(last -> listed.setLastFailover(ListedFailover.newBuilder()
                        .setFrom(VolumeReasons.name(state, last.from()))
                        .setTo(VolumeReasons.name(state, last.to()))
                        .setDataAtMillis(last.dataAt().toEpochMilli())
                        .setAtMillis(last.at().toEpochMilli())));
        return listed;
    }

    private static boolean isAwaited(ListedVolumeCopy copy, SortedSet<NodeId> awaitedOn) {
        return copy.getStatus().equals("untracked") && awaitedOn.contains(new NodeId(copy.getNodeId()));
    }

    /** Omits the volumes and services of the stacks that the caller may not see. */
    static ListVolumesReply filterVisible(ListVolumesReply all, ClusterState state, Principal caller) {
        if (caller.grant().isAdmin()) {
            return all;
        }
        var services = caller.visibleState(state)
                .services()
                .values()
                .map(Service::name)
                .collect(Collectors.toSet());
        var reply = all.toBuilder().clearVolumes();
        all.getVolumesList().stream()
                .filter(volume -> caller.grant().covers(volume.getStack()))
                .forEach(volume -> reply.addVolumes(volume.toBuilder()
                        .clearServices()
                        .addAllServices(volume.getServicesList().stream()
                                .filter(services::contains)
                                .toList())));
        return reply.build();
    }

    private static ListedVolumeCopy copy(
            ClusterState state,
            VolumeNodes.QueryResults results,
            String name,
            NodeId node,
            Optional<EngineVolumeMessage> directory) {
        var found = Optional.ofNullable(results.volumes().get(node));
        var copy = ListedVolumeCopy.newBuilder()
                .setNodeId(node.value())
                .setHostname(VolumeReasons.name(state, node))
                .setStatus(status(state.volumes().get(name).orElseGet(() -> LocalVolume.named(name)), node))
                .setResponded(found.isPresent());
        directory.or(() -> found.map(volumes -> volumes.get(name))).ifPresent(copy::setFound);
        return copy.setRedundant(isRedundant(state, results, name, node, copy.getFound()))
                .build();
    }

    /** A copy with more than the project's files is redundant only while a node reports a current copy that has taken over its writes. */
    private static boolean isRedundant(
            ClusterState state, VolumeNodes.QueryResults results, String name, NodeId node, EngineVolumeMessage found) {
        LocalVolume volume = state.volumes().get(name).orElseGet(() -> LocalVolume.named(name));
        if (volume.unwritten().contains(node)) {
            return true;
        }
        if (!found.getUnchanged()) {
            return false;
        }
        Optional<String> keptHandover = KeptVolumes.handover(Pairs.fromMessages(found.getLabelsList()));
        if (keptHandover.isPresent()) {
            return !volume.isOn(node)
                    && hasSuccessor(state, results, KeptVolumes.original(name), keptHandover.get(), found);
        }
        return volume.copies().get(node) == LocalVolume.Copy.RETIRED
                && hasSuccessor(state, results, name, found.getHandover(), found);
    }

    private static boolean hasSuccessor(
            ClusterState state,
            VolumeNodes.QueryResults results,
            String name,
            String handover,
            EngineVolumeMessage old) {
        return state.volumes().get(name).stream()
                .flatMap(volume -> volume.nodes().stream())
                .flatMap(node -> Stream.ofNullable(results.volumes().get(node)))
                .flatMap(found -> Stream.ofNullable(found.get(name)))
                .filter(current -> !current.getEmpty() || old.getEmpty())
                .anyMatch(current -> current.getLineageList().contains(handover));
    }

    /** The names to ask the nodes for. The successor of a kept volume has the original name. */
    static List<String> namesToQuery(List<String> requested) {
        return requested.stream()
                .flatMap(name -> Stream.of(name, KeptVolumes.original(name)))
                .distinct()
                .toList();
    }

    private static String status(LocalVolume volume, NodeId node) {
        var transfer = volume.transfer().filter(active -> active.involves(node));
        if (transfer.isPresent()) {
            return transfer.get().to().equals(node) ? "receiving" : "moving";
        }
        return switch (volume.copies().get(node)) {
            case null -> "untracked";
            case CURRENT -> "current";
            case RETIRED -> "old";
            case INCOMPLETE -> "incomplete";
        };
    }

    /**
     * Returns the stack that owns the volume. The current service specs take precedence over the engine's labels,
     * because a volume that a stack now declares as external still has its old stack label.
     */
    private static String stack(ClusterState state, VolumeUsers users, String name, List<ListedVolumeCopy> copies) {
        var recorded = state.volumes().get(name).flatMap(LocalVolume::owner);
        if (recorded.isPresent() && users.of(name).isEmpty()) {
            return recorded.get();
        }
        Stream<Map<String, String>> labels = users.of(name).isEmpty()
                ? copies.stream().map(copy -> Pairs.fromMessages(copy.getFound().getLabelsList()))
                : hostDirectoryEntry(users, name).isPresent()
                        ? users.of(name).stream()
                                .map(user -> user.spec().container().labels())
                        : mounts(users, name).map(MountSpec.Volume::labels);
        return labels.map(labelSet -> labelSet.getOrDefault(Namespace.LABEL, ""))
                .filter(stack -> !stack.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** The mounts that refer to the volume, directly or through a template. */
    public static Stream<MountSpec.Volume> mounts(VolumeUsers users, String name) {
        return users.of(name).stream()
                .flatMap(user -> AnonymousVolumes.mounts(user.spec()).stream()
                        .flatMap(mount -> mount instanceof MountSpec.Volume volume ? Stream.of(volume) : Stream.empty())
                        .filter(volume -> VolumeMount.refersTo(user.spec(), volume, name)));
    }

    /**
     * Builds the listing entry for a {@link DataDirectory} (a host directory that is tracked like a volume), because
     * the engine does not list it.
     */
    static Optional<EngineVolumeMessage> hostDirectoryEntry(VolumeUsers users, String name) {
        return users.of(name).stream()
                .flatMap(user -> DataDirectory.of(user.spec()).stream()
                        .filter(directory -> directory.volume().equals(name))
                        .map(directory -> EngineVolumeMessage.newBuilder()
                                .setName(name)
                                .setDriver("bind")
                                .setMountpoint(directory.path())
                                .build()))
                .findFirst();
    }

    /** The path on its node, if the name stands for a bind-mounted directory. */
    public static Optional<String> hostDirectory(VolumeUsers users, String name) {
        return hostDirectoryEntry(users, name).map(EngineVolumeMessage::getMountpoint);
    }
}
