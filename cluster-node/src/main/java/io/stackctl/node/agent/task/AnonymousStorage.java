package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.Aside;
import io.stackctl.node.agent.volume.FileSet;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.agent.volume.VolumeOrigin;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.spec.SystemPaths;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Takes the anonymous volumes of one task from its container's creation to its removal. Used by one runner thread. */
final class AnonymousStorage {
    private final TaskRunnerContext context;
    private final ImageContents images;

    /** The paths whose volume was emptied for this task, which must not happen twice if the engine fills in nothing. */
    private final Set<String> refilled = new HashSet<>();

    AnonymousStorage(TaskRunnerContext context) {
        this.context = context;
        this.images = new ImageContents(context);
    }

    private interface Work<T> {
        T run(SlotVolumes slot) throws RuntimeFailure, IOException;
    }

    private static <T> T locked(SlotVolumes slot, Work<T> work) throws RuntimeFailure {
        synchronized (slot.lock()) {
            try {
                return work.run(slot);
            } catch (IOException failure) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.BROKEN,
                        "cannot keep the anonymous volumes of " + slot.service() + ": " + failure.getMessage());
            }
        }
    }

    /** Empty if the task's anonymous volumes are deleted with it. */
    private Optional<SlotVolumes> slotOf(TaskAssignment task) {
        return AnonymousVolumes.generation(task.spec()) > 0
                ? SlotVolumes.ofAnyService(context, task)
                : SlotVolumes.of(context, task);
    }

    /**
     * Gives a plain service's anonymous volumes their names. It refuses an image that does not fit the replica's data, which is before
     * the old task stops.
     */
    ContainerDefinition beforeCreation(TaskAssignment task, ContainerDefinition container) throws RuntimeFailure {
        ServiceSpec spec = task.spec();
        Set<String> paths = AnonymousVolumes.unmountedImagePaths(
                spec,
                images.withoutFiles(spec.container().image(), release(task)).volumes());
        paths.addAll(AnonymousVolumes.declaredPaths(spec));
        paths.addAll(AnonymousVolumes.paths(spec));
        Optional<SlotVolumes> kept = paths.isEmpty() ? Optional.empty() : slotOf(task);
        if (kept.isEmpty()) {
            return container;
        }
        return locked(kept.get(), slot -> {
            List<ContainerState> running = slot.running();
            var checked = new TreeSet<>(paths);
            // The managers may not know yet that the old image's volume has data.
            running.forEach(other -> checked.addAll(AnonymousVolumes.unmountedImagePaths(
                    spec, other.anonymousVolumes().keySet())));
            for (String path : checked) {
                requireFittingImage(slot, task, path, currentVolume(slot, task, running, path));
            }
            if (AnonymousVolumes.generation(spec) > 0) {
                return container;
            }
            var mounts = new ArrayList<>(container.mounts());
            for (String path : paths) {
                MountSpec mount = mounts.stream()
                        .filter(other ->
                                AnonymousVolumes.normalizePath(other.target()).equals(path))
                        .findFirst()
                        .orElseGet(() -> MountSpec.Volume.anonymous(path));
                mounts.remove(mount);
                mounts.add(mount instanceof MountSpec.Volume volume ? named(slot, task, running, path, volume) : mount);
            }
            return container
                    .withMounts(mounts)
                    .withLabel(Labels.VOLUME_GENERATION, Integer.toString(AnonymousVolumes.generationInNames(spec)));
        });
    }

    private MountSpec.Volume named(
            SlotVolumes slot, TaskAssignment task, List<ContainerState> running, String path, MountSpec.Volume mount)
            throws RuntimeFailure, IOException {
        String name = lastingName(slot, task, path);
        var labels = new TreeMap<>(mount.labels());
        labels.putAll(slot.labels());
        Function<Boolean, MountSpec.Volume> withName = noCopy -> new MountSpec.Volume(
                Optional.of(name), mount.target(), false, noCopy, mount.subpath(), labels, mount.driver());
        if (path.contains("{{")
                || mount.readOnly()
                || SystemPaths.lastsForOneTask(path)
                || !withName.apply(false).onNodeDisk()) {
            return mount;
        }
        if (!slot.mayUse(name)) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED,
                    "volume " + name + ", which would hold the data at " + path
                            + ", belongs to another stack or is not on this node's disk; mount a named volume at that path");
        }
        var _ = slot.engine().ensure(name, labels, mount.effectiveDriver().options());
        VolumeDirectory volume = slot.directory(name).orElse(null);
        if (volume == null) {
            return withName.apply(mount.noCopy());
        }
        VolumeOrigin origin = VolumeOrigin.of(volume);
        VolumeOrigin.Image image = imageOf(task, path, origin);
        origin.withFill(image, MountPoints.below(task, path)).store(volume);
        // The engine would copy the image's files into the empty volume of a running task.
        boolean wouldMix = !image.files().equals(Optional.of(FileSet.EMPTY))
                && SlotVolumes.user(running, path, name, volume).isPresent();
        return withName.apply(mount.noCopy() || wouldMix);
    }

    /**
     * The path at which a running task has data that this task must not share, so that the managers replace this task, or at which
     * two other tasks overlap.
     */
    Optional<String> pathInUse(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        Optional<SlotVolumes> kept =
                container.anonymousVolumes().isEmpty() ? Optional.empty() : SlotVolumes.of(context, task);
        return kept.isEmpty()
                ? Optional.empty()
                : locked(kept.get(), slot -> {
                    List<ContainerState> running = slot.running();
                    for (String path : container.anonymousVolumes().keySet()) {
                        String name = currentVolume(slot, task, running, path);
                        if (hasOverlapOfOthers(slot, task, running, path, name)) {
                            return Optional.of(path);
                        }
                        boolean shared = SystemPaths.isTemporary(path)
                                || (ConcurrentMounts.includes(task.spec(), path) && !SlotVolumeNames.isFormer(name));
                        if (!shared
                                && running.stream()
                                        .anyMatch(other -> name.equals(
                                                other.anonymousVolumes().get(path)))
                                && slot.hasData(name)) {
                            return Optional.of(path);
                        }
                    }
                    return Optional.<String>empty();
                });
    }

    /** Ends the overlaps of tasks that no longer run. A remaining one may yet swap the volume's directory. */
    private static boolean hasOverlapOfOthers(
            SlotVolumes slot, TaskAssignment task, List<ContainerState> running, String path, String name)
            throws RuntimeFailure, IOException {
        VolumeDirectory volume = slot.directory(name).orElse(null);
        if (volume == null || SlotVolumeNames.isFormer(name)) {
            return false;
        }
        endOverlapsOfOthers(slot, task, running, path, volume);
        return Aside.of(volume).stream()
                .anyMatch(aside -> !aside.successor().equals(task.key().task().value()));
    }

    private static void endOverlapsOfOthers(
            SlotVolumes slot, TaskAssignment task, List<ContainerState> running, String path, VolumeDirectory volume)
            throws RuntimeFailure, IOException {
        slot.endOverlaps(
                volume,
                path,
                other -> !other.equals(task.key().task().value())
                        && running.stream().map(SlotVolumes::taskOf).noneMatch(other::equals));
    }

    /** Returns false if the container must be created again, so that the engine fills a volume that is now empty. */
    boolean beforeStart(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        Optional<SlotVolumes> kept =
                container.anonymousVolumes().isEmpty() ? Optional.empty() : SlotVolumes.of(context, task);
        return kept.isEmpty()
                || locked(kept.get(), slot -> {
                    List<ContainerState> containers = slot.containers();
                    List<ContainerState> running = containers.stream()
                            .filter(other -> other.condition() == Condition.RUNNING)
                            .toList();
                    boolean ready = true;
                    for (var mount : container.anonymousVolumes().entrySet()) {
                        String path = mount.getKey();
                        Optional<VolumeDirectory> volume = SlotVolumeNames.isFormer(mount.getValue())
                                ? Optional.empty()
                                : slot.directory(mount.getValue());
                        if (volume.isPresent()) {
                            endOverlapsOfOthers(slot, task, running, path, volume.get());
                            if (running.isEmpty()) {
                                takeOverFormerVolume(slot, task, containers, path);
                            }
                            requireFittingImage(slot, task, path, mount.getValue());
                            ready &= !emptyForTask(
                                    slot,
                                    task,
                                    path,
                                    volume.get(),
                                    SlotVolumes.user(running, path, mount.getValue(), volume.get()));
                        }
                    }
                    return ready;
                });
    }

    private void takeOverFormerVolume(
            SlotVolumes slot, TaskAssignment task, List<ContainerState> containers, String path)
            throws RuntimeFailure, IOException {
        var former = new FormerVolumes(slot, images);
        ContainerState last =
                containers.stream().filter(SlotVolumes::hasEnded).findFirst().orElse(null);
        if (last == null) {
            String image =
                    images.withoutFiles(task.spec().container().image(), "").id();
            var _ = former.takeOver(
                    task.key().task().value(),
                    image,
                    AnonymousVolumes.generationInNames(task.spec()),
                    path,
                    former.renewedName(task.spec(), image, path),
                    false);
        } else if (SlotVolumeNames.isFormer(last.anonymousVolumes().getOrDefault(path, ""))) {
            var _ = former.takeOver(
                    SlotVolumes.taskOf(last),
                    last.image(),
                    SlotVolumes.generation(last),
                    path,
                    last.anonymousVolumes().getOrDefault(path, ""),
                    false);
        }
    }

    /** Empties a volume without data if it has another image's files, or if a running task has it. Returns whether it did. */
    private boolean emptyForTask(
            SlotVolumes slot, TaskAssignment task, String path, VolumeDirectory volume, Optional<String> user)
            throws RuntimeFailure, IOException {
        VolumeOrigin origin = VolumeOrigin.of(volume);
        if (origin.hasData(volume.path())) {
            return false;
        }
        VolumeOrigin.Image image = imageOf(task, path, origin);
        // Images with the same files can differ in their directories, owners and modes.
        boolean ofOtherImage = user.isEmpty()
                && origin.last().filter(last -> !last.id().equals(image.id())).isPresent()
                && !volume.isEmpty();
        boolean outdated = image.files().isPresent()
                && (ofOtherImage || !origin.unwrittenFiles(volume.path()).equals(image.files()))
                && refilled.add(path);
        boolean shared = SystemPaths.isTemporary(path) || ConcurrentMounts.includes(task.spec(), path);
        if (!outdated && (user.isEmpty() || shared)) {
            return false;
        }
        Aside.create(volume, user.orElse(Aside.NOBODY), task.key().task().value());
        slot.endOverlaps(volume, path, _ -> false);
        return true;
    }

    private void requireFittingImage(SlotVolumes slot, TaskAssignment task, String path, String name)
            throws RuntimeFailure, IOException {
        VolumeDirectory volume =
                SystemPaths.isTemporary(path) ? null : slot.directory(name).orElse(null);
        VolumeOrigin origin = volume == null ? VolumeOrigin.UNKNOWN : VolumeOrigin.of(volume);
        VolumeOrigin.Image before = origin.last().orElse(null);
        if (volume == null || before == null) {
            return;
        }
        VolumeOrigin.Image after = imageOf(task, path, origin);
        if (!after.id().equals(before.id()) && origin.hasData(volume.path())) {
            ImageChange.requireSamePath(task.spec(), path, before, after, volume.path());
            ImageChange.requireSameFiles(task.spec(), path, before, after);
        }
    }

    /** Records the image of a container that has started, and returns the volume's origin. */
    VolumeOrigin recordImage(TaskAssignment task, ContainerState container, String path, VolumeDirectory volume)
            throws RuntimeFailure {
        return locked(SlotVolumes.ofAnyService(context, task).orElseThrow(), _ -> {
            VolumeOrigin origin = VolumeOrigin.of(volume);
            VolumeOrigin.Image image = imageOf(task, container.image(), path, origin);
            origin = origin.withFill(image, MountPoints.below(task, path));
            if (SlotVolumes.mountedBy(task.key().task().value(), volume).equals(volume.path())) {
                origin = origin.withLast(withFilesThatStay(image, origin, volume));
            }
            origin.store(volume);
            return origin;
        });
    }

    /** An image that brings no files leaves those of an earlier one with the data, so a rollback to that one still fits. */
    private static VolumeOrigin.Image withFilesThatStay(
            VolumeOrigin.Image image, VolumeOrigin origin, VolumeDirectory volume) {
        return origin.last()
                .filter(last -> last.files().isPresent()
                        && !last.files().equals(image.files())
                        && image.files().equals(Optional.of(FileSet.EMPTY))
                        && origin.hasData(volume.path()))
                .map(last -> new VolumeOrigin.Image(image.id(), image.release(), last.files(), image.volumes()))
                .orElse(image);
    }

    /**
     * For a task that will never run again. Returns the volumes to which its data has moved, by path.
     *
     * @param volumes its container's anonymous volumes, which outlive a container that someone has removed
     */
    SortedMap<String, String> afterEnd(
            TaskAssignment task, Map<String, String> volumes, Optional<ContainerState> container)
            throws RuntimeFailure {
        Optional<SlotVolumes> kept = volumes.isEmpty() ? Optional.empty() : SlotVolumes.of(context, task);
        return kept.isEmpty()
                ? new TreeMap<>()
                : settle(
                        kept.get(),
                        task.key().task().value(),
                        container
                                .map(ContainerState::image)
                                .orElse(task.spec().container().image()),
                        AnonymousVolumes.generationInNames(task.spec()),
                        volumes,
                        true);
    }

    /** Keeps the data of a container that is about to be removed. */
    void beforeRemoval(SlotVolumes slot, ContainerState container) throws RuntimeFailure {
        var _ = settle(
                slot,
                SlotVolumes.taskOf(container),
                container.image(),
                SlotVolumes.generation(container),
                container.anonymousVolumes(),
                false);
    }

    /** @param mayWait whether the container stays, so that a successor that has not started can take its former volumes over */
    private SortedMap<String, String> settle(
            SlotVolumes kept, String task, String image, int generation, Map<String, String> volumes, boolean mayWait)
            throws RuntimeFailure {
        return locked(kept, slot -> {
            var moved = new TreeMap<String, String>();
            for (var mount : volumes.entrySet()) {
                String path = mount.getKey();
                if (SystemPaths.lastsForOneTask(path)) {
                    continue;
                }
                if (SlotVolumeNames.isFormer(mount.getValue())) {
                    List<ContainerState> containers = slot.containers();
                    List<ContainerState> others = containers.stream()
                            .filter(other -> !SlotVolumes.hasEnded(other)
                                    && !SlotVolumes.taskOf(other).equals(task))
                            .toList();
                    boolean awaitsSuccessor = mayWait
                            && !others.isEmpty()
                            && containers.stream().map(SlotVolumes::taskOf).anyMatch(task::equals)
                            && others.stream().allMatch(other -> other.condition() == Condition.CREATED);
                    if (!awaitsSuccessor
                            && others.stream()
                                    .noneMatch(other -> other.anonymousVolumes().containsValue(mount.getValue()))) {
                        boolean superseded = others.stream().anyMatch(other -> other.condition() == Condition.RUNNING)
                                || hasLaterFormerVolume(containers, task, path, mount.getValue());
                        new FormerVolumes(slot, images)
                                .takeOver(task, image, generation, path, mount.getValue(), superseded)
                                .ifPresent(name -> moved.put(path, name));
                    }
                    continue;
                }
                Optional<VolumeDirectory> volume = slot.directory(mount.getValue());
                if (volume.isPresent()) {
                    List<ContainerState> containers = Aside.of(volume.get()).isEmpty() ? List.of() : slot.containers();
                    slot.endOverlaps(
                            volume.get(),
                            path,
                            other -> other.equals(task)
                                    || containers.stream()
                                            .filter(SlotVolumes::hasEnded)
                                            .map(SlotVolumes::taskOf)
                                            .anyMatch(other::equals));
                    slot.engine()
                            .find(slot.names().leftBehind(task, path))
                            .ifPresent(left -> moved.put(path, left.name()));
                }
            }
            return moved;
        });
    }

    /** Whether a container that ended after the task's had another former volume, which is then the replica's current one. */
    private static boolean hasLaterFormerVolume(
            List<ContainerState> containers, String task, String path, String name) {
        return containers.stream().map(SlotVolumes::taskOf).anyMatch(task::equals)
                && containers.stream()
                        .takeWhile(other -> !SlotVolumes.taskOf(other).equals(task))
                        .filter(SlotVolumes::hasEnded)
                        .map(other -> other.anonymousVolumes().getOrDefault(path, ""))
                        .filter(SlotVolumeNames::isFormer)
                        .findFirst()
                        .filter(later -> !later.equals(name))
                        .isPresent();
    }

    /** Those of a task's anonymous volumes that have data, by path. */
    SortedMap<String, String> withData(TaskAssignment task, Map<String, String> volumes) throws RuntimeFailure {
        Optional<SlotVolumes> kept = volumes.isEmpty() ? Optional.empty() : SlotVolumes.of(context, task);
        var found = new TreeMap<String, String>();
        for (var mount : volumes.entrySet()) {
            if (kept.isPresent()
                    && !SystemPaths.isTemporary(mount.getKey())
                    && !SlotVolumeNames.isFormer(mount.getValue())
                    && locked(kept.get(), slot -> slot.hasData(mount.getValue()))) {
                found.put(mount.getKey(), mount.getValue());
            }
        }
        return found;
    }

    /** Removes the task's container, but keeps what a plain service's task has written to its anonymous volumes. */
    void removeContainer(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        Optional<SlotVolumes> kept = SlotVolumes.of(context, task)
                .filter(_ -> !container.anonymousVolumes().isEmpty());
        if (kept.isPresent()) {
            beforeRemoval(kept.get(), container);
        }
        context.runtime().remove(container.container());
        if (kept.isPresent()) {
            var _ = locked(kept.get(), slot -> {
                slot.removeUnused(container, task.spec());
                return true;
            });
        }
    }

    /** The volume that has the replica's files at the path now. */
    private static String currentVolume(
            SlotVolumes slot, TaskAssignment task, List<ContainerState> running, String path) {
        return running.stream()
                .filter(other -> SlotVolumes.generation(other) == AnonymousVolumes.generationInNames(task.spec()))
                .map(other -> other.anonymousVolumes().getOrDefault(path, ""))
                .filter(SlotVolumeNames::isFormer)
                .findFirst()
                .orElseGet(() -> lastingName(slot, task, path));
    }

    private static String lastingName(SlotVolumes slot, TaskAssignment task, String path) {
        return slot.names().data(AnonymousVolumes.generationInNames(task.spec()), path);
    }

    private VolumeOrigin.Image imageOf(TaskAssignment task, String path, VolumeOrigin known) throws RuntimeFailure {
        return imageOf(task, task.spec().container().image(), path, known);
    }

    /** A project keeps its volumes whatever the image has, as Compose does. With {@code nocopy}, the image has nothing for one. */
    private VolumeOrigin.Image imageOf(TaskAssignment task, String image, String path, VolumeOrigin known)
            throws RuntimeFailure {
        boolean noCopy = task.spec().container().mounts().stream()
                .anyMatch(mount -> mount instanceof MountSpec.Volume volume
                        && volume.noCopy()
                        && AnonymousVolumes.normalizePath(volume.target()).equals(path));
        if (!noCopy && AnonymousVolumes.generation(task.spec()) == 0) {
            return images.describe(image, release(task), path, known);
        }
        VolumeOrigin.Image found = images.withoutFiles(image, release(task));
        return new VolumeOrigin.Image(
                found.id(), found.release(), noCopy ? Optional.of(FileSet.EMPTY) : Optional.empty(), found.volumes());
    }

    private static String release(TaskAssignment task) {
        return task.key().service().value() + "/" + task.version().value();
    }
}
