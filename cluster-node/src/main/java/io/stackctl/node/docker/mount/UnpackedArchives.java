package io.stackctl.node.docker.mount;

import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;

/**
 * Unpacks a task's archives of project files. Each gets its own tmpfs, so that a task that writes to its copy cannot use up the space
 * for the secrets of other tasks.
 */
final class UnpackedArchives {
    private final MemoryMount memory;

    UnpackedArchives(MemoryMount memory) {
        this.memory = memory;
    }

    /** The file or directory to mount in the container. It exists only once it is complete. */
    static Path content(Path directory) {
        return directory.resolve("content");
    }

    void unpack(byte[] archive, StoredArchive.Layers layers, Path directory, int uid, int gid)
            throws IOException, InvalidArchive {
        remove(directory);
        Files.createDirectory(directory);
        memory.mount(directory);
        var unfinished = directory.resolve("unfinished");
        try {
            var manifest = ArchiveCodec.unpack(
                    archive, layers, (entry, content) -> create(path(unfinished, entry), entry, content));
            // Children come first, because a directory's mode may forbid changes in it.
            for (var entry : manifest.entries().reversed()) {
                setOwnerAndMode(path(unfinished, entry), entry, uid, gid);
            }
        } catch (InvalidPathException _) {
            throw new InvalidArchive("it has a file name that this node cannot represent");
        }
        Files.move(unfinished, content(directory), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path path(Path root, ArchiveEntry entry) {
        return root.resolve(entry.path()).normalize();
    }

    private static void create(Path path, ArchiveEntry entry, InputStream content) throws IOException {
        switch (entry) {
            case ArchiveEntry.Directory _ -> Files.createDirectory(path);
            case ArchiveEntry.Regular _ -> {
                try (var file = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW)) {
                    content.transferTo(file);
                }
            }
            case ArchiveEntry.Link link -> Files.createSymbolicLink(path, Path.of(link.target()));
        }
    }

    private static void setOwnerAndMode(Path path, ArchiveEntry entry, int uid, int gid) throws IOException {
        Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
        switch (entry) {
            case ArchiveEntry.Directory directory -> Files.setAttribute(path, "unix:mode", directory.mode());
            case ArchiveEntry.Regular file -> Files.setAttribute(path, "unix:mode", file.mode());
            case ArchiveEntry.Link _ -> {}
        }
    }

    /** Unmounting discards whatever the container wrote, however deep it is nested. */
    void remove(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        if (memory.mounted(directory)) {
            memory.unmount(directory);
        }
        try (var paths = Files.walk(directory)) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
