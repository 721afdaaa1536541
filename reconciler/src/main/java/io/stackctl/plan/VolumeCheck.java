package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.plan.Refusal.Unplaceable;
import io.stackctl.schedule.Capacity;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeAffinity;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeScheduler;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a service that cannot run on the node that has its volumes. */
final class VolumeCheck {
    private VolumeCheck() {}

    /** {@code planned} is the cluster state with the plan's changes applied. */
    static void check(PlanDraft draft, ClusterState planned) {
        var services = draft.planned.stream()
                .filter(service -> service.changesVersion() && VolumeMount.any(service.spec()))
                .toList();
        if (services.isEmpty()) {
            return;
        }
        var after = withoutPruned(draft, planned);
        var volumes = new VolumeScheduler(after);
        for (var service : services) {
            var slots = slots(after, service);
            var obstacles = slots.stream()
                    .map(slot -> volumes.allowed(after, service.spec(), slot))
                    .flatMap(allowed ->
                            divergedFile(after, service).or(() -> obstacle(after, service, allowed)).stream())
                    .toList();
            if (!obstacles.isEmpty()) {
                draft.refusals.add(new Unplaceable(
                        service.after().name(),
                        slots.size() - obstacles.size(),
                        slots.size(),
                        obstacles.stream().distinct().toList()));
            }
        }
        if (draft.refusals.isEmpty()) {
            checkNewVolumes(draft, after, volumes, services);
        }
    }

    /**
     * Refuses a new volume that is shared by services whose existing data is on different nodes. The volume is created
     * on the node of its first task, so the other services could not reach it.
     */
    private static void checkNewVolumes(
            PlanDraft draft, ClusterState after, VolumeScheduler volumes, List<PlannedService> services) {
        var placed = after;
        for (var service : services.stream()
                .sorted(Comparator.comparing(PlannedService::spec, VolumeScheduler.ORDER))
                .toList()) {
            var spec = service.spec();
            var slots = slots(after, service);
            for (var slot : slots) {
                var created = VolumeMount.of(spec, slot).stream()
                        .filter(mount -> mount.pinsToNode()
                                && mount.files() != VolumeMount.Files.SPREAD
                                && VolumeReasons.isNew(after, mount.name()))
                        .map(VolumeMount::name)
                        .toList();
                if (created.isEmpty()
                        || !(volumes.allowed(after, spec, slot)
                                instanceof VolumeAffinity.Nodes.Only(var nodes, var pinningVolume))
                        || nodes.size() > 1) {
                    continue;
                }
                var allowedNow = volumes.allowed(placed, spec, slot);
                var conflicting = created.stream()
                        .map(placed.volumes()::get)
                        .flatMap(Optional::stream)
                        .filter(volume -> !volume.nodes().isEmpty() && !volume.isOn(nodes.first()))
                        .findFirst();
                boolean abandonsWritableCopy =
                        created.contains(pinningVolume) && allowedNow instanceof VolumeAffinity.Nodes.Only;
                if (conflicting.isPresent()
                        && (allowedNow instanceof VolumeAffinity.Nodes.Split || abandonsWritableCopy)) {
                    var reason = new Unplaceable.NodeReason(
                            VolumeReasons.name(after, nodes.first()),
                            separationMessage(after, spec, pinningVolume, nodes.first(), conflicting.get()));
                    draft.refusals.add(new Unplaceable(service.after().name(), 0, slots.size(), List.of(reason)));
                    break;
                }
                placed = placed.with(volumes.records(placed, spec, slot, nodes.first()));
            }
        }
    }

    private static String separationMessage(
            ClusterState state, ServiceSpec spec, String pinningVolume, NodeId node, LocalVolume created) {
        boolean isProjectBind = ArchiveConfigs.projectVolumes(spec.container()).stream()
                .anyMatch(mount -> mount.name().equals(Optional.of(created.name())));
        return "holds the service's data, but the new volume " + created.name()
                + " is shared with a service whose data is on " + VolumeReasons.names(state, created.nodes()) + "; "
                + (isProjectBind
                        ? "add `:ro` or `x-bind: upload` to the binds of that directory"
                        : "give each service its own volume")
                + VolumeReasons.relocation(state, pinningVolume, node, target -> created.isOn(target.id()))
                        .map(remedy -> ", or " + remedy)
                        .orElse("");
    }

