package io.stackctl.cli.commands.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;

/** Converts between file permissions and the lowest nine bits of a file mode. */
final class Modes {
    /** Ordered from the highest bit to the lowest. */
    private static final PosixFilePermission[] BITS = PosixFilePermission.values();

    private Modes() {}

    static int of(Path file) throws IOException {
        int mode = 0;
        var permissions = Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS);
        for (var bit : BITS) {
            mode = (mode << 1) | (permissions.contains(bit) ? 1 : 0);
        }
        return mode;
    }

    static void set(Path file, int mode) throws IOException {
        var permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (int i = 0; i < BITS.length; i++) {
            if ((mode & (1 << (BITS.length - 1 - i))) != 0) {
                permissions.add(BITS[i]);
            }
        }
        Files.setPosixFilePermissions(file, permissions);
    }
}
