package io.stackctl.cli.client.connection;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Prepares a value on a background thread while the command does other work, since most hosts have a second core. The
 * JVM can deadlock when two threads initialize classes that depend on each other, so the two threads must share few
 * classes.
 */
public final class Preload<T> {
    private final FutureTask<T> task;

    private Preload(FutureTask<T> task) {
        this.task = task;
    }

    /** Starts {@code work}, which must throw only in case of a bug. */
    public static <T> Preload<T> begin(Supplier<T> work) {
        var task = new FutureTask<>(work::get);
        Thread.ofPlatform().daemon().name("ahead").start(task);
        return new Preload<>(task);
    }

    public T await() throws InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException failure) {
            throw new IllegalStateException(failure.getCause());
        }
    }
}
