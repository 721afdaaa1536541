package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.EngineVolumes.Volume;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The anonymous volumes of one replica of a plain service on this node. A container that an earlier version created, or
 * that started beside its predecessor, has volumes that the engine named, and that are deleted with it. {@link #settle}
 * moves their files to the volumes that the replica's next task mounts.
 *
 * @param stack empty for a standalone service
 * @param slot the part of the containers' names that identifies the replica
 */
record SlotVolumes(
        TaskRunnerContext context, EngineVolumes engine, Optional<String> stack, String service, String slot) {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final List<Object> LOCKS =
            Stream.generate(Object::new).limit(64).toList();

    /** Empty unless the nodes keep the task's anonymous volumes. */
    static Optional<SlotVolumes> of(TaskRunnerContext context, TaskAssignment task) {
        return AnonymousVolumes.keepsWrittenData(task.spec())
                ? of(context, Namespace.of(task.spec()), task.spec().name(), Labels.containerName(task))
                : Optional.empty();
    }

    /** For a container whose task is unknown. */
    static Optional<SlotVolumes> of(TaskRunnerContext context, ContainerState container) {
        return container
                .label(Labels.SERVICE_NAME)
                .flatMap(service -> of(context, container.label(Namespace.LABEL), service, container.name()));
    }

    private static Optional<SlotVolumes> of(
            TaskRunnerContext context, Optional<String> stack, String service, String container) {
        int end = container.lastIndexOf('.');
        if (!container.startsWith(service + ".") || end <= service.length()) {
            return Optional.empty();
        }
        String slot = container.substring(service.length() + 1, end);
        return context.runtime().volumes().map(engine -> new SlotVolumes(context, engine, stack, service, slot));
    }

    SlotVolumeNames names() {
        return NUMBER.matcher(slot).matches()
                ? SlotVolumeNames.ofReplica(service, Integer.parseInt(slot))
                : SlotVolumeNames.ofGlobal(service);
    }

    /** Held while the replica's volumes are moved or deleted, because each of its tasks has a thread. */
    Object lock() {
        return LOCKS.get(Math.floorMod((service + slot).hashCode(), LOCKS.size()));
    }

    /** The replica's containers that have run: the running ones first, then the one that ended last. */
    List<ContainerState> containers() throws RuntimeFailure {
        var found = new ArrayList<ContainerState>();
        for (var other : context.runtime().containers()) {
            if (other.name().startsWith(service + "." + slot + ".")) {
                context.runtime()
                        .inspect(other.container())
                        .filter(state -> state.condition() != Condition.CREATED
                                && state.label(Labels.SERVICE_NAME).equals(Optional.of(service)))
                        .ifPresent(found::add);
            }
        }
        // If a time is unknown, the engine's order remains: it lists the newest container first, and sorts are stable.
        if (found.stream()
                .allMatch(state -> state.condition() == Condition.RUNNING
                        || state.finishedAt().isPresent())) {
            found.sort(
                    Comparator.comparing(state -> state.finishedAt().orElse(Instant.MAX), Comparator.reverseOrder()));
        }
        found.sort(Comparator.comparing(state -> state.condition() != Condition.RUNNING));
        return found;
    }

    /** Whether a release renews the volume at the path, if the replica has no data there yet. */
    boolean isRenewed(String image, String path) throws RuntimeFailure {
        return AnonymousVolumes.isTemporary(path)
                || engine.testImageContent(image, path, volume -> hasFiles(volume, false));
    }

    /** A volume that cannot be read counts as having files. */
    boolean hasFiles(String name) throws RuntimeFailure {
        return engine.find(name).filter(volume -> hasFiles(volume, true)).isPresent();
    }

    static boolean hasFiles(Volume volume, boolean ifUnreadable) {
        try {
            return VolumeDirectory.of(volume).hasFiles();
        } catch (IOException _) {
            return ifUnreadable;
        }
    }

    /** False if another stack has a volume of this name, or if its files are not on the node's disk. */
    boolean mayUse(String name) throws RuntimeFailure {
        return engine.find(name)
                .map(volume -> volume.onNodeDisk()
                        && stack.stream()
                                .allMatch(own -> volume.labels()
                                        .getOrDefault(Namespace.LABEL, own)
                                        .equals(own)))
                .orElse(true);
    }

    /** The labels of a new volume of the replica. */
    Map<String, String> labels() {
        return stack.map(name -> Map.of(Namespace.LABEL, name)).orElse(Map.of());
    }

    static int generation(ContainerState container) {
        return container
                .label(Labels.VOLUME_GENERATION)
                .filter(NUMBER.asMatchPredicate())
                .map(Integer::parseInt)
                .orElse(AnonymousVolumes.FIRST_GENERATION);
    }

    /**
     * For each path, moves the files out of the engine's volume of the container that ended last among those that have
     * any, and gives up the volumes of the others. Returns the new volumes by path. {@code task} tells the release of
     * containers of its version.
     */
    SortedMap<String, String> settle(Optional<TaskAssignment> task) throws RuntimeFailure {
        synchronized (lock()) {
            var moved = new TreeMap<String, String>();
            var inUse = new HashSet<String>();
            boolean superseded = false;
            boolean last = true;
            for (ContainerState container : containers()) {
                if (container.condition() == Condition.RUNNING) {
                    inUse.addAll(container.anonymousVolumes().values());
                    superseded = true;
                    continue;
                }
                for (var mount : container.anonymousVolumes().entrySet()) {
                    Optional<Volume> source =
                            AnonymousVolumes.isEngineName(mount.getValue()) && !inUse.contains(mount.getValue())
                                    ? engine.find(mount.getValue())
                                    : Optional.empty();
                    Optional<VolumeDirectory> files =
                            source.flatMap(SlotVolumes::directory).filter(found -> !found.isGivenUp());
                    if (files.isEmpty()) {
                        continue;
                    }
                    String path = mount.getKey();
                    try {
                        Optional<String> target =
                                !moved.containsKey(path) && files.get().hasFiles()
                                        ? target(container, path, source.orElseThrow(), superseded, last, task)
                                        : Optional.empty();
                        if (target.isPresent() && mayUse(target.get())) {
                            move(files.get(), target.get(), path);
                            moved.put(path, target.get());
                        }
                        files.get().giveUp();
                    } catch (IOException failure) {
                        throw new RuntimeFailure(
                                RuntimeFailure.Kind.BROKEN,
                                "cannot keep the data at " + path + " of anonymous volume " + mount.getValue() + ": "
                                        + failure.getMessage());
                    }
                }
                last = false;
            }
            return moved;
        }
    }

    /** Empty if the volume has only the image's files. */
    private Optional<String> target(
            ContainerState container,
            String path,
            Volume source,
            boolean superseded,
            boolean last,
            Optional<TaskAssignment> task)
            throws RuntimeFailure, IOException {
        if (!isRenewed(container.image(), path)) {
            String data = names().data(generation(container), path);
            // The files of an earlier container must not replace those that a later one has left.
            return Optional.of(superseded || (!last && hasFiles(data)) ? names().displaced(path) : data);
        }
        if (!RenewedVolumes.hasFilesSinceCreation(source)) {
            return Optional.empty();
        }
        String release = task.filter(known -> !superseded
                        && container
                                .label(Labels.VERSION)
                                .equals(Optional.of(
                                        Long.toString(known.version().value()))))
                .map(known -> RenewedVolumes.release(known.spec(), container.image()))
                .orElse(RenewedVolumes.EARLIER_RELEASE);
        return Optional.of(names().renewed(release, path));
    }

    /** Data that the volume already has is kept as the replica's displaced or previous copy. */
    private void move(VolumeDirectory source, String name, String path) throws RuntimeFailure, IOException {
        VolumeDirectory target = ensure(name);
        String displaced = names().displaced(path);
        if (SlotVolumeNames.isRenewed(name)) {
            if (name.equals(names().renewed(RenewedVolumes.EARLIER_RELEASE, path))
                    && RenewedVolumes.outranks(target, source)) {
                return;
            }
            keepAsPreviousCopy(name, target, path);
            RenewedVolumes.markWritten(target);
            ServedMark.of(source).copyTo(ServedMark.of(target));
        } else if (!name.equals(displaced) && target.hasFiles() && mayUse(displaced)) {
            FileSystemCalls.exchange(target.path(), ensure(displaced).path());
        }
        target.clear();
        source.moveTo(target);
    }

    /** A task that started beside one of the same release ends with files for a volume that the other has written. */
    private void keepAsPreviousCopy(String name, VolumeDirectory files, String path)
            throws RuntimeFailure, IOException {
        String previous = names().renewed(RenewedVolumes.EARLIER_RELEASE, path);
        if (name.equals(previous)
                || !files.hasFiles()
                || engine.find(name).filter(RenewedVolumes::isWritten).isEmpty()
                || !mayUse(previous)) {
            return;
        }
        VolumeDirectory copy = ensure(previous);
        if (RenewedVolumes.outranks(copy, files)) {
            return;
        }
        // Cleared first, so that a repeated call finds nothing to swap back.
        copy.clear();
        RenewedVolumes.markWritten(copy);
        ServedMark.of(files).copyTo(ServedMark.of(copy));
        FileSystemCalls.exchange(files.path(), copy.path());
    }

    private VolumeDirectory ensure(String name) throws RuntimeFailure, IOException {
        return VolumeDirectory.of(engine.ensure(name, labels(), Map.of()));
    }

    /** Empty if the daemon cannot reach the files. */
    static Optional<VolumeDirectory> directory(Volume volume) {
        try {
            return Optional.of(VolumeDirectory.of(volume));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Deletes the named volumes of a removed container that nothing has written to and nothing mounts. */
    void removeUnused(ContainerState removed, ServiceSpec spec) throws RuntimeFailure {
        synchronized (lock()) {
            for (var mount : removed.anonymousVolumes().entrySet()) {
                String name = mount.getValue();
                if (AnonymousVolumes.dataPaths(spec).contains(mount.getKey()) || AnonymousVolumes.isEngineName(name)) {
                    continue;
                }
                boolean unwritten = engine.find(name)
                        .filter(volume -> SlotVolumeNames.isRenewed(name)
                                ? !RenewedVolumes.isWritten(volume)
                                : !hasFiles(volume, true))
                        .isPresent();
                if (unwritten && mayUse(name) && engine.mountingContainers(name).isEmpty()) {
                    engine.remove(name);
                    try {
                        context.volumes().forget(name);
                    } catch (IOException failure) {
                        throw new RuntimeFailure(
                                RuntimeFailure.Kind.BROKEN,
                                "cannot forget volume " + name + ": " + failure.getMessage());
                    }
                }
            }
        }
    }
}
