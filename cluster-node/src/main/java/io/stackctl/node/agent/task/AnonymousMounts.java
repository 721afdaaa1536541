package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Names the anonymous volumes of a project's container that is about to be created, and brings in the data of its plain predecessor. */
final class AnonymousMounts {
    private final TaskRunnerContext context;
    private final TaskAssignment task;
    private final SortedSet<String> paths;

    AnonymousMounts(TaskRunnerContext context, TaskAssignment assigned) throws RuntimeFailure {
        var spec = assigned.spec();
        var imagePaths = AnonymousVolumes.unmountedImagePaths(
                spec,
                context.runtime()
                        .image(spec.container().image())
                        .map(LocalImage::volumes)
                        .orElse(List.of()));
        this.context = context;
        this.task = new TaskAssignment(
                assigned.key(),
                assigned.version(),
                assigned.slot(),
                assigned.desired(),
                AnonymousVolumes.withImagePaths(spec, imagePaths),
                assigned.addresses(),
                assigned.files(),
                assigned.predecessorPorts(),
                assigned.origin());
        this.paths = new TreeSet<>(imagePaths);
        paths.addAll(AnonymousVolumes.declaredPaths(spec));
        paths.addAll(AnonymousVolumes.paths(spec));
    }

    /** The assignment plus the volumes that its image declares, which the managers may not know about yet. */
    TaskAssignment task() {
        return task;
    }

    /**
     * Passes the anonymous volume data of the slot's earlier tasks to the container, which was defined from {@link
     * #task}.
     */
    ContainerDefinition inherit(ContainerDefinition container) throws RuntimeFailure {
        if (paths.isEmpty()) {
            return container;
        }
        int generation = AnonymousVolumes.generation(task.spec());

        var engine = context.runtime().volumes();
        if (generation == AnonymousVolumes.FIRST_GENERATION && engine.isPresent()) {
            for (var mount : container.mounts()) {
                if (mount instanceof MountSpec.Volume volume
                        && paths.contains(AnonymousVolumes.normalizePath(volume.target()))) {
                    migrateAnonymousVolume(engine.get(), volume);
                }
            }
        }
        return container;
    }

    /**
     * Moves the data of an earlier task's anonymous volume into the named volume, unless the named volume has already
     * been used.
     */
    private void migrateAnonymousVolume(EngineVolumes engine, MountSpec.Volume mount) throws RuntimeFailure {
        var name = mount.name().orElseThrow();
        if (!mount.onNodeDisk() || !engine.mountingContainers(name).isEmpty()) {
            return;
        }
        var path = AnonymousVolumes.normalizePath(mount.target());
        var previous = predecessors().stream()
                .flatMap(container ->
                        Optional.ofNullable(container.anonymousVolumes().get(path)).stream())
                .filter(SlotVolumeNames::isFormer)
                .findFirst();
        var source = previous.isPresent() ? engine.find(previous.get()) : Optional.<EngineVolumes.Volume>empty();
        if (source.isEmpty()) {
            return;
        }
        try {
            var target = VolumeDirectory.of(
                    engine.ensure(name, mount.labels(), mount.effectiveDriver().options()));
            if (target.isEmpty()) {
                VolumeDirectory.of(source.get()).moveTo(target);
            }
        } catch (IOException failure) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED,
                    "cannot move the data at " + path + " from anonymous volume " + previous.orElseThrow()
                            + " to volume " + name + ": " + failure.getMessage());
        }
    }

    /** The slot's other containers that have run: a running one first, then the newest. */
    private List<ContainerState> predecessors() throws RuntimeFailure {
        var name = Labels.containerName(task);
        var slot = name.substring(0, name.lastIndexOf('.') + 1);
        var service = Optional.of(task.key().service().value());
        var found = new ArrayList<ContainerState>();
        for (var other : context.runtime().containers()) {
            if (other.name().startsWith(slot) && !other.name().equals(name)) {
                context.runtime()
                        .inspect(other.container())
                        .filter(state -> state.condition() != ContainerState.Condition.CREATED
                                && state.label(Labels.SERVICE).equals(service))
                        .ifPresent(found::add);
            }
        }
        // The engine lists the newest container first, and the sort is stable.
        found.sort(Comparator.comparing(state -> state.condition() != ContainerState.Condition.RUNNING));
        return found;
    }
}
