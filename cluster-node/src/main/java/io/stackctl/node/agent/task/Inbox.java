package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Holds a runner's latest orders and a wake-up flag. New orders replace old ones and signals coalesce, so nothing
 * queues up.
 */
public final class Inbox {
    private Instructions instructions;
    private boolean signalled;

    /**
     * The orders for one task.
     *
     * @param confirmed whether a manager has sent a state since the daemon started; until then nothing is created or
     *     started
     * @param gone whether the managers have deleted the task, so that it must be removed
     */
    public record Instructions(TaskAssignment assignment, boolean confirmed, boolean gone) {
        /** Whether a manager has ordered the task to stop. */
        public boolean ends() {
            return confirmed && (gone || assignment.desired().compareTo(Desired.SHUTDOWN) >= 0);
        }
    }

    Inbox(Instructions instructions) {
        this.instructions = instructions;
        this.signalled = true;
    }

    /** Unchanged orders do not wake the runner. */
    synchronized void put(Instructions latest) {
        if (!latest.equals(instructions)) {
            instructions = latest;
            signal();
        }
    }

    synchronized void signal() {
        signalled = true;
        notifyAll();
    }

    synchronized Instructions instructions() {
        return instructions;
    }

    /** Waits for a signal or the timeout, and returns the latest orders. */
    synchronized Instructions await(Optional<Duration> atMost) throws InterruptedException {
        long end = System.nanoTime() + atMost.orElse(Duration.ZERO).toNanos();
        while (!signalled) {
            if (atMost.isEmpty()) {
                wait();
                continue;
            }
            long left = end - System.nanoTime();
            if (left <= 0) {
                break;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        signalled = false;
        return instructions;
    }
}
