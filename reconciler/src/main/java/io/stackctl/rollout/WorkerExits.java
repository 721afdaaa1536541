package io.stackctl.rollout;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ExposedPorts;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SharedNamespaces;
import java.time.Duration;
import java.util.List;

/**
 * Recognizes an exit with code 0 that a project's task makes in order to be restarted, as a queue worker does when it is
 * told to, or while its application is in maintenance mode. Such an exit is no failure, however early it comes. The exit
 * of a server that has not served is one.
 */
public final class WorkerExits {
    private static final String HOST_NETWORK = "host";

    private WorkerExits() {}

    /** Whether the task has ended with such an exit. */
    public static boolean isIntended(ServiceSpec spec, SlotTasks slotTasks, Task ended) {
        if (ended.phase() != Phase.COMPLETE
                || !ProjectLifecycle.applies(spec)
                || !SlotHealth.isKeptRunning(spec)
                || !RestartRules.allowsRestart(spec.restart(), /* job= */ false, ended)) {
            return false;
        }
        boolean served = DrainedServers.hasServed(spec, ended)
                && SlotHealth.lifetime(ended).compareTo(Thresholds.MIN_RUN) > 0;
        return served || isWorker(spec, slotTasks, ended);
    }

    /** Whether the task follows its spec's first run, which was too short to show that the spec works. */
    public static boolean isSecondTrial(ServiceSpec spec, SlotTasks slotTasks, Task task, Duration monitor) {
        return task.attempts().total() == 1
                && SlotHealth.previousExit(slotTasks, task)
                        .filter(exit -> isIntended(spec, slotTasks, exit)
                                && SlotHealth.lifetime(exit).compareTo(monitor) <= 0)
                        .isPresent();
    }

    private static boolean isWorker(ServiceSpec spec, SlotTasks slotTasks, Task ended) {
        List<Task> runs = slotTasks.tasks().stream()
                .filter(task -> task.creationOrder().compareTo(ended.creationOrder()) <= 0)
                .toList();
        if (!spec.ports().isEmpty()
                || runs.stream()
                        .anyMatch(task -> task.status().portsSinceReady().listensOnChosenPort())
                || followsFailedExit(slotTasks, ended)) {
            return false;
        }
        // Servers and workers both have these keys, so only an earlier run without a listener shows which this is.
        boolean mayBeServer = spec.container().declaresHealthCheck()
                || spec.container().labels().containsKey(ExposedPorts.LABEL);
        return !mayBeServer || (showsItsPorts(spec) && runs.stream().anyMatch(task -> showsEarlierRun(task, ended)));
    }

    /** The restart count remembers that the slot has a server, after the history has dropped the task that listened. */
    private static boolean followsFailedExit(SlotTasks slotTasks, Task task) {
        return SlotHealth.restarts(task) > 0
                && SlotHealth.previousExit(slotTasks, task)
                        .filter(exit -> exit.phase().failure())
                        .isEmpty();
    }

    /** Whether the task has worked, or follows one that has. */
    private static boolean showsEarlierRun(Task task, Task ended) {
        return (!task.id().equals(ended.id()) && task.status().runningSince().isPresent())
                || (task.attempts().total() > 0 && task.attempts().consecutive() == 0);
    }

    /** In a shared network namespace, a node cannot tell whose listener an unpublished port is. */
    private static boolean showsItsPorts(ServiceSpec spec) {
        return !SharedNamespaces.of(spec).containsKey(SharedNamespaces.Kind.NETWORK)
                && spec.networks().stream()
                        .noneMatch(attachment -> attachment.network().equals(HOST_NETWORK));
    }
}
