package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.volume.VolumeReasons;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the stored data that a plan detaches or hides, by comparing what each mount contains before and after. */
final class DataLosses {
    /** Names that are safe in a suggested command. */
    private static final Pattern SHELL_SAFE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");

    /**
     * Data that a service can no longer reach at {@code path}.
     *
     * @param replacement the only volume that is mounted in its place
     */
    record Unreachable(
            DataLoss.Kind kind, String path, MountContent data, String cause, Optional<MountContent> replacement) {
        static Unreachable detached(MountContent data, String cause) {
            return new Unreachable(DataLoss.Kind.DETACHED, data.target(), data, cause, Optional.empty());
        }

        static Unreachable replaced(MountContent data, MountContent replacement) {
            String cause = "volume " + replacement.volume() + " replaces volume " + data.volume();
            return new Unreachable(DataLoss.Kind.DETACHED, data.target(), data, cause, Optional.of(replacement));
        }

        static Unreachable hidden(MountContent data, String path) {
            String cause = "a new mount hides any files that volume " + data.volume() + " has there";
            return new Unreachable(DataLoss.Kind.HIDDEN, path, data, cause, Optional.empty());
        }
    }

    /** Data that the named service, which may be pruned or new, can no longer reach. */
    record Finding(String service, Unreachable loss) {}

    private record NewService(ServiceSpec spec, MountTable mounts) {}

    private final ClusterState state;
    private final List<PlannedService> planned;
    private final Map<String, List<NewService>> newServicesByVolume = new TreeMap<>();
    private final Set<String> pathsOfNewServices = new TreeSet<>();
    private final String rollbackCommand;
    private final List<DataLoss> losses = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private boolean includesOutdatedTasks = true;

    // These are computed on demand, because most plans lose nothing.
    private @Nullable Set<String> plannedVolumes;
    private @Nullable Set<String> volumesOfStoredSpecs;

    private DataLosses(ClusterState state, List<PlannedService> planned, String rollbackCommand) {
        this.state = state;
        this.planned = planned;
        this.rollbackCommand = rollbackCommand;
    }

    /** Returns the data losses that a deploy or a rollback would cause. */
    static List<DataLoss> of(PlanDraft draft) {
        String stack = draft.spec().name();
        String toRevision =
                draft.revision().map(revision -> " --to " + revision.number()).orElse("");
        var finder = new DataLosses(draft.state(), draft.planned, "stackctl rollback " + stack + toRevision);
        finder.checkStack(stack, prunedServices(draft));
        return finder.result();
    }

    /** Returns the data losses that a change to one service would cause. */
    static List<DataLoss> of(ClusterState state, Service live, ServiceSpec wanted) {
        var finder = new DataLosses(state, List.of(), "stackctl service rollback " + live.name());
        finder.checkChanged(live, wanted);
        return finder.result();
    }

    /**
     * Returns the data that the draft itself detaches or hides. This omits what only the outdated tasks of an unfinished
     * update still mount, because an earlier change gave that up.
     */
    static List<Finding> newlyUnreachable(PlanDraft draft) {
        var finder = new DataLosses(draft.state(), draft.planned, "");
        finder.includesOutdatedTasks = false;
        finder.checkStack(draft.stackName(), prunedServices(draft));
        return finder.findings;
    }

    static List<Service> prunedServices(PlanDraft draft) {
        List<Service> pruned = new ArrayList<>();
        for (PlanStep step : draft.steps) {
            if (step instanceof PlanStep.Remove && step.subject().kind() == ObjectKind.SERVICE) {
                draft.liveService(step.subject().name()).ifPresent(pruned::add);
            }
        }
        return pruned;
    }

