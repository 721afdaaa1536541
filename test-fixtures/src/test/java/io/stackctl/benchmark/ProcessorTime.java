package io.stackctl.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A reading of the CPU time that has been used so far, in seconds.
 *
 * @param process that of a process and its descendants, including those that have exited
 * @param machine that of all processes and the kernel; idle time does not count
 */
record ProcessorTime(double process, double machine) {
    private static final double TICKS_PER_SECOND = 100;

    static ProcessorTime of(long pid) throws IOException {
        var root = ProcessHandle.of(pid).orElseThrow();
        long process = Stream.concat(Stream.of(root), root.descendants())
                .mapToLong(ProcessorTime::ticks)
                .sum();
        // The columns are user, nice, system, idle, iowait, irq and softirq.
        String[] columns = Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1);
        long machine = IntStream.of(1, 2, 3, 6, 7)
                .mapToLong(column -> Long.parseLong(columns[column]))
                .sum();
        return new ProcessorTime(process / TICKS_PER_SECOND, machine / TICKS_PER_SECOND);
    }

    /** Adds up utime, stime, cutime and cstime of proc_pid_stat(5). */
    private static long ticks(ProcessHandle process) {
        try {
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            return Stream.of(line.substring(line.lastIndexOf(')') + 2).split(" ", -1))
                    .skip(11)
                    .limit(4)
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException exited) {
            return 0;
        }
    }

    ProcessorTime minus(ProcessorTime earlier) {
        return new ProcessorTime(process - earlier.process, machine - earlier.machine);
    }
}
