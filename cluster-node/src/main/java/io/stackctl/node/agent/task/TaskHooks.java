package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Hooks;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Decides when the lifecycle hooks of one task run. Used by one runner thread. */
final class TaskHooks {
    private final TaskRunnerContext context;
    private final Runnable signal;
    private final PreStartHooks preStart;
    private Optional<ExecHooks> postStart = Optional.empty();
    private boolean preStartRemoved;
    private boolean preStopRan;

    /** The state of the {@code post_start} hooks. */
    sealed interface PostStart {
        record Running() implements PostStart {}

        record Succeeded() implements PostStart {}

        record Failed(String error) implements PostStart {}
    }

    /**
     * The result of the {@code pre_stop} hooks.
     *
     * @param grace the part of the stop grace period that is left for the main process
     * @param warning why a hook did not succeed; the task is stopped anyway
     */
    record PreStop(Duration grace, Optional<String> warning) {}

    /** {@code signal} is called when a wait ends. */
    TaskHooks(TaskRunnerContext context, Runnable signal) {
        this.context = context;
        this.signal = signal;
        this.preStart = new PreStartHooks(context, signal);
    }

    /** Returns what the task must wait for; empty if its container may start. */
    Optional<String> beforeStart(TaskAssignment task, ContainerState container)
            throws RuntimeFailure, InterruptedException {
        return preStart.step(task, container);
    }

    /**
     * Runs the {@code post_start} hooks of a started container whose task has not reached the {@code RUNNING} phase
     * yet. A daemon restart in that phase repeats the hooks.
     */
    PostStart afterStart(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        if (!preStartRemoved) {
            preStart.remove(task);
            preStartRemoved = true;
        }
        if (hooks(task).postStart().isEmpty()) {
            return new PostStart.Succeeded();
        }
        var run = postStart.orElseGet(() -> ExecHooks.start(
                "post_start", hooks(task).postStart(), context.runtime().operations(container.container()), signal));
        postStart = Optional.of(run);
        if (!run.done()) {
            return new PostStart.Running();
        }
        return run.failure().<PostStart>map(PostStart.Failed::new).orElseGet(PostStart.Succeeded::new);
    }

    /**
     * The hooks count against the stop grace period, because managers and leases assume that a task stops within that
     * period.
     */
    PreStop beforeStop(TaskAssignment task, ContainerState container) throws InterruptedException {
        var grace = task.spec().container().stopGrace();
        if (hooks(task).preStop().isEmpty() || preStopRan) {
            return new PreStop(grace, Optional.empty());
        }
        preStopRan = true;
        long startedAt = System.nanoTime();
        var run = ExecHooks.start(
                "pre_stop", hooks(task).preStop(), context.runtime().operations(container.container()), () -> {});
        try {
            var warning = run.await(grace)
                    ? run.failure()
                    : Optional.of("the pre_stop hooks did not finish within stop_grace_period");
            var minGrace = Collections.min(List.of(grace, AgentLimits.GRACE_AFTER_HOOKS));
            return new PreStop(
                    Collections.max(List.of(minGrace, grace.minusNanos(System.nanoTime() - startedAt))), warning);
        } finally {
            run.abandon();
        }
    }

    /** Cancels the {@code pre_start} and {@code post_start} hooks, and removes the hook containers. */
    void cancel(TaskAssignment task) throws RuntimeFailure {
        postStart.ifPresent(ExecHooks::abandon);
        if (!preStartRemoved) {
            preStart.remove(task);
            preStartRemoved = true;
        }
    }

    private static Hooks hooks(TaskAssignment task) {
        return task.spec().container().command().hooks();
    }
}
