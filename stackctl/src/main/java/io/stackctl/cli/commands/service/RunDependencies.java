package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Starts the direct and indirect dependencies of a project's service, and waits for their conditions. The managers order the starts. */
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

    private RunDependencies() {}

    static void start(CommandContext context, ClusterClient client, ServiceState service)
            throws CommandException, ClusterException, InterruptedException {
        if (!ProjectLifecycle.applies(service.spec())
                || service.spec().dependencies().isEmpty()
                || service.stackName().isEmpty()) {
            return;
        }
        List<String> idle = fetch(client, service).stream()
                .map(Dependency::state)
                .filter(RunDependencies::isIdle)
                .map(ServiceState::name)
                .distinct()
                .toList();
        if (!idle.isEmpty()) {
            for (var started : client.operations()
                    .operate(ServiceOperations.Operation.START, idle)
                    .services()) {
                if (started.changed()) {
                    context.printNotice("Starting service " + started.name());
                }
            }
        }
        await(context, client, service);
    }

    private static void await(CommandContext context, ClusterClient client, ServiceState service)
            throws CommandException, ClusterException, InterruptedException {
        long deadline = System.nanoTime() + Limits.WAIT_TIMEOUT.toNanos();
        var announced = new HashSet<String>();
        while (true) {
            List<Dependency> unmet = fetch(client, service).stream()
                    .filter(dependency -> !isMet(dependency))
                    .toList();
            if (unmet.isEmpty()) {
                return;
            }
            for (Dependency dependency : unmet.reversed()) {
                requireNotFailed(dependency.state());
                if (announced.add(dependency.describe())) {
                    context.printNotice("Waiting for " + dependency.describe());
                }
            }
            if (System.nanoTime() - deadline > 0) {
                throw CommandException.error(
                        "timed out waiting for " + unmet.getLast().describe() + REMEDY);
            }
            Thread.sleep(Limits.TASK_POLL_INTERVAL);
        }
    }

    /** Returns the deployed dependencies, nearest first. */
    private static List<Dependency> fetch(ClusterClient client, ServiceState service)
            throws ClusterException, InterruptedException {
        var byName = new HashMap<String, ServiceState>();
        for (ServiceState other : client.tasks(service.stackName(), List.of()).services()) {
            if (!other.service().removing() && !other.name().equals(service.name())) {
                byName.put(other.shortName(), other);
            }
        }
        var found = new ArrayList<Dependency>();
        var visited = new HashSet<String>();
        var queue = new ArrayDeque<>(List.of(service));
        while (!queue.isEmpty()) {
            queue.remove()
                    .spec()
                    .dependencies()
                    .ifPresent(declared -> declared.on().forEach((name, condition) -> {
                        ServiceState other = byName.get(name);
                        if (other == null
                                || other.spec().schedule().isPresent()
                                || other.spec().mode().equals(new Mode.Replicated(0))) {
                            return;
                        }
                        found.add(new Dependency(other, condition));
                        if (visited.add(name)) {
                            queue.add(other);
                        }
                    }));
        }
        return found;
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
                    case HEALTHY ->
                        tasks.stream().anyMatch(task -> task.alive() && task.serving() instanceof Serving.In);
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
                        .allMatch(slot -> OneOffTask.current(slot).orElseThrow().phase() == Phase.COMPLETE);
    }

    private static void requireNotFailed(ServiceState state) throws CommandException {
        if (isRolling(state)) {
            return;
        }
        Optional<Task> newest = OneOffTask.current(state.tasks());
        boolean rolloutFailed = state.service().progress() instanceof Progress.Paused paused && !paused.userRequested();
        if (rolloutFailed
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
