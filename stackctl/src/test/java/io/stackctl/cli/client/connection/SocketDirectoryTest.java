package io.stackctl.cli.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketDirectoryTest {
    @Test
    void onlyAPrivateDirectoryOfTheUserIsAccepted(@TempDir Path root) throws IOException {
        var user = Files.getOwner(root).getName();
        var directory = root.resolve("s");
        assertThat(SocketDirectory.prepare(directory.toString(), user)).isTrue();
        assertThat(SocketDirectory.prepare(directory.toString(), "another")).isFalse();
        assertThat(SocketDirectory.prepare(root + "/%h", user)).isFalse();
        var link = Files.createSymbolicLink(root.resolve("link"), directory);
        assertThat(SocketDirectory.prepare(link.toString(), user)).isFalse();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwx---"));
        assertThat(SocketDirectory.prepare(directory.toString(), user)).isFalse();
    }
}
