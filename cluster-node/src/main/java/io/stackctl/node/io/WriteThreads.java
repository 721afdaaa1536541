package io.stackctl.node.io;

import io.stackctl.node.limits.Limits;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A few platform threads for the steps of a write. Handing work to one of them wakes only that thread. A virtual thread
 * also wakes a spare carrier and, for each wait with a timeout, the scheduler's timer.
 */
public final class WriteThreads {
    /** Never queues: while all of its threads are busy, each task gets a virtual thread. */
    public static final Executor EXECUTOR = new ThreadPoolExecutor(
            0,
            Limits.MAX_WRITE_THREADS,
            Limits.WRITE_THREAD_IDLE_TIMEOUT.toSeconds(),
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("write-", 1).factory(),
            (task, _) -> Thread.ofVirtual().name("write").start(task));

    private WriteThreads() {}
}
