package io.stackctl.node.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** A member's disk. It can be slowed down, or copied to simulate the moment when its host is killed. */
final class Disk {
    private static final int TRIES = 20;

    private final Path directory;
    private final ReentrantLock writing = new ReentrantLock();
    private volatile Supplier<Duration> pace = () -> Duration.ZERO;

    Disk(Path directory) {
        this.directory = directory;
    }

    Path directory() {
        return directory;
    }

    /** How long each write waits for the disk. */
    void pace(Supplier<Duration> each) {
        pace = each;
    }

    /** Runs before each write of the log. */
    void awaitTurn() {
        writing.lock();
        try {
            TimeUnit.NANOSECONDS.sleep(pace.get().toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            writing.unlock();
        }
    }

    /** Copies the current contents. Later writes by the owner, including those on close, are not in the copy. */
    Disk copied(Path to) throws IOException {
        writing.lock();
        try {
            for (int attempt = 1; ; attempt++) {
                var copy = to.resolveSibling(to.getFileName() + "-" + attempt);
                try {
                    copy(copy);
                    return new Disk(copy);
                } catch (IOException | UncheckedIOException changed) {
                    // Snapshots and old logs are created and deleted in the background.
                    if (attempt == TRIES) {
                        throw changed;
                    }
                }
            }
        } finally {
            writing.unlock();
        }
    }

    private void copy(Path to) throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : (Iterable<Path>) files::iterator) {
                Files.copy(file, to.resolve(directory.relativize(file).toString()));
            }
        }
    }
}
