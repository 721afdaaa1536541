package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.RuntimeFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** How long the host and its engine have been running. Setting the clock changes neither. A negative uptime is unknown. */
record Uptimes(Duration host, Duration engine) {
    /** What a starting engine records for a container whose process it does not find. */
    private static final int UNKNOWN_EXIT_CODE = 255;

    /** In {@code /proc/PID/stat}, counted from after the process name. */
    private static final int START_TIME_FIELD = 19;

    private static final long NANOS_PER_TICK = 10_000_000;

    /**
     * A host that is itself a container shares its kernel, so its age is that of its first process. If the engine's process is
     * not visible, that first process is not the host's, and only the kernel's uptime is known.
     */
    static Uptimes read(Path proc, Optional<Path> engineProcess) throws RuntimeFailure {
        try {
            if (engineProcess.isEmpty()) {
                Duration kernel = ticks(Files.readString(proc.resolve("uptime"))
                        .split(" ", 2)[0]
                        .replace(".", ""));
                return new Uptimes(kernel, kernel);
            }
            Duration hostStart = startOf(proc.resolve("1"));
            Duration engineStart = startOf(engineProcess.get());
            Duration now = now(proc);
            return new Uptimes(now.minus(hostStart), now.minus(engineStart));
        } catch (IOException | CompletionException failure) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "cannot read the engine's start time: " + failure);
        }
    }

    /**
     * The start time of a new thread is the current time on the clock of all start times. {@code /proc/uptime} is not: lxcfs
     * replaces it with the container's age.
     */
    private static Duration now(Path proc) {
        var start = new CompletableFuture<Duration>();
        Thread.ofPlatform().daemon().name("boot-clock").start(() -> {
            try {
                start.complete(startOf(proc.resolve("thread-self")));
            } catch (IOException | RuntimeException failure) {
                start.completeExceptionally(failure);
            }
        });
        return start.join();
    }

    private static Duration startOf(Path process) throws IOException {
        String stat = Files.readString(process.resolve("stat"));
        return ticks(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_TIME_FIELD]);
    }

    /** The kernel prints a time before the start of a time namespace as unsigned. The overflow makes it negative again. */
    private static Duration ticks(String hundredths) {
        return Duration.ofNanos(NANOS_PER_TICK * Long.parseLong(hundredths));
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
        boolean rebooted = age.isNegative() || startedWithin(host, age);
        return rebooted || (!liveRestore && startedWithin(engine, age)) || exitCode == UNKNOWN_EXIT_CODE;
    }

    private static boolean startedWithin(Duration uptime, Duration age) {
        return !uptime.isNegative() && uptime.compareTo(age) < 0;
    }
}
