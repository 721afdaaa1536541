package io.stackctl.cli.binds;

import io.stackctl.spec.MountSpec;
import io.stackctl.spec.project.ProjectLabels.OfTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the owners and modes that a container would see under Compose, as {@link ProjectLabels}. */
final class LocalAccess {
    private static final String ROOT = "0:0";
    private static final int MAX_ENTRIES = 10_000;
    private static final Set<String> WINDOWS_DRIVES = Set.of("9p", "drvfs", "virtiofs");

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

    /** Asks for the container's user, where Docker Desktop would let any user in. Files that everybody can read stay root's. */
    static void offerUploadToUser(Path source, MountSpec mount, Map<String, String> labels) {
        if (masksOwner(source)
                && (!mount.readOnly() || firstPrivateEntry(source).isPresent())) {
            labels.put(OfTarget.CONTAINER_USER.key(mount.target()), "true");
        }
    }

    static void offerVolumeToUser(Path source, String target, Map<String, String> labels) {
        if (masksOwner(source)) {
            labels.put(OfTarget.CONTAINER_USER.key(target), "true");
        }
    }

    private static boolean masksOwner(Path path) {
        return masksOwner(
                System.getProperty("os.name", ""), System.getProperty("os.version", ""), () -> fileSystem(path));
    }

    /** WSL shows every file of a Windows drive as its default user's. */
    static boolean masksOwner(String system, String kernel, Supplier<String> fileSystem) {
        boolean wsl = kernel.toLowerCase(Locale.ROOT).contains("microsoft");
        return !system.equals("Linux") || (wsl && WINDOWS_DRIVES.contains(fileSystem.get()));
    }

    /** A missing path counts as part of the directory in which it would be created. */
    private static String fileSystem(Path path) {
        try {
            return Files.getFileStore(path).type();
        } catch (IOException _) {
            Path parent = path.getParent();
            return parent == null ? "" : fileSystem(parent);
        }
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
