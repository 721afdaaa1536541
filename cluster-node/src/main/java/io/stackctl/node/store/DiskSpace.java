package io.stackctl.node.store;

import io.stackctl.node.io.DiskUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Determines whether a write failed because the disk is full, which the underlying libraries do not report. */
final class DiskSpace {
    private final Path directory;

    DiskSpace(Path directory) {
        this.directory = directory;
    }

    /** Returns the failure with its likely cause. {@code prefix} is the start of the message. */
    StoreException explain(String prefix) {
        return new StoreException(prefix + reason());
    }

    private String reason() {
        try {
            long free = Files.getFileStore(directory).getUsableSpace();
            if (free < StoreLimits.DISK_FULL_BYTES) {
                return ": the disk that holds " + directory + " is full; no acknowledged change was lost";
            }
            if (DiskUsage.of(directory).outOfInodes()) {
                return ": the disk that holds " + directory + " has no free inodes; no acknowledged change was lost";
            }
            return " in " + directory + ": see the preceding lines of the daemon's log for the cause";
        } catch (IOException unreachable) {
            return ": " + directory + " is not accessible (" + unreachable.getMessage() + ")";
        }
    }
}
