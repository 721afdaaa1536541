package io.stackctl.hostile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the CLI in a separate JVM. */
final class CliProcess {
    private static final Duration CPU_LIMIT = Duration.ofMinutes(2);

    /** Ends a process that is blocked. */
    private static final Duration ELAPSED_LIMIT = Duration.ofMinutes(12);

    /** The exit code reported for a timeout, as with the {@code timeout} command. */
    private static final int NO_RESPONSE = 124;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private CliProcess() {}

    /**
     * The result of a run. A process is killed after two minutes of CPU time.
     *
     * @param peakKilobytes the peak resident memory as reported by the kernel; 0 if the run was too short to sample
     */
    record Ended(int code, Duration time, long peakKilobytes, String errors) {}

    /** Runs the CLI to completion with a heap size such as {@code 400m}. */
    static Ended run(Path directory, String heap, String... arguments) throws IOException, InterruptedException {
        return run(directory, List.of("-Xmx" + heap), arguments);
    }

    /** Runs the CLI to completion with the given JVM options. */
    static Ended run(Path directory, List<String> options, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseCompactObjectHeaders",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                "io.stackctl.cli.Stackctl"));
        command.addAll(List.of(arguments));
        return run(directory, command);
    }

    /** Runs any program to completion. */
    static Ended run(Path directory, List<String> command) throws IOException, InterruptedException {
        Path out = directory.resolve("out");
        Path errors = directory.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(errors.toFile());
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        long started = System.nanoTime();
        Process process = builder.start();
        long peak = 0;
        while (!process.waitFor(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            peak = Math.max(peak, peak(process.pid()));
            var elapsed = Duration.ofNanos(System.nanoTime() - started);
            var cpuTime = process.info().totalCpuDuration().orElse(Duration.ZERO);
            if (cpuTime.compareTo(CPU_LIMIT) > 0 || elapsed.compareTo(ELAPSED_LIMIT) > 0) {
                process.destroyForcibly().waitFor();
                return new Ended(
                        NO_RESPONSE, elapsed, peak, "timed out after " + elapsed + ", with a CPU time of " + cpuTime);
            }
        }
        return new Ended(
                process.exitValue(),
                Duration.ofNanos(System.nanoTime() - started),
                peak,
                Files.readString(errors, StandardCharsets.UTF_8));
    }

    private static long peak(long process) {
        try (var lines = Files.lines(Path.of("/proc", Long.toString(process), "status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                    .map(line -> line.replaceAll("\\D", ""))
                    .mapToLong(Long::parseLong)
                    .findFirst()
                    .orElse(0);
        } catch (IOException | java.io.UncheckedIOException e) {
            return 0; // The process has just exited.
        }
    }
}
