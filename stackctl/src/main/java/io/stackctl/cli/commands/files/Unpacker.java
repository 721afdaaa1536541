package io.stackctl.cli.commands.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Extracts the tar archive of one file or directory on this host. The archive is untrusted: nothing is written outside
 * the target or through a symbolic link from the archive.
 */
final class Unpacker {
    private final Path target;
    private final String root;
    private final Deque<CreatedDirectory> created = new ArrayDeque<>();

    /** A created directory. Its mode and time are set after its contents are written. */
    private record CreatedDirectory(Path path, TarArchiveEntry entry) {}

    /** {@code root} is the name of the first entry, which is extracted to {@code target}. */
    private Unpacker(Path target, String root) {
        this.target = target;
        this.root = root;
    }

    /** Chooses the destination of the first entry, depending on whether it is a directory. */
    interface Destination {
        Path resolve(boolean directory) throws IOException;
    }

    /** Extracts the archive. All entries must be under the first entry. */
    static void unpack(InputStream in, Destination destination) throws IOException {
        try (var archive = new TarArchiveInputStream(in, StandardCharsets.UTF_8.name())) {
            var first = archive.getNextEntry();
            if (first == null) {
                throw new IOException("the container sent an empty archive");
            }
            var unpacker =
                    new Unpacker(destination.resolve(first.isDirectory()), stripTrailingSlashes(first.getName()));
            for (var entry = first; entry != null; entry = archive.getNextEntry()) {
                unpacker.add(archive, entry, unpacker.path(entry.getName()));
            }
            unpacker.finish();
        }
    }

    private static String stripTrailingSlashes(String name) {
        return name.replaceAll("/+$", "");
    }

    private Path path(String name) throws IOException {
        var clean = stripTrailingSlashes(name);
        if (clean.equals(root)) {
            return target;
        }
        if (!clean.startsWith(root + "/")) {
            throw new IOException("the container sent a file outside the requested path: " + name);
        }
        var path = target.resolve(clean.substring(root.length() + 1)).normalize();
        if (!path.startsWith(target) || path.equals(target)) {
            throw new IOException("the container sent a file outside the requested path: " + name);
        }
        var parent = target;
        for (var part : target.relativize(path)) {
            if (!Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("the container sent a file whose path goes through a symbolic link: " + name);
            }
            parent = parent.resolve(part);
        }
        return path;
    }

    private void add(TarArchiveInputStream archive, TarArchiveEntry entry, Path path) throws IOException {
        if (entry.isDirectory()) {
            if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                createDirectory(path);
                created.push(new CreatedDirectory(path, entry));
            }
            return;
        }
        // Replace a symbolic link instead of writing through it.
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("cannot overwrite directory " + path + " with a file");
        }
        Files.deleteIfExists(path);
        if (entry.isSymbolicLink()) {
            Files.createSymbolicLink(path, Path.of(entry.getLinkName()));
        } else if (entry.isLink()) {
            // A hard link to an earlier entry.
            Files.copy(path(entry.getLinkName()), path, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
        } else if (entry.isFile()) {
            Files.copy(archive, path);
            finish(path, entry);
        }
        // Devices and pipes are skipped.
    }

    private static void createDirectory(Path path) throws IOException {
        try {
            Files.createDirectory(path);
        } catch (FileAlreadyExistsException file) {
            throw new IOException(path + " already exists and is not a directory", file);
        }
    }

    private void finish() throws IOException {
        while (!created.isEmpty()) {
            var directory = created.pop();
            finish(directory.path(), directory.entry());
        }
    }

    private static void finish(Path path, TarArchiveEntry entry) throws IOException {
        Modes.set(path, entry.getMode());
        Files.setLastModifiedTime(path, entry.getLastModifiedTime());
    }
}
