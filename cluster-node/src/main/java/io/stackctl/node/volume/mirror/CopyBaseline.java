package io.stackctl.node.volume.mirror;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The stamps that a copy's files are known to have matched at some time, by the file system's clock. */
public record CopyBaseline(Path stamps, Instant time) {
    boolean covers(CopiedFile file) {
        return file.status().ctime().isBefore(time);
    }

    /** Returns a file whose bytes something has changed since. The stamps must have checksums. */
    public Optional<String> findDamage(Path copy) throws IOException, InterruptedException {
        try (var expected = new FileStamps()) {
            expected.load(stamps);
            return expected.findDifference(copy, file -> !covers(file));
        }
    }
}
