package io.stackctl.cli.framework;

import io.stackctl.wire.process.ChildProcesses;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a callback if a signal ends the command, to clean up or to print that the operation continues in the cluster. The JVM itself
 * turns SIGINT into exit code 130. One shutdown hook first stops the command's programs, and then runs the callbacks that are open.
 *
 * <p>The command's own thread keeps running meanwhile. It is held at the next interruption that it opens or closes, so that it neither
 * reports its stopped program as a failure nor goes on to change the cluster.
 */
public final class Interruption implements AutoCloseable {
    private static final Set<Interruption> OPEN = ConcurrentHashMap.newKeySet();
    private static volatile boolean interrupted;
    private static volatile boolean finished;

    private final Runnable callback;

    /** Runs {@code callback} on another thread if the process is terminated before {@link #close}. It must not use this class. */
    public Interruption(Runnable callback) {
        this.callback = callback;
        OPEN.add(this);
        holdIfInterrupted();
    }

    /** Makes this process handle interruptions. Call it once. */
    public static void install() {
        Runtime.getRuntime().addShutdownHook(new Thread(Interruption::handle, "stackctl-interrupted"));
    }

    /** Records that the command has ended by itself, so that the exit is no interruption. */
    public static void finish() {
        finished = true;
    }

    /** Never returns once the process is being terminated. */
    public static void holdIfInterrupted() {
        while (interrupted) {
            LockSupport.park();
        }
    }

    private static void handle() {
        if (finished) {
            return;
        }
        interrupted = true;
        try {
            ChildProcesses.stopAll(Interruption::runCallbacks);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** They run side by side, so that one that waits for the cluster does not delay the others. */
    private static void runCallbacks() {
        List<Thread> threads = OPEN.stream()
                .map(open -> Thread.ofPlatform().name("stackctl-cleanup").start(open.callback))
                .toList();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Marks the step as finished, so that the callback does not run. */
    @Override
    public void close() {
        holdIfInterrupted();
        OPEN.remove(this);
    }
}
