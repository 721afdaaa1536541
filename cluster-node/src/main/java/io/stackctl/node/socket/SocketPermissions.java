package io.stackctl.node.socket;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/**
 * Lets the {@code docker} group use the daemon's sockets. Its members can use the engine's socket, so they already
 * control the host.
 */
public final class SocketPermissions {
    private static final String GROUP = "docker";

    private SocketPermissions() {}

    public static void apply(Path socket) throws IOException {

        try {
            var group = socket.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(GROUP);
            // Only root may give a file to an arbitrary group. The daemon always runs as root, but its tests may not.
            if (Files.getAttribute(socket, "unix:uid").equals(0)) {
                Files.getFileAttributeView(socket, PosixFileAttributeView.class).setGroup(group);
            }
        } catch (UserPrincipalNotFoundException noSuchGroup) {
            // Without the group, only root can use the socket, as with the engine's socket.
        }
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw----"));
    }
}
