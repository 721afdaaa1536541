package io.stackctl.node.agent.volume;

import io.stackctl.node.store.DurableFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the images of an anonymous volume's tasks had at its path. It is stored beside the data, so it does not follow a move or a
 * restore. Without it, every file counts as data.
 *
 * @param last the image with which a task last used the volume, with an earlier image's files if it brought none
 * @param fills the files of the images that may have filled the volume, newest first
 * @param mountPoints as for {@link TreeScan}
 */
public record VolumeOrigin(Optional<Image> last, List<FileSet> fills, Set<String> mountPoints) {
    public static final VolumeOrigin UNKNOWN = new VolumeOrigin(Optional.empty(), List.of(), Set.of());

    private static final String NAME = "stackctl-origin";
    private static final int MAX_FILLS = 8;
    private static final int MAX_MOUNT_POINTS = 1_000;

    /**
     * An image as the volume sees it.
     *
     * @param release identifies the service's version that used the image
     * @param files what the image has at the volume's path; empty if that was not examined
     * @param volumes the image's {@code VOLUME}s
     */
    public record Image(String id, String release, Optional<FileSet> files, List<String> volumes) {}

    /** A damaged file counts as missing. */
    public static VolumeOrigin of(VolumeDirectory volume) throws IOException {
        var stored = new Properties();
        try (var in = Files.newInputStream(volume.path().resolveSibling(NAME))) {
            stored.load(in);
            Optional<FileSet> files = list(stored, "files").stream().findFirst().map(FileSet::parse);
            return new VolumeOrigin(
                    Optional.ofNullable(stored.getProperty("image"))
                            .map(id ->
                                    new Image(id, stored.getProperty("release", ""), files, list(stored, "volumes"))),
                    list(stored, "fills").stream().map(FileSet::parse).toList(),
                    Set.copyOf(list(stored, "mount-points")));
        } catch (NoSuchFileException | IllegalArgumentException _) {
            return UNKNOWN;
        }
    }

    private static List<String> list(Properties stored, String key) {
        return stored.getProperty(key, "").lines().toList();
    }

    /** Adds an image that may fill the volume. */
    public VolumeOrigin withFill(Image image, Set<String> nested) {
        return new VolumeOrigin(
                last,
                Stream.concat(image.files().stream(), fills.stream())
                        .distinct()
                        .limit(MAX_FILLS)
                        .toList(),
                Stream.concat(nested.stream(), mountPoints.stream())
                        .distinct()
                        .limit(MAX_MOUNT_POINTS)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    public VolumeOrigin withLast(Image image) {
        return new VolumeOrigin(Optional.of(image), fills, mountPoints);
    }

    /** The directory's files if they are no data, because there are none or they are exactly those of an image. */
    public Optional<FileSet> unwrittenFiles(Path directory) throws IOException {
        long most = fills.stream().mapToLong(FileSet::files).max().orElse(0);
        return FileSet.of(directory, mountPoints, most).filter(found -> found.files() == 0 || fills.contains(found));
    }

    /** What cannot be read counts as data. */
    public boolean hasData(Path directory) {
        try {
            return unwrittenFiles(directory).isEmpty();
        } catch (IOException _) {
            return true;
        }
    }

    /** Replaces the stored origin atomically, unless it is the same. */
    public void store(VolumeDirectory volume) throws IOException {
        if (equals(of(volume))) {
            return;
        }
        var stored = new Properties();
        last.ifPresent(image -> {
            stored.setProperty("image", image.id());
            stored.setProperty("release", image.release());
            stored.setProperty("files", image.files().map(FileSet::text).orElse(""));
            stored.setProperty("volumes", String.join("\n", image.volumes()));
        });
        stored.setProperty("fills", fills.stream().map(FileSet::text).collect(Collectors.joining("\n")));
        stored.setProperty("mount-points", String.join("\n", mountPoints));
        var bytes = new ByteArrayOutputStream();
        stored.store(bytes, null);
        DurableFiles.replace(volume.path().resolveSibling(NAME), bytes.toByteArray());
    }
}
