package io.stackctl.cli.wait;

import io.stackctl.cli.progress.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.rollout.SlotHealth;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Counts the tasks that fail while a command waits, by service and cause, so that each cause is reported once. */
final class TaskFailures {

    /**
     * Matches task and container IDs. They are removed before grouping, because they make otherwise identical errors
     * differ.
     */
    private static final Pattern ID = Pattern.compile("\\b([0-9a-f]{64}|[0-9a-z]{25})\\b");

    private final Map<GroupKey, Group> groups = new LinkedHashMap<>();

    /**
     * The group of each failed task, by task ID. It is recorded because a rollback may remove the task, with its
     * service, before the wait ends.
     */
    private final Map<String, GroupKey> keysByTask = new HashMap<>();

    /**
     * The tasks that were seen unhealthy or not listening, by task ID. They are recorded because a task's error is cleared when a
     * rollback stops it.
     */
    private final Map<String, Task> unreadyTasks = new HashMap<>();

    /** The tasks of slots that were already broken, by task ID. A rollback may remove them before the wait ends. */
    private final Map<String, Task> tasksInBrokenSlots = new HashMap<>();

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
        private boolean hasSameCountAndCause(Group other) {
            return count == other.count && TaskDescriptions.cause(first).equals(TaskDescriptions.cause(other.first));
        }

        private boolean isCountedBy(RolloutCause cause) {
            if (cause instanceof RolloutCause.RollbackRefused refused) {
                return isCountedBy(refused.failure());
            }
            return cause instanceof RolloutCause.TasksNotStarted notStarted && notStarted.count() == count;
        }

        /** Returns a summary such as {@code 3 tasks failed: exit 1}. */
        String text() {
            if (first.status().unhealthy()) {
                return "a task is still " + TaskDescriptions.cause(first);
            }
            // If a task stopped a rollout but neither failed nor exited, it must have missed the progress deadline.
            if (!first.phase().failure() && first.phase() != Phase.COMPLETE) {
                return "a task was not serving within x-progress-deadline"
                        + first.blockedMessage()
                                .or(first.status()::error)
                                .map(message -> ": " + TaskDescriptions.oneLine(message))
                                .orElse("");
            }
            return count + (count == 1 ? " task failed: " : " tasks failed: ") + TaskDescriptions.cause(first);
        }
    }

    /**
     * Counts a failure, and returns whether to show it: only the first failure with each cause is shown, for up to
     * {@link Limits#MAX_FAILURES_PER_SERVICE} causes per service.
     */
    boolean add(String service, Task task) {
        var key = GroupKey.of(task);
        if (keysByTask.size() < Limits.MAX_FAILED_TASKS) {
            keysByTask.put(task.id().value(), key);
        }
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

    /** Remembers whether a task is unhealthy or in a broken slot, in case a rollout later fails because of it. */
    void observe(Task task) {
        if (SlotHealth.inheritsFailures(task.attempts()) && tasksInBrokenSlots.size() < Limits.MAX_FAILED_TASKS) {
            tasksInBrokenSlots.put(task.id().value(), task);
        }
        boolean hasProblem = task.status().unhealthy()
                || (task.phase() == Phase.STARTING && task.status().error().isPresent());
        if (hasProblem && unreadyTasks.size() < Limits.MAX_FAILED_TASKS) {
            unreadyTasks.put(task.id().value(), task);
        } else if (task.alive() && !hasProblem) {
            unreadyTasks.remove(task.id().value());
        }
    }

    /** Returns the tasks with the given IDs whose slots were already failing under an earlier version. */
    List<Task> inBrokenSlots(List<String> failedTasks) {
        return failedTasks.stream()
                .flatMap(id -> Stream.ofNullable(tasksInBrokenSlots.get(id)))
                .toList();
    }

    /** Replaces each task ID in a rollout's status message with that task's cause of failure, where it is known. */
    String explain(String message, List<String> failedTasks, List<Task> tasks) {
        String explained = message;
        for (String id : failedTasks) {
            Optional<Group> group = group(id, tasks);
            if (group.isPresent()) {
                explained = explained.replace(
                        RolloutCause.TaskFailed.dueTo(id), ": " + group.get().text());
            }
        }
        return explained;
    }

    /** Returns the known failures of the tasks with the given IDs. */
    List<Group> groupsOf(List<String> failedTasks, List<Task> tasks) {
        return failedTasks.stream().flatMap(id -> group(id, tasks).stream()).toList();
    }

    private Optional<Group> group(String id, List<Task> tasks) {
        return Optional.ofNullable(keysByTask.get(id))
                .map(groups::get)
                .or(() -> Optional.ofNullable(unreadyTasks.get(id)).map(task -> new Group("", task, 1)))
                .or(() -> tasks.stream()
                        .filter(task -> task.id().value().equals(id))
                        // Skip a live task that replaced a failed task. It is not the cause: the message names it only
                        // because the failed task is no longer in the task history.
                        .filter(task -> !task.alive() || task.attempts().early() == 0)
                        .findFirst()
                        .map(task -> new Group("", task, 1)));
    }

    /** Returns the failures that occurred more than once. */
    List<Group> repeated() {
        return all().stream().filter(group -> group.count() > 1).toList();
    }

    /** Returns the repeated failures whose count neither a blamed failure nor a rollout's cause already gives. */
    List<Group> repeatedExcept(List<Group> blamed, List<RolloutCause> causes) {
        return repeated().stream()
                .filter(group -> blamed.stream().noneMatch(group::hasSameCountAndCause))
                .filter(group -> causes.stream().noneMatch(group::isCountedBy))
                .toList();
    }

    List<Group> all() {
        return List.copyOf(groups.values());
    }
}
