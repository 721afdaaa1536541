package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Optional;

/**
 * Holds a runner's latest instructions and a wake-up flag. New instructions replace old ones and signals coalesce, so nothing
 * queues up.
 */
public final class Inbox {
    private Instructions instructions;
    private HostState hostState = HostState.UP;
    private boolean signaled;
    private boolean timedOut;
    private boolean wakeOnEveryDesiredState;

    /**
     * The instructions for one task.
     *
     * @param confirmed whether a manager has sent a state since the daemon started; until then nothing is created or
     *     started
     * @param deleted whether the managers have deleted the task, so that it must be removed
     */
    public record Instructions(TaskAssignment assignment, boolean confirmed, boolean deleted) {
        /** Whether a manager has ordered the task to stop. */
        public boolean mustStop() {
            return confirmed && isStopping();
        }

        boolean isStopping() {
            return deleted || assignment.desired().compareTo(Desired.SHUTDOWN) >= 0;
        }
    }

    Inbox(Instructions instructions) {
        this.instructions = instructions;
        this.signaled = true;
    }

    /** Whether even unchanged instructions wake the runner, because it waits for another part of the desired node state. */
    synchronized void setWakeOnEveryDesiredState(boolean wake) {
        wakeOnEveryDesiredState = wake;
    }

    synchronized void put(Instructions latest) {
        if (wakeOnEveryDesiredState || !latest.equals(instructions)) {
            instructions = latest;
            signal();
        }
    }

    synchronized void setHostState(HostState next) {
        hostState = next;
        signal();
    }

    synchronized HostState hostState() {
        return hostState;
    }

    synchronized boolean forbidsStart() {
        return instructions.mustStop() || hostState != HostState.UP;
    }

    synchronized void signal() {
        signaled = true;
        notifyAll();
    }

    synchronized Instructions instructions() {
        return instructions;
    }

    /** Waits for a signal or the timeout, and returns the latest instructions. */
    synchronized Instructions await(Optional<Duration> timeout) throws InterruptedException {
        if (timeout.isPresent()) {
            var _ = Deadline.after(timeout).await(this, () -> signaled);
        } else {
            while (!signaled) {
                wait();
            }
        }
        timedOut = !signaled;
        signaled = false;
        return instructions;
    }

    /** Whether the last {@link #await} ended without a signal, and none has arrived since. */
    synchronized boolean isQuiet() {
        return timedOut && !signaled;
    }

    /** Returns whether a signal arrived in time, and leaves it for {@link #await}. */
    synchronized boolean awaitSignal(Duration timeout) throws InterruptedException {
        return Deadline.after(timeout).await(this, () -> signaled);
    }
}
