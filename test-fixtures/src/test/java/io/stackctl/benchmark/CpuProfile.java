package io.stackctl.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Attributes the host's CPU time since construction to the given daemons, their JIT compilers, and all other processes.
 */
final class CpuProfile {
    private static final double MILLIS_PER_TICK = 10;

    /** The index, after the process name in /proc/PID/stat, of the CPU times of the process and its reaped children. */
    private static final int OWN_TIME = 11;

    private final List<Long> daemons;
    private final Ticks begin;

    private record Ticks(long busy, long idle, long daemons, long compilers) {}

    CpuProfile(List<Long> daemons) {
        this.daemons = List.copyOf(daemons);
        this.begin = read();
    }

    /** Records the CPU time used so far. */
    void into(Figures figures, String name) {
        into(figures, name, 1);
    }

    /** Records the CPU time per operation, given the number of operations performed. */
    void into(Figures figures, String name, double things) {
        var end = read();
        double each = MILLIS_PER_TICK / things;
        long own = end.daemons - begin.daemons;
        figures.add(name + ", processors: idle", "ms", each * (end.idle - begin.idle));
        figures.add(name + ", processors: all but the daemons", "ms", each * (end.busy - begin.busy - own));
        if (!daemons.isEmpty()) {
            figures.add(name + ", processors: the daemons", "ms", each * own);
            figures.add(
                    name + ", processors: of that Java's compilers", "ms", each * (end.compilers - begin.compilers));
        }
    }

    private Ticks read() {
        try {
            // The fields are a label, user, nice, system, idle, iowait, irq and softirq.
            var host = Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1);
            long idle = sum(host, 4, 2);
            long own = 0;
            long compilers = 0;
            for (long pid : daemons) {
                var process = Path.of("/proc", Long.toString(pid));
                own += ticks(Files.readString(process.resolve("stat")), 4);
                compilers += compilers(process);
            }
            return new Ticks(sum(host, 1, 7) - idle, idle, own, compilers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long compilers(Path process) throws IOException {
        long ticks = 0;
        try (var threads = Files.newDirectoryStream(process.resolve("task"))) {
            for (var thread : threads) {
                try {
                    var stat = Files.readString(thread.resolve("stat"));
                    ticks += stat.contains(" CompilerThre") ? ticks(stat, 2) : 0;
                } catch (IOException ended) {
                    // The thread exited, so it was not a compiler thread.
                }
            }
        }
        return ticks;
    }

    private static long ticks(String stat, int fields) {
        return sum(stat.replaceFirst(".*\\) ", "").split(" ", -1), OWN_TIME, fields);
    }

    private static long sum(String[] fields, int first, int count) {
        return IntStream.range(first, first + count)
                .mapToLong(field -> Long.parseLong(fields[field]))
                .sum();
    }
}