    /**
     * Returns the state with the plan's pruned services marked for removal, so that the remaining services can take
     * over their volumes, as in a rename.
     */
    static ClusterState withoutPruned(PlanDraft draft, ClusterState state) {
        Set<String> pruned = draft.steps.stream()
                .filter(step ->
                        step instanceof PlanStep.Remove && step.subject().kind() == ObjectKind.SERVICE)
                .map(step -> step.subject().name())
                .collect(Collectors.toCollection(TreeSet::new));
        if (pruned.isEmpty()) {
            return state;
        }
        var planned = new TreeSet<ServiceId>();
        draft.planned.forEach(service -> planned.add(service.after().id()));
        return state.with(Owners.services(state)
                .filter(service -> pruned.contains(service.name()) && !planned.contains(service.id()))
                .<Change>map(service -> new Change.PutService(
                        service.markedForRemoval(draft.context().now())))
                .toList());
    }

    /** The slots that the service will have; one for a job, all of whose tasks go to the same node. */
    static List<Slot> slots(ClusterState state, PlannedService service) {
        if (service.spec().mode().onEachNode()) {
            return List.of();
        }
        if (VolumeMount.isOneOff(service.spec())) {
            return List.of(new Slot.Replica(1));
        }
        var slots = Slots.of(
                service.spec(), SlotTasks.all(state.tasks().of(service.after().id())), state.nodes());
        return Stream.concat(slots.kept().stream().map(SlotTasks::slot), slots.missing().stream())
                .toList();
    }

    /** A file that is to have one copy from now on, while tasks have written several. */
    private static Optional<Unplaceable.NodeReason> divergedFile(ClusterState state, PlannedService service) {
        List<String> spread = service.liveSpec().stream()
                .flatMap(live -> VolumeMount.of(live).stream())
                .filter(mount -> mount.files() == VolumeMount.Files.SPREAD)
                .map(VolumeMount::name)
                .toList();
        for (VolumeMount mount : spread.isEmpty() ? List.<VolumeMount>of() : VolumeMount.of(service.spec())) {
            LocalVolume volume = state.volumes().get(mount.name()).orElseGet(() -> LocalVolume.named(mount.name()));
            SortedSet<NodeId> written = volume.nodes();
            written.removeAll(volume.unwritten());
            if (mount.pinsToNode()
                    && mount.files() == VolumeMount.Files.SHARED
                    && spread.contains(mount.name())
                    && written.size() > 1) {
                return Optional.of(new Unplaceable.NodeReason(
                        VolumeReasons.names(state, written),
                        "each has a written copy of volume " + mount.name()
                                + "; give up all but one with `stackctl volume move --use-existing --from SOURCE "
                                + mount.name()
                                + " NODE`, which keeps their files in old copies, and deploy again"));
            }
        }
        return Optional.empty();
    }

    private static Optional<Unplaceable.NodeReason> obstacle(
            ClusterState state, PlannedService service, VolumeAffinity.Nodes allowed) {
        return switch (allowed) {
            case VolumeAffinity.Nodes.Any _, VolumeAffinity.Nodes.Preferred _ -> Optional.empty();
            case VolumeAffinity.Nodes.Split(var volumes) ->
                Optional.of(new Unplaceable.NodeReason(
                        "all nodes", VolumeReasons.split(state, volumes).text()));
            case VolumeAffinity.Nodes.Only(var nodes, var volume) -> {
                var existing = nodes.stream().filter(state.nodes()::contains).toList();
                if (existing.isEmpty()) {
                    yield Optional.of(new Unplaceable.NodeReason(
                            VolumeReasons.name(state, nodes.first()),
                            "holds volume " + volume + ", but was removed from the cluster; "
                                    + VolumeRemedies.of(state, volume, nodes.first())
                                            .reclaimOrForget()));
                }
                var capacity = Capacity.onEach(state, service.after().spec(), existing);
                yield capacity.reasons().stream()
                        .filter(_ -> capacity.possible() == 0)
                        .findFirst()
                        .map(reason -> new Unplaceable.NodeReason(
                                VolumeReasons.name(state, reason.node()),
                                VolumeReasons.isNew(state, volume)
                                        ? VolumeReasons.writableCopyReason(reason.reason())
                                                .text()
                                        : "holds volume " + volume + ", but cannot run the service: "
                                                + reason.reason()
                                                + "; "
                                                + remedy(state, service.spec(), volume, reason.node())));
            }
        };
    }

    private static String remedy(ClusterState state, ServiceSpec spec, String volume, NodeId node) {
        return VolumeReasons.relocation(state, volume, node, Constraints.allowed(spec.placement()))
                        .map(relocation -> relocation + " and deploy again")
                        .orElse("let the service run on that node")
                + ", or set x-disposable: true on the volume to start with an empty one";
    }
}
