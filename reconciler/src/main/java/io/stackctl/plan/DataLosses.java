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
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeReasons;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the stored data that a plan detaches or hides, by comparing what each mount contains before and after. */
final class DataLosses {
    /** Names that are safe in a suggested command. */
    private static final Pattern SHELL_SAFE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");

    /**
     * Data that a service can no longer reach at {@code path}.
     *
     * @param replacement the only volume that is mounted in its place
     */
    private record Unreachable(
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

    private final ClusterState state;
    private final List<PlannedService> planned;
    private final List<ServiceSpec> newServices;
    private final String rollbackCommand;
    private final List<DataLoss> losses = new ArrayList<>();

    private DataLosses(ClusterState state, List<PlannedService> planned, String rollbackCommand) {
        this.state = state;
        this.planned = planned;
        this.newServices = planned.stream()
                .filter(PlannedService::isNew)
                .map(PlannedService::spec)
                .toList();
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

    private static List<Service> prunedServices(PlanDraft draft) {
        List<Service> pruned = new ArrayList<>();
        for (PlanStep step : draft.steps) {
            if (step instanceof PlanStep.Remove && step.subject().kind() == ObjectKind.SERVICE) {
                Owners.service(draft.state(), step.subject().name()).ifPresent(pruned::add);
            }
        }
        return pruned;
    }

    private void checkStack(String stack, List<Service> pruned) {
        List<LocalVolume> usedByStack = newServices.isEmpty() ? List.of() : volumesUsedByStack(stack);
        List<MountContent> prunedData = new ArrayList<>();
        pruned.forEach(service -> prunedData.addAll(MountContent.of(state.spec(service))));
        for (PlannedService service : planned) {
            if (!service.isNew()) {
                checkChanged(service.before().orElseThrow(), service.spec());
                continue;
            }
            // A renamed service inherits the data of the pruned service, not of an earlier service with its new name.
            boolean renamed = prunedData.stream().anyMatch(data -> mounts(service.spec(), data.volume()));
            if (!renamed) {
                checkCreated(service.spec(), usedByStack);
            }
        }
        pruned.forEach(this::checkRemoved);
        losses.addAll(WritableUploadLosses.of(state, planned));
    }

    /**
     * Returns the volumes that the stack's services have used. Volumes that another stack owns are excluded, because
     * full service names are ambiguous: service c of stack a_b and service b_c of stack a are both a_b_c.
     */
    private List<LocalVolume> volumesUsedByStack(String stack) {
        String prefix = stack + "_";
        List<LocalVolume> used = new ArrayList<>();
        for (LocalVolume volume : state.volumes()) {
            String owner = volume.owner().orElse("");
            boolean ownedByAnotherStack = !owner.isEmpty() && !owner.equals(stack);
            if (!ownedByAnotherStack
                    && volume.claims().keys().anyMatch(claim -> claim.service().startsWith(prefix))) {
                used.add(volume);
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
                MountContent.of(running).forEach(data -> compare(live, running, data, wanted));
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
            if (task.occupiesSlot() && !keys.contains(task.spec())) {
                keys.add(task.spec());
            }
        }
        return keys.stream()
                .map(state::spec)
                .map(AnonymousVolumes::withNamedVolumes)
                .toList();
    }

    private void compare(Service live, ServiceSpec running, MountContent data, ServiceSpec wanted) {
        // Ignore a change of the replica count: scaling down retains the removed replicas' volumes for a later
        // scale-up.
        boolean bothReplicated = running.mode() instanceof Mode.Replicated && wanted.mode() instanceof Mode.Replicated;
        List<MountContent> after = MountContent.of(bothReplicated ? wanted.withMode(running.mode()) : wanted);
        if (!staysAtItsPath(data, after) && !becomesDisposable(data, wanted)) {
            explainDetached(data, after).ifPresent(detached -> addIfUsed(live, detached));
            return;
        }
        for (MountSpec mount : wanted.container().mounts()) {
            String path = MountContent.normalize(mount.target());
            if (path.equals(data.target()) || !isVisible(data, path, running)) {
                continue;
            }
            boolean showsSameDirectory = mountedAt(path, after).stream().anyMatch(other -> data.sameAt(path, other));
            if (!showsSameDirectory) {
                addIfUsed(live, Unreachable.hidden(data, path));
            }
        }
    }

    private static boolean staysAtItsPath(MountContent data, List<MountContent> after) {
        return after.stream().anyMatch(other -> data.sameAt(data.target(), other));
    }

    private static boolean becomesDisposable(MountContent data, ServiceSpec wanted) {
        return VolumeWarnings.namedVolumes(wanted)
                .anyMatch(volume -> volume.disposable()
                        && volume.name().equals(Optional.of(data.volume()))
                        && MountContent.normalize(volume.target()).equals(data.target()));
    }

    /** Whether the spec's containers see the data at the path, and not another mount. */
    private static boolean isVisible(MountContent data, String path, ServiceSpec spec) {
        return data.covers(path)
                && spec.container().mounts().stream()
                        .map(MountSpec::target)
                        .map(MountContent::normalize)
                        .noneMatch(target ->
                                target.length() > data.target().length() && (path + "/").startsWith(target + "/"));
    }

    /** Returns empty if the service only stops reading a volume that the stack still mounts. */
    private Optional<Unreachable> explainDetached(MountContent data, List<MountContent> after) {
        Optional<MountContent> remounted = firstMountOf(data.volume(), after);
        if (remounted.isPresent()) {
            String newPath = remounted.get().target();
            String cause = newPath.equals(data.target())
                    ? "another directory of volume " + data.volume() + " is mounted there"
                    : "volume " + data.volume() + " moves to " + newPath;
            return Optional.of(Unreachable.detached(data, cause));
        }
        List<MountContent> replacements = mountedAt(data.target(), after);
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
            for (MountContent data : MountContent.of(running)) {
                Optional<ServiceSpec> successor = successorFor(data);
                if (successor.isPresent()) {
                    compare(live, running, data, AnonymousVolumes.withNamedVolumes(successor.get()));
                    continue;
                }
                boolean newServiceUsesPath = newServices.stream().anyMatch(spec -> hasMountAt(spec, data.target()));
                if (newServiceUsesPath || !stillMounted(data.volume())) {
                    String cause = "the service is removed, and no new service mounts volume " + data.volume();
                    addIfUsed(live, Unreachable.detached(data, cause));
                }
            }
        }
    }

    /** A new service that mounts the data's volume, preferably at the same path. */
    private Optional<ServiceSpec> successorFor(MountContent data) {
        return newServices.stream()
                .filter(spec -> mounts(spec, data.volume()))
                .max(Comparator.comparing(spec -> staysAtItsPath(data, MountContent.of(spec))));
    }

    private static boolean hasMountAt(ServiceSpec spec, String path) {
        return spec.container().mounts().stream()
                .anyMatch(mount -> MountContent.normalize(mount.target()).equals(path));
    }

    /**
     * Checks a new service against the volumes of an earlier service of the same name. After {@code stackctl rm}, only
     * the claims in the volume records show which volumes that service used.
     */
    private void checkCreated(ServiceSpec spec, List<LocalVolume> usedByStack) {
        var firstReplica = new LocalVolume.Claim(spec.name(), 1);
        List<LocalVolume> usedBefore = usedByStack.stream()
                .filter(volume -> volume.claims().contains(firstReplica))
                .toList();
        List<MountContent> mounted = MountContent.of(spec);
        for (LocalVolume volume : usedBefore) {
            Optional<MountContent> data = firstMountOf(volume.name(), mounted);
            if (data.isEmpty()) {
                add(spec.name(), leftByEarlierService(volume.name()), volume.nodes());
                continue;
            }
            for (MountContent inner : mounted) {
                String path = inner.target();
                if (data.get().covers(path) && areAllNew(mountedAt(path, mounted), usedBefore)) {
                    add(spec.name(), Unreachable.hidden(data.get(), path), volume.nodes());
                }
            }
        }
    }

    /** The path is empty, because the volume's record does not show where it was mounted. */
    private static Unreachable leftByEarlierService(String volume) {
        boolean dataDirectory = volume.contains("_path.");
        return Unreachable.detached(
                new MountContent("", volume, "", false, !dataDirectory),
                "an earlier service of this name used volume " + volume + ", which is not mounted now");
    }

    private static boolean areAllNew(List<MountContent> mounts, List<LocalVolume> usedBefore) {
        return usedBefore.stream()
                .allMatch(volume -> firstMountOf(volume.name(), mounts).isEmpty());
    }

    /** One path may have a separate volume per replica. */
    private static List<MountContent> mountedAt(String path, List<MountContent> mounts) {
        return mounts.stream().filter(mount -> mount.target().equals(path)).toList();
    }

    private static Optional<MountContent> firstMountOf(String volume, List<MountContent> mounts) {
        return mounts.stream().filter(mount -> mount.volume().equals(volume)).findFirst();
    }

    private boolean stillMounted(String volume) {
        return planned.stream().anyMatch(service -> mounts(service.spec(), volume));
    }

    private static boolean mounts(ServiceSpec spec, String volume) {
        return MountContent.of(spec).stream().anyMatch(data -> data.volume().equals(volume));
    }

    /** Records a data loss, unless no task has used the volume yet. */
    private void addIfUsed(Service live, Unreachable loss) {
        Optional<LocalVolume> recorded = state.volumes().get(loss.data().volume());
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
        return !hasCopies && state.specs().values().noneMatch(spec -> mounts(spec, volume));
    }

    private static boolean isExportable(MountContent data) {
        return data.transferable()
                && data.subpath().isEmpty()
                && SHELL_SAFE_NAME.matcher(data.volume()).matches();
    }
}
