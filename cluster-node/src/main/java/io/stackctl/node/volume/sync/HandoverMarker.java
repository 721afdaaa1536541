package io.stackctl.node.volume.sync;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Iterator;
import java.util.stream.Stream;

/** Records when a volume's last changes left this node, to tell later whether its old copy has data of its own. */
final class HandoverMarker {
    /** Beside {@code _data}, so that the engine deletes it with the volume. */
    private static final String NAME = "stackctl-handed-over";

    private HandoverMarker() {}

    static void write(Path data) {
        try {
            Files.deleteIfExists(data.resolveSibling(NAME));
            Files.createFile(data.resolveSibling(NAME));
        } catch (IOException _) {
            // A full disk must not prevent a move. Without the marker, the old copy is kept.
        }
    }

    static boolean isUnchangedSinceHandover(Path data) {
        try (Stream<Path> entries = Files.walk(data)) {
            FileTime handover = changeTime(data.resolveSibling(NAME));
            for (Iterator<Path> paths = entries.iterator(); paths.hasNext(); ) {
                if (changeTime(paths.next()).compareTo(handover) >= 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    private static FileTime changeTime(Path path) throws IOException {
        return (FileTime) Files.getAttribute(path, "unix:ctime", LinkOption.NOFOLLOW_LINKS);
    }
}
