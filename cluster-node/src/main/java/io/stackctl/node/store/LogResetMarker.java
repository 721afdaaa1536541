package io.stackctl.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Exists while jraft deletes and recreates the log after it has installed a snapshot, which then holds all that is needed. */
record LogResetMarker(Path logDirectory) {
    private Path file() {
        return logDirectory.resolveSibling("log-reset");
    }

    boolean exists() {
        return Files.exists(file());
    }

    void create() throws IOException {
        DurableFiles.replace(file(), new byte[0]);
    }

    /** Must be called before an entry is appended. */
    void delete() throws IOException {
        if (Files.deleteIfExists(file())) {
            DurableFiles.syncDirectory(logDirectory.resolveSibling("."));
        }
    }
}
