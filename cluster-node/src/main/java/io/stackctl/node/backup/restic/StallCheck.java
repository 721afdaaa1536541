package io.stackctl.node.backup.restic;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Notices a process that neither transfers data nor computes. Restic waits forever for a server that does not respond. */
final class StallCheck {
    /** The least I/O and CPU time that count as progress. Both are more than an idle restic uses. */
    private static final long MIN_PROGRESS_BYTES = 16 << 10;

    private static final Duration MIN_PROGRESS_CPU = Duration.ofSeconds(2);
    private static final int SAMPLES = 10;

    private final Process process;
    private final Duration timeout;
    private long sampledAt = System.nanoTime();
    private int idleSamples;
    private final AtomicLong ignoredBytes = new AtomicLong();
    private long bytes;
    private Duration cpu = Duration.ZERO;

    StallCheck(Process process, Duration timeout) {
        this.process = process;
        this.timeout = timeout;
    }

    /** Adds up the process's I/O counters whose names match the pattern. */
    static long ioBytes(Process process, String counters) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/io")).stream()
                .filter(line -> line.matches(counters + ": [0-9]+"))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    /** Wraps output that is no sign of progress: a stalled backup keeps printing its status. */
    InputStream ignoring(InputStream output) {
        return new FilterInputStream(output) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                ignoredBytes.addAndGet(Math.max(0, count));
                return count;
            }
        };
    }

    boolean isStalled() {
        if (System.nanoTime() - sampledAt < timeout.toNanos() / SAMPLES) {
            return false;
        }
        sampledAt = System.nanoTime();
        long transferred;
        try {
            transferred = ioBytes(process, "[rw]char") - ignoredBytes.get();
        } catch (IOException _) {
            // The process has ended, or the kernel has no I/O accounting.
            return false;
        }
        var used = process.info().totalCpuDuration().orElse(cpu);
        if (transferred - bytes >= MIN_PROGRESS_BYTES || used.minus(cpu).compareTo(MIN_PROGRESS_CPU) >= 0) {
            bytes = transferred;
            cpu = used;
            idleSamples = 0;
            return false;
        }
        return ++idleSamples >= SAMPLES;
    }
}
