package io.stackctl.cli.client.connection;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The directory for the sockets of shared SSH connections. Access to them is access to the hosts. */
final class SocketDirectory {
    /** A path that ssh does not expand or split, and that leaves room in the 104 bytes of a socket address. */
    private static final Pattern USABLE = Pattern.compile("/[A-Za-z0-9_./@-]{1,64}");

    private SocketDirectory() {}

    /** Creates the directory if necessary. Returns empty if there is none that only this user can access. */
    static Optional<Path> find(Map<String, String> environment) {
        var runtime = environment.getOrDefault("XDG_RUNTIME_DIR", "");
        var user = System.getProperty("user.name");
        if (!runtime.isEmpty() && prepare(runtime + "/stackctl-ssh", user)) {
            return Optional.of(Path.of(runtime, "stackctl-ssh"));
        }
        // Not TMPDIR, which is too long on macOS.
        var temporary = "/tmp/stackctl-ssh-" + user;
        return prepare(temporary, user) ? Optional.of(Path.of(temporary)) : Optional.empty();
    }

    /** Creates the directory if it is missing, and returns whether it is private to the user. */
    static boolean prepare(String name, String user) {
        if (!USABLE.matcher(name).matches()) {
            return false;
        }
        var ownerOnly = PosixFilePermissions.fromString("rwx------");
        try {
            try {
                Files.createDirectory(Path.of(name), PosixFilePermissions.asFileAttribute(ownerOnly));
            } catch (FileAlreadyExistsException _) {
                // It is checked below.
            }
            var found = Files.readAttributes(Path.of(name), PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return found.isDirectory()
                    && found.permissions().equals(ownerOnly)
                    && found.owner().getName().equals(user);
        } catch (IOException _) {
            return false;
        }
    }
}