    private void checkStack(String stack, List<Service> pruned) {
        Map<String, List<LocalVolume>> usedByService =
                planned.stream().noneMatch(PlannedService::isNew) ? new TreeMap<>() : volumesOfFirstReplicas(stack);
        Set<String> prunedVolumes = volumesOf(pruned.stream().map(state::spec));
        for (PlannedService service : planned) {
            if (!service.isNew()) {
                checkChanged(service.before().orElseThrow(), service.spec());
                continue;
            }
            var mounts = new MountTable(service.spec());
            addNewService(new NewService(service.spec(), mounts));
            // A renamed service inherits the data of the pruned service, not of an earlier service with its new name.
            boolean renamed = mounts.volumes().stream().anyMatch(prunedVolumes::contains);
            if (!renamed) {
                checkCreated(
                        service.spec(),
                        mounts,
                        usedByService.getOrDefault(service.spec().name(), List.of()));
            }
        }
        pruned.forEach(this::checkRemoved);
        losses.addAll(WritableUploadLosses.of(state, planned));
    }

    private void addNewService(NewService service) {
        service.mounts()
                .volumes()
                .forEach(volume -> newServicesByVolume
                        .computeIfAbsent(volume, _ -> new ArrayList<>())
                        .add(service));
        service.spec()
                .container()
                .mounts()
                .forEach(mount -> pathsOfNewServices.add(MountContent.normalize(mount.target())));
    }

    /**
     * Returns the volumes that each service's first replica has used. Volumes that another stack owns are excluded, because
     * full service names are ambiguous: service c of stack a_b and service b_c of stack a are both a_b_c.
     */
    private Map<String, List<LocalVolume>> volumesOfFirstReplicas(String stack) {
        var used = new TreeMap<String, List<LocalVolume>>();
        for (LocalVolume volume : state.volumes()) {
            String owner = volume.owner().orElse("");
            boolean ownedByAnotherStack = !owner.isEmpty() && !owner.equals(stack);
            if (!ownedByAnotherStack && !volume.isUnwritten()) {
                volume.claims()
                        .keys()
                        .filter(claim -> claim.slot() == 1 && claim.service().startsWith(stack + "_"))
                        .forEach(claim -> used.computeIfAbsent(claim.service(), _ -> new ArrayList<>())
                                .add(volume));
            }
        }
        return used;
    }

    private List<DataLoss> result() {
        return losses.stream().distinct().toList();
    }

    private void checkChanged(Service live, ServiceSpec planned) {
        losses.addAll(DiscardedVolumes.ofChangedService(state, live, planned));
        ServiceSpec wanted = AnonymousVolumes.withNamedVolumes(planned);
        for (ServiceSpec running : specsInUse(live)) {
            if (!running.container().equals(wanted.container())) {
                var before = new MountTable(running);
                MountTable after = mountsAfter(running, wanted);
                before.contents().forEach(data -> compare(live, before, data, after));
            }
        }
    }

    /**
     * Returns the service's spec and the specs of its tasks, because during an unfinished update some tasks still have
     * the mounts of an earlier spec.
     */
    private List<ServiceSpec> specsInUse(Service live) {
        List<SpecKey> keys = new ArrayList<>(List.of(live.spec()));
        for (Task task : state.tasks().of(live.id())) {
            if (includesOutdatedTasks && task.occupiesSlot() && !keys.contains(task.spec())) {
                keys.add(task.spec());
            }
        }
        return keys.stream()
                .map(state::spec)
                .map(AnonymousVolumes::withNamedVolumes)
                .toList();
    }

    /** Ignores a change of the replica count: scaling down retains the removed replicas' volumes for a later scale-up. */
    private static MountTable mountsAfter(ServiceSpec running, ServiceSpec wanted) {
        boolean bothReplicated = running.mode() instanceof Mode.Replicated && wanted.mode() instanceof Mode.Replicated;
        return new MountTable(bothReplicated ? wanted.withMode(running.mode()) : wanted);
    }

    private void compare(Service live, MountTable before, MountContent data, MountTable after) {
        if (!after.keepsAtItsPath(data) && !after.hasAsDisposable(data)) {
            explainDetached(data, after).ifPresent(detached -> addIfUsed(live, detached));
            return;
        }
        for (String path : after.pathsInside(data)) {
            if (!before.hides(data, path) && !after.shows(data, path)) {
                addIfUsed(live, Unreachable.hidden(data, path));
            }
        }
    }

