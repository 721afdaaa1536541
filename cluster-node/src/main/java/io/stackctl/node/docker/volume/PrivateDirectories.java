package io.stackctl.node.docker.volume;

import io.stackctl.node.docker.EngineVolumes;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Keeps the daemon's own directories among the engine's volumes from being treated as volumes. An engine that starts
 * lists every directory there, whatever its name or contents.
 */
public final class PrivateDirectories {
    public static final String STANDBY = "stackctl-standby";
    public static final String SCRATCH_PREFIX = "stackctl-scratch-";
    private static final Pattern SCRATCH = Pattern.compile(SCRATCH_PREFIX + "[0-9a-f-]{36}-[0-9]+");
    private static final Path DATA = Path.of("_data");

    private PrivateDirectories() {}

    public static boolean isScratch(String name) {
        return SCRATCH.matcher(name).matches();
    }

    static boolean isReserved(String name) {
        return name.equals(STANDBY) || isScratch(name);
    }

    /** A real volume that a user gave such a name has a data directory, and stays visible. */
    static boolean includes(EngineVolumes.Volume volume) {
        return volume.local() && isReserved(volume.name()) && !Files.isDirectory(Path.of(volume.mountpoint()));
    }

    /**
     * Makes {@code _data} a link to itself. The engine resolves that path before it creates, mounts or removes a volume,
     * so all of those fail, whichever client asks. Does nothing outside the directory of the volumes.
     */
    public static void protect(Path directory) throws IOException {
        if (!directory.resolveSibling("").endsWith("volumes")) {
            return;
        }
        Path link = directory.resolve(DATA);
        try {
            Files.createSymbolicLink(link, DATA);
        } catch (FileAlreadyExistsException exists) {
            if (!Files.isSymbolicLink(link)) {
                throw new IOException(
                        "a volume has the reserved name " + directory.getFileName()
                                + ", and removing it would delete this node's standbys; stop using it, and move " + link
                                + " elsewhere",
                        exists);
            }
        }
    }
}
