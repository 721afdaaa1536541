package io.stackctl.spec.archive;

import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.SourceLabel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Marks a config as an archive of a project's uploaded files. The markers (templating driver, label and file mode) are
 * ordinary fields of Docker's API, so they survive {@code docker service update}, and a node that runs an earlier
 * version rejects the task instead of mounting the archive as a file.
 */
public final class ArchiveConfigs {
    /** The templating driver of an archive. */
    public static final String DRIVER = "stackctl-archive";

    /** The config label with the bind mount's source path, relative to the project directory. */
    public static final String SOURCE_LABEL = SourceLabel.LABEL;

    /**
     * The {@link FileReference} mode of an archive that is mounted read-only. The files' own modes are in the archive.
     */
    public static final int READ_ONLY = 0444;

    /** The {@link FileReference} mode of an archive of which each task gets a writable copy. */
    public static final int WRITABLE = 0644;

    /**
     * The {@link FileReference} mode of an archive that is not mounted: its files are written to the volume that is
     * mounted at its target.
     */
    public static final int SYNCED = 0664;

    /** The name of the stored images that hold the contents of large archives.  */
    public static final String IMAGE_NAME = "stackctl-project-files:latest";

    private static final String IMAGE_PREFIX = StoredReference.PREFIX + IMAGE_NAME + "@sha256:";
    private static final String STORED_SUFFIX = "-stored";

    private ArchiveConfigs() {}

    /**
     * The version of an archive whose contents are the stored image with this ID. The version contains the ID, so a
     * spec that uses the archive also references the image.
     */
    public static ContentVersion storedVersion(String imageId) {
        return new ContentVersion(imageId + STORED_SUFFIX).templated(Optional.of(DRIVER));
    }

    /** Returns the reference of the stored image with the archive's contents; empty for any other config. */
    public static Optional<String> storedImage(FileReference config) {
        return config.version()
                .map(ContentVersion::value)
                .filter(value -> value.endsWith(STORED_SUFFIX) && value.startsWith(DRIVER + ":"))
                .map(value ->
                        IMAGE_PREFIX + value.substring(DRIVER.length() + 1, value.length() - STORED_SUFFIX.length()));
    }

    public static List<String> storedImages(ContainerSpec container) {
        return container.configs().stream()
                .flatMap(config -> storedImage(config).stream())
                .distinct()
                .toList();
    }

    /** Whether the stored image holds an archive's contents, rather than a container image for an engine to load. */
    public static boolean isArchiveImage(String reference) {
        return reference.startsWith(IMAGE_PREFIX);
    }

    public static boolean isArchive(ContentVersion version) {
        return version.templating().equals(Optional.of(DRIVER));
    }

    public static boolean isArchive(FileReference config) {
        return config.version().filter(ArchiveConfigs::isArchive).isPresent();
    }

    public static boolean isSynced(FileReference config) {
        return isArchive(config) && config.mode() == SYNCED;
    }

    public static boolean hasWritableCopy(ContainerSpec container, String target) {
        return container.configs().stream()
                .anyMatch(config -> isArchive(config)
                        && isWritable(config)
                        && config.target().equals(target));
    }

    /**
     * Whether {@code withVolume} mounts a {@linkplain #isProjectVolume project volume} at a path where {@code withCopy}
     * has a writable copy of an archive.
     */
    public static boolean mountsVolumeOverWritableCopy(ContainerSpec withVolume, ContainerSpec withCopy) {
        return projectVolumes(withVolume).stream().anyMatch(volume -> hasWritableCopy(withCopy, volume.target()));
    }

    /** Whether the volume replaces a bind-mounted directory of the project. */
    public static boolean isProjectVolume(MountSpec.Volume volume) {
        return volume.onNodeDisk() && SourceLabel.of(volume.labels()).isPresent();
    }

    public static List<MountSpec.Volume> projectVolumes(ContainerSpec container) {
        return container.mounts().stream()
                .flatMap(mount -> mount instanceof MountSpec.Volume volume && isProjectVolume(volume)
                        ? Stream.of(volume)
                        : Stream.empty())
                .toList();
    }

    public static boolean isWritable(FileReference config) {
        return config.mode() == WRITABLE;
    }
}
