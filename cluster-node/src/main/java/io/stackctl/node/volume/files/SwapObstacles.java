package io.stackctl.node.volume.files;

import io.stackctl.node.agent.volume.VolumeDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out why a directory cannot be replaced by renaming another one. */
public final class SwapObstacles {
    private static final int MOUNT_POINT_FIELD = 4;
    private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private SwapObstacles() {}

    /** Completes a sentence about the directory; empty if it can be swapped or does not exist. */
    public static Optional<String> of(Path directory) throws IOException {
        if (Files.isSymbolicLink(directory)) {
            return Optional.of("is a symbolic link");
        }
        if (Files.notExists(directory)) {
            return Optional.empty();
        }
        // A rename would take a nested mount away with the old data.
        return mountsIn(directory).stream()
                .findFirst()
                .map(mount -> mount.equals(directory) ? "is a mount point" : "contains the mount point " + mount);
    }

    /** The mount points at or below the directory, as paths that start with it. */
    public static List<Path> mountsIn(Path directory) throws IOException {
        Path hostRoot = Path.of(VolumeDirectory.HOST_ROOT);
        boolean throughHostRoot = directory.startsWith(hostRoot);
        Path listed = throughHostRoot ? Path.of("/").resolve(hostRoot.relativize(directory)) : directory.toRealPath();
        byte[] table = Files.readAllBytes(Path.of(throughHostRoot ? "/proc/1/mountinfo" : "/proc/self/mountinfo"));
        var mounts = new ArrayList<Path>();
        for (String line : new String(table, StandardCharsets.UTF_8).split("\n", -1)) {
            String[] fields = line.split(" ", -1);
            String mount = fields.length > MOUNT_POINT_FIELD ? unescape(fields[MOUNT_POINT_FIELD]) : "";
            if ((mount + "/").startsWith(listed + "/")) {
                mounts.add(directory.resolve(listed.relativize(Path.of(mount))));
            }
        }
        return mounts;
    }

    private static String unescape(String field) {
        return OCTAL_ESCAPE
                .matcher(field)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 8))));
    }
}
