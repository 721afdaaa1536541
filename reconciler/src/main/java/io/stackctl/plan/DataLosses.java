package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeReasons;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the stored data that a plan detaches or hides, by comparing what each mount contains before and after. */
final class DataLosses {
    /** Names that are safe in a suggested command. */
    private static final Pattern SHELL_SAFE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");

    private final ClusterState state;
    private final List<PlannedService> planned;
    private final String rollbackCommand;
    private final List<DataLoss> losses = new ArrayList<>();

    private DataLosses(ClusterState state, List<PlannedService> planned, String rollbackCommand) {
        this.state = state;
        this.planned = planned;
        this.rollbackCommand = rollbackCommand;
    }

    /** Returns the data losses that a deploy or a rollback would cause. */
    static List<DataLoss> of(PlanDraft draft) {
        var finder = new DataLosses(
                draft.state(),
                draft.planned,
                "stackctl rollback " + draft.spec().name()
                        + draft.revision()
                                .map(revision -> " --to " + revision.number())
                                .orElse(""));
        var previouslyClaimed =
                draft.planned.stream().anyMatch(service -> service.before().isEmpty())
                        ? volumesUsedByStack(draft.state(), draft.spec().name())
                        : List.<LocalVolume>of();
        var pruned = draft.steps.stream()
                .filter(step ->
                        step instanceof PlanStep.Remove && step.subject().kind() == ObjectKind.SERVICE)
                .flatMap(step -> Owners.service(draft.state(), step.subject().name()).stream())
                .toList();
        var inherited = pruned.stream()
                .flatMap(live -> MountContent.of(draft.state().spec(live)).stream())
                .map(MountContent::volume)
                .toList();
        for (var service : draft.planned) {
            if (service.before().isPresent()) {
                finder.checkChanged(service.before().get(), service.spec());
            } else if (inherited.stream().noneMatch(volume -> mounts(service.spec(), volume))) {
                // Skipped for a renamed service, which inherits the data of the pruned service, not of an earlier
                // service that had its new name.
                finder.checkCreated(service, previouslyClaimed);
            }
        }
        pruned.forEach(finder::checkRemoved);
        finder.losses.addAll(WritableUploadLosses.of(draft.state(), draft.planned));
        return finder.result();
    }

    /** Returns the data losses that a change to one service would cause. */
    static List<DataLoss> of(ClusterState state, Service live, ServiceSpec wanted) {
        var finder = new DataLosses(state, List.of(), "stackctl service rollback " + live.name());
        finder.checkChanged(live, wanted);
        return finder.result();
    }

    /**
     * Returns the volumes that the stack's services have used. Volumes that another stack owns are excluded, because
     * full service names are ambiguous: service c of stack a_b and service b_c of stack a are both a_b_c.
     */
    private static List<LocalVolume> volumesUsedByStack(ClusterState state, String stack) {
        var prefix = stack + "_";
        return state.volumes()
                .values()
                .filter(volume -> volume.owner()
                        .filter(owner -> !owner.isEmpty() && !owner.equals(stack))
                        .isEmpty())
                .filter(volume ->
                        volume.claims().keys().anyMatch(claim -> claim.service().startsWith(prefix)))
                .toList();
    }

    private List<DataLoss> result() {
        return losses.stream().distinct().toList();
    }

