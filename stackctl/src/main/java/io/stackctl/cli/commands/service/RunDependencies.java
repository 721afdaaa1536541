package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.release.RunTemplates;
import io.stackctl.report.ServiceState;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.wire.retry.Deadline;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Starts the stopped or ended dependencies of a project's services in order, each once, and waits for their conditions. */
final class RunDependencies {
    private static final String REMEDY = "; to run the command anyway, pass --no-deps";

    private record Dependency(ServiceState state, Condition condition) {
        String describe() {
            return state.name()
                    + switch (condition) {
                        case STARTED -> " to start";
                        case HEALTHY -> " to become healthy";
                        case COMPLETED -> " to complete";
                    };
        }
    }

    private final CommandContext context;
    private final ClusterClient client;
    private final String stack;
    private final Set<String> visited = new HashSet<>();

    /** The services whose dependencies are being started. A dependency on one of them is a cycle, and is ignored. */
    private final Set<String> path = new HashSet<>();

    RunDependencies(CommandContext context, ClusterClient client, String stack) {
        this.context = context;
        this.client = client;
        this.stack = stack;
    }

    /** Ignores dependencies that are not deployed or never have a task to wait for. */
    void startFor(ServiceSpec service) throws CommandException, ClusterException, InterruptedException {
        if (service.dependencies().isEmpty()) {
            return;
        }
        path.add(service.name());
        for (var declared : service.dependencies().get().on().entrySet()) {
            String name = stack + "_" + declared.getKey();
            Optional<ServiceState> dependency = fetch(name);
            if (dependency.isEmpty() || path.contains(name)) {
                continue;
            }
            if (visited.add(name)) {
                startFor(dependency.get().spec());
                startIfIdle(dependency.get());
            }
            await(name, declared.getValue());
        }
        path.remove(service.name());
    }

    private Optional<ServiceState> fetch(String name) throws ClusterException, InterruptedException {
        return client.tasks(Optional.of(stack), List.of()).services().stream()
                .filter(state -> state.name().equals(name) && !state.service().removing())
                .filter(state -> state.spec().schedule().isEmpty() && !RunTemplates.hasNoReplicas(state.spec()))
                .findFirst();
    }

    private void startIfIdle(ServiceState state) throws ClusterException, InterruptedException {
        if (!isIdle(state)) {
            return;
        }
        context.printNotice("Starting service " + state.name());
        boolean retry = hasFailedRollout(state) && !state.service().stopped();
        client.operations()
                .operate(
                        retry ? ServiceOperations.Operation.RESUME : ServiceOperations.Operation.START,
                        List.of(state.name()));
    }

    private void await(String name, Condition condition)
            throws CommandException, ClusterException, InterruptedException {
        var deadline = Deadline.after(Limits.WAIT_TIMEOUT);
        for (boolean first = true; ; first = false) {
            ServiceState state = fetch(name)
                    .orElseThrow(() -> CommandException.error("dependency " + name + " was removed" + REMEDY));
            var dependency = new Dependency(state, condition);
            if (isMet(dependency)) {
                return;
            }
            requireNotFailed(state);
            if (first) {
                context.printNotice("Waiting for " + dependency.describe());
            }
            if (deadline.hasExpired()) {
                throw CommandException.error("timed out waiting for " + dependency.describe() + REMEDY);
            }
            Thread.sleep(Limits.TASK_POLL_INTERVAL);
        }
    }

    private static boolean hasFailedRollout(ServiceState state) {
        return state.service().progress() instanceof Progress.Paused paused && !paused.userRequested();
    }

    private static boolean isIdle(ServiceState state) {
        return state.service().stopped() || state.tasks().stream().noneMatch(Task::alive);
    }

    private static boolean isMet(Dependency dependency) {
        ServiceState state = dependency.state();
        List<Task> tasks = state.tasks().stream()
                .filter(task -> task.desired() != Desired.REMOVE)
                .toList();
        return hasCompleted(state, tasks)
                || switch (dependency.condition()) {
                    case STARTED -> tasks.stream().anyMatch(task -> isUp(task) || hasRunAndFailed(state, task));
                    case HEALTHY -> tasks.stream().anyMatch(task -> task.alive() && task.isHealthyInRotation());
                    // A service that always restarts is never idle.
                    case COMPLETED ->
                        state.spec().restart().condition() == Restart.Condition.ANY
                                && !state.spec().mode().job()
                                && tasks.stream().anyMatch(task -> task.phase() == Phase.COMPLETE);
                };
    }

    private static boolean isUp(Task task) {
        return task.shouldRun()
                && (task.phase() == Phase.RUNNING
                        || (task.phase() == Phase.STARTING
                                && task.status().activity().isProcessStarted()));
    }

    private static boolean hasRunAndFailed(ServiceState state, Task task) {
        return !isRolling(state)
                && isIdle(state)
                && task.phase() == Phase.FAILED
                && task.status().exitCode().isPresent();
    }

    /** During a rollout, a completed task may be from the previous run. */
    private static boolean hasCompleted(ServiceState state, List<Task> tasks) {
        var bySlot = tasks.stream().collect(Collectors.groupingBy(Task::slot));
        return !isRolling(state)
                && !bySlot.isEmpty()
                && bySlot.values().stream()
                        .allMatch(slot -> IgnoredFailures.isFinished(
                                OneOffTask.current(slot).orElseThrow()));
    }

    private static void requireNotFailed(ServiceState state) throws CommandException {
        if (isRolling(state)) {
            return;
        }
        Optional<Task> newest = OneOffTask.current(state.tasks());
        if (hasFailedRollout(state)
                || isIdle(state)
                || newest.filter(task -> task.status().unhealthy()).isPresent()) {
            String cause = newest.flatMap(task -> task.status().error()).orElse("it has no running task");
            throw CommandException.error("dependency " + state.name() + " failed: " + cause + REMEDY);
        }
    }

    private static boolean isRolling(ServiceState state) {
        return state.service().progress() instanceof Progress.Rolling;
    }
}
