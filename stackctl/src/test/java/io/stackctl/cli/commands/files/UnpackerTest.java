package io.stackctl.cli.commands.files;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnpackerTest {
    @Test
    void unpacksADirectory(@TempDir Path directory) throws IOException {
        unpack(directory, new TarArchiveEntry("data/"), new TarArchiveEntry("data/file"));
        assertTrue(Files.isRegularFile(directory.resolve("target/file")));
    }

    @Test
    void writesNothingThroughALinkThatComesFirst(@TempDir Path directory) throws IOException {
        var elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        refuses(directory, "through a symbolic link", link("data", elsewhere), new TarArchiveEntry("data/file"));
        assertFalse(Files.exists(elsewhere.resolve("file")));
    }

    @Test
    void writesNothingThroughALinkInADirectory(@TempDir Path directory) throws IOException {
        var elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        refuses(
                directory,
                "through a symbolic link",
                new TarArchiveEntry("data/"),
                link("data/link", elsewhere),
                new TarArchiveEntry("data/link/file"));
        assertFalse(Files.exists(elsewhere.resolve("file")));
    }

    @Test
    void writesNothingBesideTheTarget(@TempDir Path directory) throws IOException {
        refuses(
                directory,
                "outside the requested path",
                new TarArchiveEntry("data/"),
                new TarArchiveEntry("data/../file"));
        assertFalse(Files.exists(directory.resolve("file")));
    }

    private static void refuses(Path directory, String reason, TarArchiveEntry... entries) {
        var error = assertThrows(IOException.class, () -> unpack(directory, entries));
        assertTrue(String.valueOf(error.getMessage()).contains(reason), error::toString);
    }

    private static void unpack(Path directory, TarArchiveEntry... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var archive = new TarArchiveOutputStream(bytes)) {
            for (var entry : entries) {
                archive.putArchiveEntry(entry);
                archive.closeArchiveEntry();
            }
        }
        Unpacker.unpack(new ByteArrayInputStream(bytes.toByteArray()), isDirectory -> directory.resolve("target"));
    }

    private static TarArchiveEntry link(String name, Path to) {
        var entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        entry.setLinkName(to.toString());
        return entry;
    }
}
