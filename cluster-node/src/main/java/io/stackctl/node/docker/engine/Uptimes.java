package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.RuntimeFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** How long the host and its engine have been running. Setting the clock changes neither. */
record Uptimes(Duration host, Duration engine) {
    /** What a starting engine records for a container whose process it does not find. */
    private static final int UNKNOWN_EXIT_CODE = 255;

    /** In {@code /proc/PID/stat}, counted from after the process name. */
    private static final int START_TIME_FIELD = 19;

    /**
     * A host that is itself a container shares its kernel, so its age is that of its first process. If the engine's process is
     * not visible, that first process is not the host's, and only the kernel's uptime is known.
     */
    static Uptimes read(Path proc, Optional<Path> engineProcess) throws RuntimeFailure {
        try {
            Duration kernel = ticks(
                    Files.readString(proc.resolve("uptime")).split(" ", 2)[0].replace(".", ""));
            if (engineProcess.isEmpty()) {
                return new Uptimes(kernel, kernel);
            }
            return new Uptimes(kernel.minus(startOf(proc.resolve("1"))), kernel.minus(startOf(engineProcess.get())));
        } catch (IOException failure) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "cannot read the engine's start time: " + failure);
        }
    }

    private static Duration startOf(Path process) throws IOException {
        String stat = Files.readString(process.resolve("stat"));
        return ticks(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_TIME_FIELD]);
    }

    private static Duration ticks(String hundredths) {
        return Duration.ofMillis(10 * Long.parseLong(hundredths));
    }

    /** Whether the engine has run since that long ago. */
    boolean covers(Duration age) {
        return !age.isNegative() && age.compareTo(engine) <= 0;
    }

    /** Whether a container that was alive {@code age} ago cannot have survived. A negative age means that a reboot set the clock back. */
    boolean interrupted(Duration age, boolean liveRestore, int exitCode) {
        if (covers(age)) {
            return false;
        }
        boolean rebooted = age.isNegative() || age.compareTo(host) > 0;
        return rebooted || !liveRestore || exitCode == UNKNOWN_EXIT_CODE;
    }
}
