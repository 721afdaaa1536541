package io.stackctl.node.agent.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Shows the progress of a sync, which uses no CPU time while the kernel writes for it. */
final class WritebackProgress {
    private final Path vmstat;
    private long fewestPages = Long.MAX_VALUE;

    WritebackProgress(Path vmstat) {
        this.vmstat = vmstat;
    }

    /** Whether the host has fewer unwritten pages than at any earlier call. Writes to other disks cannot keep that true forever. */
    boolean hasAdvanced() {
        long before = fewestPages;
        try {
            long pages = Files.readAllLines(vmstat).stream()
                    .filter(line -> line.matches("nr_(dirty|writeback) [0-9]+"))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                    .sum();
            fewestPages = Math.min(before, pages);
        } catch (IOException _) {
            // Without the counters, the sync has only its stall timeout.
        }
        return fewestPages < before;
    }
}
