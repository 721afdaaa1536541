package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.VolumeDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

/**
 * A file beside an anonymous volume's data that says that a task has served with it. Its time is when that began, and
 * it is empty unless a task has passed a health check.
 */
record ServedMark(Path file) {
    static ServedMark of(VolumeDirectory volume) {
        return new ServedMark(volume.path().resolveSibling("stackctl-served"));
    }

    boolean exists() {
        return Files.exists(file);
    }

    void set(boolean healthy, Instant now) throws IOException {
        if (healthy) {
            Files.writeString(file, "healthy");
        } else if (!exists()) {
            Files.setLastModifiedTime(Files.createFile(file), FileTime.from(now));
        }
    }

    /** Without a health check, a task counts as running at once, so only an early failure shows that it never served. */
    void withdrawIfSetAfter(Instant limit) throws IOException {
        if (exists()
                && Files.size(file) == 0
                && Files.getLastModifiedTime(file).toInstant().isAfter(limit)) {
            Files.delete(file);
        }
    }

    /** For files that move to another volume. */
    void copyTo(ServedMark other) throws IOException {
        if (exists()) {
            Files.copy(file, other.file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        } else {
            Files.deleteIfExists(other.file);
        }
    }
}
