package io.stackctl.backup;

import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.HostFiles;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.backup.BackupSettings;
import io.stackctl.spec.backup.PolicyLabel;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A place where a service keeps files.
 *
 * @param name the name of the volume or {@link DataDirectory}, an {@link #undeclaredName}, or {@code SERVICE:TARGET}
 * @param hostPath the source of a bind mount; empty for other mounts
 * @param owns false if the service's stack declares the volume external
 */
record DataMount(
        String name,
        Storage storage,
        ServiceSpec spec,
        String target,
        String hostPath,
        boolean writes,
        boolean owns,
        Optional<PolicyLabel> label) {

    enum Storage {
        /** A named volume that is local according to the spec. An engine may still report it as shared storage. */
        VOLUME,
        DISPOSABLE,
        /** A volume with a plugin or a device. */
        SHARED,
        /** A volume whose name depends on the node or the task. */
        VARIABLE_NAME,

        /** An anonymous volume or a writable upload, which is deleted with its task. */
        TASK,
        DATA_DIRECTORY,
        OTHER_HOST_PATH
    }

    /** The mounts of all slots. */
    static List<DataMount> of(ServiceSpec spec) {
        return of(spec, volume -> VolumeNames.of(spec, volume), List.of());
    }

    static List<DataMount> of(ServiceSpec spec, Task task) {
        return of(
                spec,
                volume -> namesInSlot(spec, volume, task.slot()),
                task.status().anonymousVolumes().keySet());
    }

    private static List<DataMount> of(
            ServiceSpec spec, Function<MountSpec.Volume, List<String>> names, Collection<String> imagePaths) {
        List<MountSpec> mounts = AnonymousVolumes.mounts(spec);
        List<String> taskPaths = new ArrayList<>();
        for (FileReference config : spec.container().configs()) {
            if (ArchiveConfigs.isArchive(config) && ArchiveConfigs.isWritable(config)) {
                taskPaths.add(config.target());
            }
        }
        if (!imagePaths.isEmpty() && AnonymousVolumes.generation(spec) == 0) {
            taskPaths.addAll(AnonymousVolumes.unmountedImagePaths(spec, imagePaths));
        }
        if (mounts.isEmpty() && taskPaths.isEmpty()) {
            return List.of();
        }
        BackupSettings settings = BackupSettings.of(spec);
        List<DataMount> found = new ArrayList<>();
        for (MountSpec mount : mounts) {
            if (mount instanceof MountSpec.Bind bind && mayHoldData(spec, bind)) {
                found.add(ofBind(spec, bind, settings.labelOf(bind)));
            } else if (mount instanceof MountSpec.Volume volume && volume.name().isPresent()) {
                found.addAll(ofVolume(spec, volume, names.apply(volume), settings.labelOf(volume)));
            } else if (mount instanceof MountSpec.Volume && !mount.readOnly()) {
                taskPaths.add(mount.target());
            }
        }
        Storage storage = VolumeMount.isOneOff(spec) ? Storage.DISPOSABLE : Storage.TASK;
        for (String path : taskPaths) {
            found.add(new DataMount(
                    spec.name() + ":" + path, storage, spec, path, "", true, true, settings.labelAt(path)));
        }
        return List.copyOf(found);
    }

    private static List<String> namesInSlot(ServiceSpec spec, MountSpec.Volume volume, Slot slot) {
        ServiceSpec single = AnonymousVolumes.withNamedVolumes(spec)
                .withContainer(spec.container().withMounts(List.of(volume)));
        return VolumeMount.of(single, slot).stream().map(VolumeMount::name).toList();
    }

    private static List<DataMount> ofVolume(
            ServiceSpec spec, MountSpec.Volume volume, List<String> stableNames, Optional<PolicyLabel> label) {
        Storage storage = storageOf(spec, volume, !stableNames.isEmpty());
        boolean owns = volume.labels().containsKey(Namespace.LABEL);
        List<String> names = stableNames.isEmpty() ? List.of(volume.name().orElseThrow()) : stableNames;
        return names.stream()
                .map(name -> new DataMount(name, storage, spec, volume.target(), "", !volume.readOnly(), owns, label))
                .toList();
    }

    private static Storage storageOf(ServiceSpec spec, MountSpec.Volume volume, boolean hasStableName) {
        if (Mounts.of(spec, volume).disposable()
                || "tmpfs".equals(volume.effectiveDriver().options().get("type"))) {
            return Storage.DISPOSABLE;
        }
        if (!volume.onNodeDisk()) {
            return Storage.SHARED;
        }
        return hasStableName ? Storage.VOLUME : Storage.VARIABLE_NAME;
    }

    private static boolean mayHoldData(ServiceSpec spec, MountSpec.Bind bind) {
        Mount mount = Mounts.of(spec, bind);
        return bind.source().startsWith("/") && (mount.isStorage() || HostFiles.isDataDirectory(spec, mount));
    }

    private static DataMount ofBind(ServiceSpec spec, MountSpec.Bind bind, Optional<PolicyLabel> label) {
        String path = AnonymousVolumes.normalizePath(bind.source());
        Optional<String> declared = DataDirectory.of(spec).stream()
                .filter(directory -> directory.path().equals(path) && !path.contains("{{"))
                .map(DataDirectory::volume)
                .findFirst();
        String name = declared.orElse(undeclaredName(spec, path));
        Storage storage = declared.isPresent() ? Storage.DATA_DIRECTORY : Storage.OTHER_HOST_PATH;
        return new DataMount(name, storage, spec, bind.target(), path, !bind.readOnly(), true, label);
    }

    /** The name of a host path that is not a {@link DataDirectory}. */
    static String undeclaredName(ServiceSpec spec, String path) {
        return "host:" + Namespace.of(spec).orElse(spec.name()) + ":" + path;
    }

    static boolean contains(String directory, String path) {
        return (path + "/").startsWith(directory + "/");
    }

    boolean isBind() {
        return !hostPath.isEmpty();
    }

    /** Whether the spec keeps the data on the node, under a name that outlives the task. */
    boolean isLocal() {
        return storage == Storage.VOLUME || isBind();
    }

    boolean isGlobal() {
        return spec.mode().onEachNode();
    }

    boolean isExcluded() {
        return label.orElse(null) instanceof PolicyLabel.Off;
    }

    /** Only a writable mount counts, because whoever may use the service may also restore the directory. */
    boolean requestsHostBackup() {
        return storage == Storage.DATA_DIRECTORY && writes && label.isPresent() && !isExcluded();
    }
}