    private void checkChanged(Service live, ServiceSpec planned) {
        losses.addAll(DiscardedVolumes.ofChangedService(state, live, planned));
        var wanted = AnonymousVolumes.withNamedVolumes(planned);
        for (var running : specsInUse(live)) {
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
        return Stream.concat(
                        Stream.of(live.spec()),
                        state.tasks()
                                .of(live.id())
                                .values()
                                .filter(Task::staying)
                                .map(Task::spec))
                .distinct()
                .map(state::spec)
                .map(AnonymousVolumes::withNamedVolumes)
                .toList();
    }

    private void compare(Service live, ServiceSpec running, MountContent data, ServiceSpec wanted) {
        // Ignore a change of the replica count: scaling down retains the removed replicas' volumes for a later
        // scale-up.
        boolean bothReplicated = running.mode() instanceof Mode.Replicated && wanted.mode() instanceof Mode.Replicated;
        var after = MountContent.of(bothReplicated ? wanted.withMode(running.mode()) : wanted);
        if (after.stream().noneMatch(other -> data.sameAt(data.target(), other)) && !becomesDisposable(data, wanted)) {
            addDetached(live, data, after);
            return;
        }
        for (var mount : wanted.container().mounts()) {
            var path = MountContent.normalize(mount.target());
            boolean same = after.stream().anyMatch(other -> other.target().equals(path) && data.sameAt(path, other));
            if (!same && !path.equals(data.target()) && isVisible(data, path, running)) {
                add(DataLoss.Kind.HIDDEN, live, path, data, hiddenCause(data), Optional.empty());
            }
        }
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

    private void addDetached(Service live, MountContent data, List<MountContent> after) {
        var moved = after.stream()
                .filter(other -> other.volume().equals(data.volume()))
                .findFirst();
        if (moved.isPresent()) {
            var cause = moved.get().target().equals(data.target())
                    ? "another directory of volume " + data.volume() + " is mounted there"
                    : "volume " + data.volume() + " moves to " + moved.get().target();
            add(DataLoss.Kind.DETACHED, live, data.target(), data, cause, Optional.empty());
            return;
        }
        var successors = after.stream()
                .filter(other -> other.target().equals(data.target()))
                .toList();
        var successor = successors.stream().findFirst().filter(_ -> successors.size() == 1);
        if (!successors.isEmpty() || !data.readOnly() || !stillMounted(data.volume())) {
            var cause = successor
                    .map(other -> "volume " + other.volume() + " replaces volume " + data.volume())
                    .orElse("volume " + data.volume() + " is no longer mounted");
            add(DataLoss.Kind.DETACHED, live, data.target(), data, cause, successor);
        }
    }

    /**
     * Checks a service that the plan removes. If a new service mounts the same volume, it is treated as a rename of the
     * removed service.
     */
    private void checkRemoved(Service live) {
        losses.addAll(DiscardedVolumes.ofRemovedService(state, live));
        var created = planned.stream()
                .filter(service -> service.before().isEmpty())
                .map(PlannedService::spec)
                .toList();
        for (var running : specsInUse(live)) {
            for (var data : MountContent.of(running)) {
                var successor = created.stream()
                        .filter(spec -> mounts(spec, data.volume()))
                        .max(Comparator.comparing(spec ->
                                MountContent.of(spec).stream().anyMatch(other -> data.sameAt(data.target(), other))));
                if (successor.isPresent()) {
                    compare(live, running, data, AnonymousVolumes.withNamedVolumes(successor.get()));
                } else if (!stillMounted(data.volume())
                        || created.stream().anyMatch(spec -> hasMountAt(spec, data.target()))) {
                    var cause = "the service is removed, and no new service mounts volume " + data.volume();
                    add(DataLoss.Kind.DETACHED, live, data.target(), data, cause, Optional.empty());
                }
            }
        }
    }

    private static boolean hasMountAt(ServiceSpec spec, String path) {
        return spec.container().mounts().stream()
                .anyMatch(mount -> MountContent.normalize(mount.target()).equals(path));
    }

    /**
     * Checks a new service against the volumes of an earlier service of the same name. After {@code stackctl rm}, only
     * the claims in the volume records show which volumes that service used.
     */
    private void checkCreated(PlannedService service, List<LocalVolume> previouslyClaimed) {
        var name = service.spec().name();
        var mounted = MountContent.of(service.spec());
        var claimed = previouslyClaimed.stream()
                .filter(volume -> volume.claims().contains(new LocalVolume.Claim(name, 1)))
                .toList();
        for (var volume : claimed) {
            var data = mounted.stream()
                    .filter(mount -> mount.volume().equals(volume.name()))
                    .findFirst();
            if (data.isEmpty()) {
                var unmounted = new MountContent(
                        "", volume.name(), "", false, !volume.name().contains("_path."));
                var cause =
                        "an earlier service of this name used volume " + volume.name() + ", which is not mounted now";
                add(DataLoss.Kind.DETACHED, name, "", unmounted, volume.nodes(), cause, Optional.empty());
                continue;
            }
            mounted.stream()
                    .filter(inner -> data.get().covers(inner.target()))
                    // One path may have a separate volume per replica; skip the path if any of them was used before.
                    .filter(inner -> mounted.stream()
                            .filter(other -> other.target().equals(inner.target()))
                            .noneMatch(other -> claimed.stream()
                                    .anyMatch(known -> known.name().equals(other.volume()))))
                    .forEach(inner -> add(
                            DataLoss.Kind.HIDDEN,
                            name,
                            inner.target(),
                            data.get(),
                            volume.nodes(),
                            hiddenCause(data.get()),
                            Optional.empty()));
        }
    }

    private static String hiddenCause(MountContent data) {
        return "a new mount hides any files that volume " + data.volume() + " has there";
    }

    private boolean stillMounted(String volume) {
        return planned.stream().anyMatch(service -> mounts(service.spec(), volume));
    }

    private static boolean mounts(ServiceSpec spec, String volume) {
        return MountContent.of(spec).stream().anyMatch(data -> data.volume().equals(volume));
    }

    /** Records a data loss, unless no task has used the volume yet. */
    private void add(
            DataLoss.Kind kind,
            Service live,
            String path,
            MountContent data,
            String cause,
            Optional<MountContent> successor) {
        var nodes = new TreeSet<NodeId>();
        state.volumes().get(data.volume()).ifPresent(volume -> nodes.addAll(volume.nodes()));
        boolean located = !nodes.isEmpty();
        if (!located) {
            state.tasks()
                    .of(live.id())
                    .values()
                    // Include blocked tasks: they may be waiting for the volume's previous writer, so their node may
                    // have data.
                    .filter(task ->
                            (task.desired() != Desired.READY || task.waiting().isPresent())
                                    && task.phase() != Phase.REJECTED)
                    .forEach(task -> task.node().ifPresent(nodes::add));
        }
        if (!nodes.isEmpty()) {
            add(
                    kind,
                    live.name(),
                    path,
                    data,
                    located || data.transferable() ? nodes : new TreeSet<>(),
                    cause,
                    successor);
        }
    }

    private void add(
            DataLoss.Kind kind,
            String service,
            String path,
            MountContent data,
            SortedSet<NodeId> nodes,
            String cause,
            Optional<MountContent> successor) {
        var names = nodes.stream()
                .map(node -> VolumeReasons.name(state, node))
                .sorted()
                .toList();
        losses.add(
                new DataLoss(kind, service, path, data.volume(), names, cause, recovery(kind, data, names, successor)));
    }

    private String recovery(
            DataLoss.Kind kind, MountContent data, List<String> nodes, Optional<MountContent> successor) {
        if (!isExportable(data) || nodes.size() != 1) {
            return data.target().isEmpty() ? "stackctl volume inspect " + data.volume() : rollbackCommand;
        }
        boolean mayBeInUse = kind == DataLoss.Kind.HIDDEN || stillMounted(data.volume());
        var export = "stackctl volume export " + (mayBeInUse ? "--live " : "");
        return successor
                .filter(DataLosses::isExportable)
                .map(next -> export + data.volume() + " | stackctl volume import --replace " + next.volume())
                .orElse(export + "-o " + data.volume() + ".tar " + data.volume());
    }

    private static boolean isExportable(MountContent data) {
        return data.transferable()
                && data.subpath().isEmpty()
                && SHELL_SAFE_NAME.matcher(data.volume()).matches();
    }
}
