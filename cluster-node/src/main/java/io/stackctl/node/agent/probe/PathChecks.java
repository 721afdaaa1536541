package io.stackctl.node.agent.probe;

import io.stackctl.node.probe.ProbeLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Checks paths on this host, without hanging on an unresponsive network file system. */
final class PathChecks {
    /** Set while a check runs, so that at most one thread is ever blocked in the kernel. */
    private final AtomicBoolean checkInProgress = new AtomicBoolean();

    List<String> missing(List<String> paths) {
        return filter(paths, PathChecks::isMissing);
    }

    /** Returns no paths if the file system does not respond in time. */
    synchronized List<String> filter(List<String> paths, Predicate<String> condition) {
        if (paths.isEmpty() || inContainer() || !checkInProgress.compareAndSet(false, true)) {
            return List.of();
        }
        var result = new CompletableFuture<List<String>>();
        Thread.ofPlatform().daemon().name("path-check").start(() -> {
            var matching = paths.stream().filter(condition).toList();
            checkInProgress.set(false);
            result.complete(matching);
        });
        return result.completeOnTimeout(List.of(), ProbeLimits.FILE_CHECK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /**
     * Returns whether the daemon runs in a container, where it sees only the host paths mounted for it and so cannot
     * check paths. Such a daemon shares the host's PID namespace, so its root differs from that of PID 1.
     */
    private static boolean inContainer() {
        try {
            return !Files.isSameFile(Path.of("/"), Path.of("/proc/1/root"));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isMissing(String path) {
        try {
            return Files.notExists(Path.of(path));
        } catch (InvalidPathException _) {
            return false;
        }
    }
}
