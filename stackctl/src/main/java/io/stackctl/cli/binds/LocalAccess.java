package io.stackctl.cli.binds;

import io.stackctl.spec.MountSpec;
import io.stackctl.spec.project.ProjectLabels.OfTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the owners and modes that a container would see under Compose, as {@link ProjectLabels}. */
final class LocalAccess {
    private static final String ROOT = "0:0";
    private static final int MAX_ENTRIES = 10_000;

    private LocalAccess() {}

    static void describeVolume(Path source, String target, Map<String, String> labels) {
        labels.put(OfTarget.LOCAL_OWNER.key(target), owner(source));
        if (Files.isDirectory(source) && (attribute(source, "mode") & 2) != 0) {
            labels.put(OfTarget.WORLD_WRITABLE.key(target), "true");
        }
    }

    /** Files that everybody can use stay root's, because some programs insist on that. */
    static void describeUpload(Path source, MountSpec mount, Map<String, String> labels) {
        Optional<Path> decisive = mount.readOnly() ? firstPrivateEntry(source) : Optional.of(source);
        decisive.map(LocalAccess::owner)
                .filter(owner -> !owner.equals(ROOT))
                .ifPresent(owner -> labels.put(OfTarget.LOCAL_OWNER.key(mount.target()), owner));
    }

    static boolean isExecutable(Path file) {
        return (attribute(file, "mode") & 0100) != 0;
    }

    private static Optional<Path> firstPrivateEntry(Path source) {
        try (Stream<Path> entries = Files.walk(source.toRealPath())) {
            return entries.limit(MAX_ENTRIES)
                    .filter(entry -> isPrivate(attribute(entry, "mode")))
                    .min(Comparator.naturalOrder());
        } catch (IOException | UncheckedIOException _) {
            return Optional.of(source);
        }
    }

    /** Whether the owner may read or execute what others may not. */
    private static boolean isPrivate(int mode) {
        return ((mode >> 6) & ~mode & 5) != 0;
    }

    /** On other systems, Docker runs in a virtual machine, where the local IDs mean nothing. */
    private static String owner(Path path) {
        return System.getProperty("os.name", "").equals("Linux")
                ? attribute(path, "uid") + ":" + attribute(path, "gid")
                : ROOT;
    }

    /** 0 for a missing file. */
    private static int attribute(Path path, String name) {
        try {
            return (int) Files.getAttribute(path, "unix:" + name);
        } catch (IOException | UnsupportedOperationException _) {
            return 0;
        }
    }
}
