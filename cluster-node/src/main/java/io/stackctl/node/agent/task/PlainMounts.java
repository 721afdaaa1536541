package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.view.TaskAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/** Chooses the volumes that store the anonymous volumes of a plain service's container that is about to be created. */
final class PlainMounts {
    private final SlotVolumes slot;
    private final TaskAssignment task;
    private final String image;
    private final SortedSet<String> paths;

    /** The replica's containers that this task would run beside. */
    private final List<ContainerState> overlapping;

    PlainMounts(SlotVolumes slot, TaskAssignment task) throws RuntimeFailure {
        ServiceSpec spec = task.spec();
        Optional<LocalImage> local =
                slot.context().runtime().image(spec.container().image());
        this.slot = slot;
        this.task = task;
        this.image = local.map(LocalImage::id).orElse(spec.container().image());
        this.paths = AnonymousVolumes.unmountedImagePaths(
                spec, local.map(LocalImage::volumes).orElse(List.of()));
        paths.addAll(AnonymousVolumes.declaredPaths(spec));
        paths.addAll(AnonymousVolumes.dataPaths(spec));
        this.overlapping = paths.isEmpty() || task.desired() == Desired.READY
                ? List.of()
                : slot.containers().stream()
                        .filter(other -> other.condition() == Condition.RUNNING)
                        .toList();
    }

    /** A path at which a container that still runs has the data that this task needs. */
    Optional<String> pathInUse() throws RuntimeFailure {
        int generation = AnonymousVolumes.generationInNames(task.spec());
        for (ContainerState other : overlapping) {
            for (String path : paths) {
                String name = other.anonymousVolumes().getOrDefault(path, "");
                boolean unnamed = AnonymousVolumes.isEngineName(name) && SlotVolumes.generation(other) == generation;
                if ((unnamed || name.equals(dataVolume(path)))
                        && slot.hasFiles(name)
                        && !(unnamed && slot.isRenewed(other.image(), path))) {
                    return Optional.of(path);
                }
            }
        }
        return Optional.empty();
    }

    /** Names the container's anonymous volumes, except those that a running container has: two tasks never share one. */
    ContainerDefinition apply(ContainerDefinition container) throws RuntimeFailure {
        if (paths.isEmpty()) {
            return container;
        }
        var mounts = new ArrayList<>(container.mounts());
        for (String path : paths) {
            MountSpec mount = mounts.stream()
                    .filter(other ->
                            AnonymousVolumes.normalizePath(other.target()).equals(path))
                    .findFirst()
                    .orElseGet(() -> new MountSpec.Volume(
                            Optional.empty(),
                            path,
                            false,
                            false,
                            Optional.empty(),
                            Immutable.emptyMap(),
                            Optional.empty()));
            if (!path.contains("{{")
                    && mount instanceof MountSpec.Volume volume
                    && !volume.readOnly()
                    && withName(volume, Optional.of(dataVolume(path))).onNodeDisk()) {
                String name = volume.name().isPresent() ? volume.name().get() : volumeFor(path);
                boolean taken = overlapping.stream().anyMatch(other -> conflicts(Map.of(path, name), other));
                mounts.remove(mount);
                mounts.add(withName(volume, taken || !slot.mayUse(name) ? Optional.empty() : Optional.of(name)));
            }
        }
        return container
                .withMounts(mounts)
                .withLabel(Labels.ANONYMOUS_VOLUMES, Labels.NEW_VOLUMES)
                .withLabel(Labels.VOLUME_GENERATION, Integer.toString(AnonymousVolumes.generationInNames(task.spec())));
    }

    /** Whether a running container has one of these named volumes, or has files that move to one when it ends. */
    static boolean conflicts(Map<String, String> volumes, ContainerState running) {
        return volumes.entrySet().stream().anyMatch(mount -> {
            String theirs = running.anonymousVolumes().getOrDefault(mount.getKey(), "");
            boolean forData =
                    !SlotVolumeNames.isRenewed(mount.getValue()) && !AnonymousVolumes.isEngineName(mount.getValue());
            return theirs.equals(mount.getValue()) || (forData && AnonymousVolumes.isEngineName(theirs));
        });
    }

    private String volumeFor(String path) throws RuntimeFailure {
        if (slot.hasFiles(dataVolume(path))) {
            return dataVolume(path);
        }
        String renewed = slot.names().renewed(RenewedVolumes.release(task.spec(), image), path);
        return slot.engine().find(renewed).isPresent() || slot.isRenewed(image, path) ? renewed : dataVolume(path);
    }

    private String dataVolume(String path) {
        return slot.names().data(AnonymousVolumes.generationInNames(task.spec()), path);
    }

    private MountSpec.Volume withName(MountSpec.Volume volume, Optional<String> name) {
        var labels = new TreeMap<>(volume.labels());
        labels.putAll(slot.labels());
        return new MountSpec.Volume(
                name, volume.target(), volume.readOnly(), volume.noCopy(), volume.subpath(), labels, volume.driver());
    }
}