    /** Returns empty if the service only stops reading a volume that the stack still mounts. */
    private Optional<Unreachable> explainDetached(MountContent data, MountTable after) {
        Optional<MountContent> remounted = after.firstMountOf(data.volume());
        if (remounted.isPresent()) {
            String newPath = remounted.get().target();
            String cause = newPath.equals(data.target())
                    ? "another directory of volume " + data.volume() + " is mounted there"
                    : "volume " + data.volume() + " moves to " + newPath;
            return Optional.of(Unreachable.detached(data, cause));
        }
        List<MountContent> replacements = after.at(data.target());
        if (replacements.size() == 1) {
            return Optional.of(Unreachable.replaced(data, replacements.getFirst()));
        }
        if (replacements.isEmpty() && data.readOnly() && stillMounted(data.volume())) {
            return Optional.empty();
        }
        return Optional.of(Unreachable.detached(data, "volume " + data.volume() + " is no longer mounted"));
    }

    /**
     * Checks a service that the plan removes. If a new service mounts the same volume, it is treated as a rename of the
     * removed service.
     */
    private void checkRemoved(Service live) {
        losses.addAll(DiscardedVolumes.ofRemovedService(state, live));
        for (ServiceSpec running : specsInUse(live)) {
            var before = new MountTable(running);
            var afterBySuccessor = new TreeMap<String, MountTable>();
            for (MountContent data : before.contents()) {
                Optional<ServiceSpec> successor = successorFor(data);
                if (successor.isPresent()) {
                    MountTable after = afterBySuccessor.computeIfAbsent(
                            successor.get().name(),
                            _ -> mountsAfter(running, AnonymousVolumes.withNamedVolumes(successor.get())));
                    compare(live, before, data, after);
                    continue;
                }
                if (pathsOfNewServices.contains(data.target()) || !stillMounted(data.volume())) {
                    String cause = "the service is removed, and no new service mounts volume " + data.volume();
                    addIfUsed(live, Unreachable.detached(data, cause));
                }
            }
        }
    }

    /** A new service that mounts the data's volume, preferably at the same path. */
    private Optional<ServiceSpec> successorFor(MountContent data) {
        return newServicesByVolume.getOrDefault(data.volume(), List.of()).stream()
                .max(Comparator.comparing(service -> service.mounts().keepsAtItsPath(data)))
                .map(NewService::spec);
    }

    /**
     * Checks a new service against the volumes of an earlier service of the same name. After {@code stackctl rm}, only
     * the claims in the volume records show which volumes that service used.
     */
    private void checkCreated(ServiceSpec spec, MountTable mounts, List<LocalVolume> usedBefore) {
        String service = spec.name();
        var usedNames = new TreeSet<String>();
        usedBefore.forEach(volume -> usedNames.add(volume.name()));
        for (LocalVolume volume : usedBefore) {
            Optional<MountContent> data = mounts.firstMountOf(volume.name());
            if (data.isEmpty()) {
                add(service, leftByEarlierService(volume.name()), volume.nodes());
                continue;
            }
            for (String path : mounts.pathsInside(data.get())) {
                if (areNewVolumes(mounts.at(path), usedNames) && !mayFollowDown(spec, data.get(), path)) {
                    add(service, Unreachable.hidden(data.get(), path), volume.nodes());
                }
            }
        }
    }

    /**
     * Whether the mount that hides a part of a bound directory may only seem new: {@code down --volumes} keeps the
     * directory, and deletes a volume inside it together with its record.
     */
    private static boolean mayFollowDown(ServiceSpec spec, MountContent outer, String path) {
        return isBoundDirectory(spec, outer.target()) && !isBoundDirectory(spec, path);
    }

    private static boolean isBoundDirectory(ServiceSpec spec, String path) {
        return ArchiveConfigs.projectVolumes(spec.container()).stream()
                .anyMatch(mount -> MountContent.normalize(mount.target()).equals(path));
    }

