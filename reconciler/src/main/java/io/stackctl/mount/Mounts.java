package io.stackctl.mount;

import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount.Place;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SystemPaths;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.SourceLabel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Derives the {@link Mount}s of a service from its spec, and from what a node has found in its image. */
public final class Mounts {
    private Mounts() {}

    /** The spec's own mounts in their order, followed by the image's volumes that are known to hold data. */
    public static List<Mount> of(ServiceSpec spec) {
        List<MountSpec> declared = AnonymousVolumes.mounts(spec);
        if (declared.isEmpty()) {
            return List.of();
        }
        Set<String> anonymous = AnonymousVolumes.paths(spec);
        return declared.stream().map(mount -> of(spec, mount, anonymous)).toList();
    }

    /** Also has the volumes of the task's image. {@code spec} is the task's own, or one that takes its volumes over. */
    public static List<Mount> of(ServiceSpec spec, Task task) {
        return of(spec, task.status().anonymousVolumes().keySet());
    }

    /** Also has an anonymous volume for each of the image's paths at which the spec mounts nothing. */
    public static List<Mount> of(ServiceSpec spec, Set<String> imagePaths) {
        List<Mount> known = of(spec);
        if (imagePaths.isEmpty()) {
            return known;
        }
        var mounts = new ArrayList<>(known);
        for (String path : imagePaths) {
            if (known.stream().noneMatch(mount -> mount.target().equals(path))) {
                mounts.add(of(spec, MountSpec.Volume.anonymous(path), Collections.emptySortedSet()));
            }
        }
        return List.copyOf(mounts);
    }

    /** Whether {@code next} keeps files that the task's node does not watch, because the task's own spec made them disposable. */
    public static boolean hasUnobservedData(ServiceSpec next, ServiceSpec own, Task task) {
        return AnonymousVolumes.isDisposable(own)
                && of(next, task).stream()
                        .anyMatch(mount -> mount.isHostData()
                                || (mount.place() == Place.ANONYMOUS
                                        && mount.writesData()
                                        && AnonymousVolumes.takesOver(next, own)));
    }

    /** The paths in the container at which tasks may leave the files behind. */
    public static Set<String> disposableTargets(ServiceSpec spec) {
        return Immutable.sorted(
                of(spec).stream().filter(Mount::disposable).map(Mount::target).toList());
    }

    /** {@code mount} is one of {@link AnonymousVolumes#mounts}. */
    public static Mount of(ServiceSpec spec, MountSpec mount) {
        return of(spec, mount, AnonymousVolumes.paths(spec));
    }

    private static Mount of(ServiceSpec spec, MountSpec mount, Set<String> anonymousPaths) {
        String target = AnonymousVolumes.normalizePath(mount.target());
        Place place = switch (mount) {
            case MountSpec.Bind bind -> placeOf(bind);
            case MountSpec.Volume volume -> placeOf(spec, volume, anonymousPaths.contains(target));
            case MountSpec.Tmpfs _ -> Place.TASK;
            case MountSpec.NamedPipe _ -> Place.DEVICE;
        };
        String source = switch (mount) {
            case MountSpec.Bind bind ->
                bind.source().startsWith("/") ? AnonymousVolumes.normalizePath(bind.source()) : bind.source();
            case MountSpec.Volume volume -> volume.name().orElse("");
            case MountSpec.Tmpfs _, MountSpec.NamedPipe _ -> "";
        };
        // A named volume has a key of its own, because other services may need what this one would leave behind.
        boolean disposable = (mount instanceof MountSpec.Volume volume && volume.disposable())
                || (AnonymousVolumes.isDisposable(spec) && place != Place.VOLUME && place != Place.REMOTE);
        return new Mount(target, place, source, mount.readOnly(), disposable, ConcurrentMounts.includes(spec, target));
    }

    private static Place placeOf(MountSpec.Bind bind) {
        if (!bind.source().startsWith("/")) {
            return Place.HOST; // A placeholder can stand for any path.
        }
        return switch (SystemPaths.kind(bind.source())) {
            case ENGINE_SOCKET -> Place.ENGINE_SOCKET;
            case DEVICE -> Place.DEVICE;
            case SYSTEM -> Place.SYSTEM;
            case RUNTIME -> Place.RUNTIME;
            // The directory itself belongs to every program of the host.
            case TEMPORARY, SCRATCH -> SystemPaths.isTemporary(bind.source() + "/..") ? Place.HOST : Place.RUNTIME;
            case OTHER -> Place.HOST;
        };
    }

    private static Place placeOf(ServiceSpec spec, MountSpec.Volume volume, boolean hasGeneratedName) {
        if (volume.name().isEmpty()) {
            if (AnonymousVolumes.generation(spec) > 0 || !SystemPaths.isTemporary(volume.target())) {
                return Place.ANONYMOUS;
            }
            return SystemPaths.lastsForOneTask(volume.target()) ? Place.TASK : Place.SCRATCH;
        }
        if (hasGeneratedName) {
            return Place.ANONYMOUS;
        }
        if (!volume.onNodeDisk()) {
            return Place.REMOTE;
        }
        boolean receivesFiles = ArchiveConfigs.isProjectVolume(volume)
                && (volume.labels().containsKey(SourceLabel.FILE_LABEL)
                        || spec.container().configs().stream()
                                .anyMatch(config -> ArchiveConfigs.isSynced(config)
                                        && config.target().equals(volume.target())));
        return receivesFiles ? Place.PROJECT : Place.VOLUME;
    }
}
