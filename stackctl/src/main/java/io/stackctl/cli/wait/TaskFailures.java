package io.stackctl.cli.wait;

import io.stackctl.cli.progress.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.report.ReleaseFacts.WitnessedTask;
import io.stackctl.report.ServiceState;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.spec.Immutable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Counts the tasks that fail while a command waits, by service and cause, so that each cause is reported once. */
final class TaskFailures {

    /**
     * Matches task and container IDs. They are removed before grouping, because they make otherwise identical errors
     * differ.
     */
    private static final Pattern ID = Pattern.compile("\\b([0-9a-f]{64}|[0-9a-z]{25})\\b");

    private final Map<GroupKey, Group> groups = new LinkedHashMap<>();

    /** The failing tasks by ID. A rollback may remove them or clear their errors before the wait ends. */
    private final Map<TaskId, WitnessedTask> witnessed = new LinkedHashMap<>();

    private record GroupKey(ServiceId service, String cause) {
        static GroupKey of(Task task) {
            return new GroupKey(
                    task.spec().service(),
                    ID.matcher(TaskDescriptions.cause(task)).replaceAll(""));
        }
    }

    /**
     * Identical failures. {@code service} is the name that the progress output shows; it is empty if the command waits
     * for a single service.
     */
    record Group(String service, Task first, int count) {
        /** Returns a summary such as {@code 3 tasks failed: exit 1}. */
        String text() {
            return count + (count == 1 ? " task failed: " : " tasks failed: ") + TaskDescriptions.cause(first);
        }
    }

    /**
     * Counts a failure, and returns whether to show it: only the first failure with each cause is shown, for up to
     * {@link Limits#MAX_FAILURES_PER_SERVICE} causes per service.
     */
    boolean add(String service, Task task) {
        var key = GroupKey.of(task);
        if (groups.computeIfPresent(key, (_, existing) -> new Group(service, existing.first(), existing.count() + 1))
                != null) {
            return false;
        }
        long causes = groups.keySet().stream()
                .filter(other -> other.service().equals(key.service()))
                .count();
        if (causes == Limits.MAX_FAILURES_PER_SERVICE) {
            return false;
        }
        groups.put(key, new Group(service, task, 1));
        return true;
    }

    /** Remembers the tasks that a rollout may later blame. {@code newFailures} have failed since the previous status. */
    void observe(ServiceState service, List<Task> newFailures) {
        for (Task task : service.tasks()) {
            boolean known = witnessed.containsKey(task.id());
            boolean failed = task.phase().failure() && (known || newFailures.contains(task));
            boolean inBrokenSlot = SlotHealth.inheritsFailures(task.attempts()) && (task.alive() || !known);
            if (failed || inBrokenSlot || isUnready(task)) {
                remember(service, task);
            } else if (task.alive() && task.occupiesSlot()) {
                witnessed.remove(task.id());
            }
        }
    }

    private static boolean isUnready(Task task) {
        return task.status().unhealthy()
                || (task.phase() == Phase.STARTING && task.status().error().isPresent());
    }

    private void remember(ServiceState service, Task task) {
        if (witnessed.size() < Limits.MAX_FAILED_TASKS || witnessed.containsKey(task.id())) {
            var alone = new ServiceState(
                    service.service(),
                    service.spec(),
                    List.of(task),
                    service.stackName(),
                    service.previousSpec(),
                    Immutable.emptyMap(),
                    Optional.empty(),
                    List.of());
            witnessed.put(task.id(), new WitnessedTask(alone, task));
        }
    }

    List<WitnessedTask> witnessed() {
        return List.copyOf(witnessed.values());
    }

    /** The first task that failed in the same way. */
    Optional<Task> firstLike(Task task) {
        return Optional.ofNullable(groups.get(GroupKey.of(task))).map(Group::first);
    }

    /** Returns the failures that occurred more than once. */
    List<Group> repeated() {
        return groups.values().stream().filter(group -> group.count() > 1).toList();
    }
}
