package io.stackctl.cli.provision;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes Debian packages that have only a control file. */
final class DebianPackages {
    static final String JAVA = "openjdk-25-jre-headless | java25-runtime-headless";

    private DebianPackages() {}

    static Path write(Path file, String dependency) throws IOException {
        var control = ("Package: stackctl\nDepends: iproute2, libgcc-s1 | libgcc1,\n " + dependency
                        + ", sed\nSuggests: default-jre\n")
                .getBytes(StandardCharsets.UTF_8);
        var archive = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(archive))) {
            var entry = new TarArchiveEntry("./control");
            entry.setSize(control.length);
            tar.putArchiveEntry(entry);
            tar.write(control);
            tar.closeArchiveEntry();
        }
        try (var members = new ArArchiveOutputStream(Files.newOutputStream(file))) {
            add(members, "debian-binary", "2.0\n".getBytes(StandardCharsets.UTF_8));
            add(members, "control.tar.gz", archive.toByteArray());
        }
        return file;
    }

    private static void add(ArArchiveOutputStream members, String name, byte[] content) throws IOException {
        members.putArchiveEntry(new ArArchiveEntry(name, content.length));
        members.write(content);
        members.closeArchiveEntry();
    }
}