    /** The path is empty, because the volume's record does not show where it was mounted. */
    private static Unreachable leftByEarlierService(String volume) {
        boolean dataDirectory = volume.contains("_path.");
        return Unreachable.detached(
                new MountContent("", volume, "", false, !dataDirectory),
                "an earlier service of this name used volume " + volume + ", which is not mounted now");
    }

    private static boolean areNewVolumes(List<MountContent> mounts, Set<String> usedBefore) {
        return !mounts.isEmpty() && mounts.stream().map(MountContent::volume).noneMatch(usedBefore::contains);
    }

    private boolean stillMounted(String volume) {
        if (plannedVolumes == null) {
            plannedVolumes = volumesOf(planned.stream().map(PlannedService::spec));
        }
        return plannedVolumes.contains(volume);
    }

    private boolean isInStoredSpec(String volume) {
        if (volumesOfStoredSpecs == null) {
            volumesOfStoredSpecs = volumesOf(state.specs().values());
        }
        return volumesOfStoredSpecs.contains(volume);
    }

    private static Set<String> volumesOf(Stream<ServiceSpec> specs) {
        return specs.flatMap(spec -> MountContent.of(spec).stream())
                .map(MountContent::volume)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Records a data loss, unless no task has used the volume yet, or it has only the project's files. */
    private void addIfUsed(Service live, Unreachable loss) {
        Optional<LocalVolume> recorded = state.volumes().get(loss.data().volume());
        if (recorded.filter(LocalVolume::isUnwritten).isPresent()) {
            return;
        }
        if (recorded.isPresent() && !recorded.get().nodes().isEmpty()) {
            add(live.name(), loss, recorded.get().nodes());
            return;
        }
        SortedSet<NodeId> taskNodes = nodesThatMayHaveData(live);
        if (!taskNodes.isEmpty()) {
            add(live.name(), loss, loss.data().transferable() ? taskNodes : List.of());
        }
    }

    private SortedSet<NodeId> nodesThatMayHaveData(Service live) {
        var nodes = new TreeSet<NodeId>();
        for (Task task : state.tasks().of(live.id())) {
            // A blocked task counts: it may be waiting for the volume's previous writer on its node.
            boolean onlyPrepared =
                    task.desired() == Desired.READY && task.waiting().isEmpty();
            if (!onlyPrepared && task.phase() != Phase.REJECTED) {
                task.node().ifPresent(nodes::add);
            }
        }
        return nodes;
    }

    private void add(String service, Unreachable loss, Collection<NodeId> nodes) {
        List<String> hostnames = nodes.stream()
                .map(node -> VolumeReasons.name(state, node))
                .sorted()
                .toList();
        String recovery = recoveryCommand(loss, nodes.size());
        findings.add(new Finding(service, loss));
        losses.add(new DataLoss(
                loss.kind(), service, loss.path(), loss.data().volume(), hostnames, loss.cause(), recovery));
    }

    private String recoveryCommand(Unreachable loss, int copies) {
        String volume = loss.data().volume();
        if (!isExportable(loss.data()) || copies != 1) {
            return loss.data().target().isEmpty() ? "stackctl volume inspect " + volume : rollbackCommand;
        }
        boolean mayBeInUse = loss.kind() == DataLoss.Kind.HIDDEN || stillMounted(volume);
        String export = "stackctl volume export " + (mayBeInUse ? "--live " : "");
        Optional<MountContent> replacement = loss.replacement();
        if (replacement.isPresent()
                && isExportable(replacement.get())
                && isUnused(replacement.get().volume())) {
            return export + volume + " | stackctl volume import --replace "
                    + replacement.get().volume();
        }
        return export + "-o " + volume + ".tar " + volume;
    }

    /** A volume that has been used, as before a rollback, may hold the real data, so no advice overwrites it. */
    private boolean isUnused(String volume) {
        boolean hasCopies = state.volumes()
                .get(volume)
                .filter(known -> !known.copies().isEmpty())
                .isPresent();
        return !hasCopies && !isInStoredSpec(volume);
    }

    private static boolean isExportable(MountContent data) {
        return data.transferable()
                && data.subpath().isEmpty()
                && SHELL_SAFE_NAME.matcher(data.volume()).matches();
    }
}
