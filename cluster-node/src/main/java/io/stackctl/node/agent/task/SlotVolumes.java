package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.Aside;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.agent.volume.VolumeOrigin;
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
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The anonymous volumes of one replica of a plain service on this node. The newest task always has them under their lasting names.
 * A task that it runs beside keeps its directory as an {@link Aside} until one of the two ends.
 *
 * @param stack empty for a standalone service
 * @param slot the part of the containers' names that identifies the replica
 */
record SlotVolumes(
        TaskRunnerContext context, EngineVolumes engine, Optional<String> stack, String service, String slot) {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final List<Object> LOCKS =
            Stream.generate(Object::new).limit(64).toList();

    /** Empty unless the nodes observe the task's anonymous volumes. */
    static Optional<SlotVolumes> of(TaskRunnerContext context, TaskAssignment task) {
        return AnonymousVolumes.keepsWrittenData(task.spec()) ? ofAnyService(context, task) : Optional.empty();
    }

    /** Empty only if the engine has no volumes. */
    static Optional<SlotVolumes> ofAnyService(TaskRunnerContext context, TaskAssignment task) {
        return of(context, Namespace.of(task.spec()), task.spec().name(), Labels.containerName(task));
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

    /** Held while the replica's volumes are examined or changed, because each of its tasks has a thread. */
    Object lock() {
        return LOCKS.get(Math.floorMod((service + slot).hashCode(), LOCKS.size()));
    }

    /** The replica's containers: those that have not ended first, then the one that ended last. */
    List<ContainerState> containers() throws RuntimeFailure {
        var found = new ArrayList<ContainerState>();
        for (var other : context.runtime().containers()) {
            if (other.name().startsWith(service + "." + slot + ".")) {
                context.runtime()
                        .inspect(other.container())
                        .filter(state -> state.label(Labels.SERVICE_NAME).equals(Optional.of(service)))
                        .ifPresent(found::add);
            }
        }
        // If a time is unknown, the engine's order remains: it lists the newest container first, and sorts are stable.
        if (found.stream()
                .allMatch(state -> !hasEnded(state) || state.finishedAt().isPresent())) {
            found.sort(
                    Comparator.comparing(state -> state.finishedAt().orElse(Instant.MAX), Comparator.reverseOrder()));
        }
        found.sort(Comparator.comparing(SlotVolumes::hasEnded));
        return found;
    }

    List<ContainerState> running() throws RuntimeFailure {
        return containers().stream()
                .filter(state -> state.condition() == Condition.RUNNING)
                .toList();
    }

    static boolean hasEnded(ContainerState container) {
        return container.condition() == Condition.EXITED || container.condition() == Condition.DEAD;
    }

    static String taskOf(ContainerState container) {
        return container.label(Labels.TASK).orElse(Aside.NOBODY);
    }

    static int generation(ContainerState container) {
        return container
                .label(Labels.VOLUME_GENERATION)
                .filter(NUMBER.asMatchPredicate())
                .map(Integer::parseInt)
                .orElse(AnonymousVolumes.FIRST_GENERATION);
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

    VolumeDirectory ensure(String name) throws RuntimeFailure, IOException {
        return VolumeDirectory.of(engine.ensure(name, labels(), Map.of()));
    }

    /** Empty if there is no such volume, or the daemon cannot reach its files. */
    Optional<VolumeDirectory> directory(String name) throws RuntimeFailure {
        Optional<Volume> volume = engine.find(name);
        try {
            return volume.isPresent() ? Optional.of(VolumeDirectory.of(volume.get())) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** A volume that cannot be read counts as having data. */
    boolean hasData(String name) throws RuntimeFailure, IOException {
        Optional<VolumeDirectory> files = directory(name);
        return files.isPresent()
                ? VolumeOrigin.of(files.get()).hasData(files.get().path())
                : engine.find(name).isPresent();
    }

    /** The directory that the task's container has mounted for the volume. */
    static Path mountedBy(String task, VolumeDirectory volume) throws IOException {
        for (Aside aside : Aside.of(volume)) {
            if (aside.former().equals(task) && aside.hasFormerDirectory()) {
                return aside.path();
            }
        }
        return volume.path();
    }

    /** The task whose running container has the volume's own directory. */
    static Optional<String> user(List<ContainerState> running, String path, String name, VolumeDirectory volume)
            throws IOException {
        for (ContainerState other : running) {
            if (name.equals(other.anonymousVolumes().get(path))
                    && mountedBy(taskOf(other), volume).equals(volume.path())) {
                return Optional.of(taskOf(other));
            }
        }
        return Optional.empty();
    }

    /**
     * Ends the overlaps in which a task has ended. If the successor has failed, the former task gets the volume back. A directory
     * that remains is deleted only if it has no data. It is safe to repeat this after any interruption.
     *
     * @param isOver whether a task will never use the volume again
     */
    void endOverlaps(VolumeDirectory volume, String path, Predicate<String> isOver) throws RuntimeFailure, IOException {
        Aside.emptyTrash(volume);
        for (Aside aside : Aside.of(volume)) {
            boolean formerIsOver = aside.former().equals(Aside.NOBODY) || isOver.test(aside.former());
            VolumeOrigin origin = VolumeOrigin.of(volume);
            if (aside.hasFormerDirectory()
                    && isOver.test(aside.successor())
                    && (!formerIsOver || (origin.hasData(aside.path()) && !origin.hasData(volume.path())))) {
                aside.swap();
            }
            boolean ofFormer = aside.hasFormerDirectory();
            if (ofFormer && !formerIsOver) {
                continue;
            }
            if (origin.hasData(aside.path())) {
                String writer = ofFormer && !aside.former().equals(Aside.NOBODY) ? aside.former() : aside.successor();
                aside.moveTo(ensure(names().leftBehind(writer, path)));
            } else {
                aside.delete();
            }
        }
    }

    /** Deletes the named volumes of a removed container that hold no data and that nothing mounts. */
    void removeUnused(ContainerState removed, ServiceSpec spec) throws RuntimeFailure, IOException {
        for (var mount : removed.anonymousVolumes().entrySet()) {
            String name = mount.getValue();
            Optional<VolumeDirectory> files =
                    AnonymousVolumes.dataPaths(spec).contains(mount.getKey()) || SlotVolumeNames.isFormer(name)
                            ? Optional.empty()
                            : directory(name);
            if (files.isPresent()
                    && mayUse(name)
                    && engine.mountingContainers(name).isEmpty()
                    && Aside.of(files.get()).isEmpty()
                    && !hasData(name)) {
                engine.remove(name);
                context.volumes().forget(name);
            }
        }
    }
}
