package io.stackctl.cli.commands.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Creates a tar archive of a local file or directory. As in Docker, every entry is owned by root. */
final class Packer {
    private final TarArchiveOutputStream archive;

    private Packer(TarArchiveOutputStream archive) {
        this.archive = archive;
    }

    /**
     * {@code name} is the name of the file or directory in the archive; {@code .} archives only the directory's
     * contents.
     */
    static void pack(Path source, String name, OutputStream out) throws IOException {
        try (var archive = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name())) {
            archive.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            archive.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            archive.setAddPaxHeadersForNonAsciiNames(true);
            new Packer(archive).addAll(source, name);
        }
    }

    private void addAll(Path source, String name) throws IOException {
        Files.walkFileTree(source, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                add(directory, entryName(directory) + "/");
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isOther()) {
                    throw new IOException(file + " is not a regular file, directory or symbolic link");
                }
                add(file, entryName(file));
                return FileVisitResult.CONTINUE;
            }

            private String entryName(Path file) {
                var relative = source.relativize(file).toString();
                return relative.isEmpty() ? name : name + "/" + relative;
            }
        });
    }

    private void add(Path file, String name) throws IOException {
        var entry = Files.isSymbolicLink(file)
                ? new TarArchiveEntry(name, TarArchiveEntry.LF_SYMLINK)
                : new TarArchiveEntry(file, name, LinkOption.NOFOLLOW_LINKS);
        if (entry.isSymbolicLink()) {
            entry.setLinkName(Files.readSymbolicLink(file).toString());
            entry.setModTime(Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS));
        } else {
            entry.setMode(Modes.of(file));
        }
        entry.setIds(0, 0);
        entry.setNames("", "");
        archive.putArchiveEntry(entry);
        if (!entry.isSymbolicLink() && !entry.isDirectory()) {
            Files.copy(file, archive);
        }
        archive.closeArchiveEntry();
    }
}
