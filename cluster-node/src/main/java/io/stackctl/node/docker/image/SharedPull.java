package io.stackctl.node.docker.image;

import io.stackctl.cluster.TaskKey;
import io.stackctl.node.docker.RuntimeFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The state of one pull, and the tasks that wait for it. Thread-safe. */
final class SharedPull {
    private final Map<TaskKey, Runnable> tasks = new HashMap<>();
    private long lastLeaveAt = System.nanoTime();
    private boolean cancelled;
    private boolean done;
    private Optional<RuntimeFailure> failure = Optional.empty();
    private String detail = "";
    private OptionalLong rateLimitedSince = OptionalLong.empty();
    private boolean rateLimited;

    /** Returns false if the pull has been cancelled or has ended. {@code onChange} is called on the pull's thread. */
    synchronized boolean join(TaskKey task, Runnable onChange) {
        if (cancelled || done) {
            return false;
        }
        tasks.put(task, onChange);
        return true;
    }

    synchronized void leave(TaskKey task) {
        if (tasks.remove(task) != null) {
            lastLeaveAt = System.nanoTime();
        }
    }

    /** Cancels the pull if no task has waited for it during {@code linger}. Returns false if it is cancelled. */
    synchronized boolean checkNeeded(Duration linger) {
        cancelled |= tasks.isEmpty() && System.nanoTime() - lastLeaveAt >= linger.toNanos();
        return !cancelled;
    }

    synchronized void cancel() {
        cancelled = true;
    }

    synchronized boolean done() {
        return done;
    }

    synchronized Optional<RuntimeFailure> failure() {
        return failure;
    }

    /** What the pull is doing; empty until the first report. */
    synchronized String detail() {
        return detail;
    }

    /** How long a rate limit has delayed the pull; empty if it is not rate limited now. */
    synchronized Optional<Duration> rateLimitedFor() {
        return rateLimited
                ? Optional.of(Duration.ofNanos(System.nanoTime() - rateLimitedSince.getAsLong()))
                : Optional.empty();
    }

    void reportRateLimit(String text) {
        synchronized (this) {
            rateLimitedSince = OptionalLong.of(rateLimitedSince.orElseGet(System::nanoTime));
            rateLimited = true;
            detail = text;
        }
        listeners().forEach(Runnable::run);
    }

    void report(String text) {
        synchronized (this) {
            rateLimited = false;
            detail = text;
        }
        listeners().forEach(Runnable::run);
    }

    void end(Optional<RuntimeFailure> result) {
        synchronized (this) {
            done = true;
            failure = result;
        }
        listeners().forEach(Runnable::run);
    }

    private synchronized List<Runnable> listeners() {
        return List.copyOf(tasks.values());
    }
}
