package io.stackctl.node.volume.files;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/** Runs blocking work on a platform thread, while the calling thread periodically checks whether to abort the work. */
public final class SupervisedWork {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Enough to recurse into the deepest directory tree. */
    private static final long STACK_BYTES = 8 << 20;

    private SupervisedWork() {}

    /** Work that ends when it is interrupted or aborted. */
    public interface Work<T> {
        T run() throws IOException, RuntimeFailure, InterruptedException;
    }

    /** Polled while the work runs. Throws to abort the work. */
    public interface Check {
        void run() throws IOException, InterruptedException;
    }

    public static <T> T call(Work<T> work, Check check) throws IOException, InterruptedException {
        return call(work, check, () -> {});
    }

    /**
     * Returns or throws only after the work has ended. If the check fails or the caller is interrupted, runs {@code
     * abort} and then interrupts the work.
     */
    public static <T> T call(Work<T> work, Check check, Runnable abort) throws IOException, InterruptedException {
        var task = new FutureTask<>(work::run);
        var thread = Thread.ofPlatform()
                .daemon()
                .name("volume-work")
                .stackSize(STACK_BYTES)
                .start(task);
        try {
            while (!thread.join(POLL_INTERVAL)) {
                check.run();
            }
            return task.get();
        } catch (ExecutionException failure) {
            switch (Objects.requireNonNull(failure.getCause())) {
                case IOException cause -> throw cause;
                case InterruptedException cause -> throw cause;
                case RuntimeFailure cause -> throw new IOException(cause.getMessage(), cause);
                case RuntimeException cause -> throw cause;
                default -> throw new IllegalStateException(failure);
            }
        } finally {
            if (thread.isAlive()) {
                abort.run();
                thread.interrupt();
                join(thread);
            }
        }
    }

    /** Lets the work finish even if the caller is interrupted. */
    public static <T> T callUninterruptibly(Work<T> work) throws IOException, InterruptedException {
        var ended = new Semaphore(0);
        return call(
                () -> {
                    try {
                        return work.run();
                    } finally {
                        ended.release();
                    }
                },
                () -> {},
                ended::acquireUninterruptibly);
    }

    /** Returns a check that fails once the timeout has elapsed. */
    public static Check deadline(Duration timeout, String message) {
        var deadline = Deadline.after(timeout);
        return () -> {
            if (deadline.hasExpired()) {
                throw new IOException(message);
            }
        };
    }

    private static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
