package io.stackctl.report;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.text.BriefDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An old task that ended by SIGKILL, {@code stopTime} after it was told to stop, and that delayed a rollout. */
public record KilledTask(StackStatus status, ServiceState service, Task task, Duration stopTime) {
    private static final int KILLED_EXIT_CODE = 137;
    private static final Duration MIN_REPORTED_STOP = Duration.ofSeconds(4);

    public static Optional<KilledTask> of(StackStatus status, ServiceState service, Task task, Instant toldToStop) {
        Duration stopTime = Duration.between(toldToStop, task.status().at());
        boolean killed =
                task.phase() == Phase.SHUTDOWN && task.status().exitCode().equals(Optional.of(KILLED_EXIT_CODE));
        return killed && stopTime.compareTo(MIN_REPORTED_STOP) >= 0 && wasAwaited(service, task)
                ? Optional.of(new KilledTask(status, service, task, stopTime))
                : Optional.empty();
    }

    /** Whether its successor could not start, or the service had nothing else left to wait for. */
    private static boolean wasAwaited(ServiceState service, Task old) {
        var remaining = service.tasks().stream().filter(Task::occupiesSlot).toList();
        Instant monitoredFrom = old.status().at().minus(service.spec().update().monitor());
        return remaining.stream()
                        .anyMatch(next ->
                                next.slot().equals(old.slot()) && next.after().isPresent())
                || remaining.stream()
                        .allMatch(
                                next -> next.version().equals(service.service().version())
                                        && next.status()
                                                .runningSince()
                                                .filter(monitoredFrom::isAfter)
                                                .isPresent());
    }

    /** Empty if the task ended long before its grace period, because something else has then killed it. */
    public Optional<WaitAdvice> advice(ServiceSpec specOfTask) {
        ContainerSpec old = specOfTask.container();
        // The client learns of the request to stop with some delay.
        if (stopTime.compareTo(old.stopGrace().multipliedBy(3).dividedBy(4)) < 0) {
            return Optional.empty();
        }
        String label = new SlotView(task.slot(), Optional.of(task), Optional.empty(), SlotView.Stage.IN_PROGRESS)
                .label(status.nodes());
        String text = "the old " + label + " did not exit on "
                + old.stopSignal().map(TaskDescriptions::oneLine).orElse("SIGTERM (or its image's STOPSIGNAL)")
                + " and was killed after " + BriefDuration.of(old.stopGrace()) + "; " + remedy(old);
        return Optional.of(new WaitAdvice(service.shortName(), WaitAdvice.Topic.KILLED_TASK, text));
    }

    private String remedy(ContainerSpec old) {
        ContainerSpec current = service.spec().container();
        boolean isRemedied = (hasInit(current) && !hasInit(old))
                || !current.stopSignal().equals(old.stopSignal())
                || current.stopGrace().compareTo(old.stopGrace()) < 0;
        if (isRemedied) {
            return "the changed init, stop_signal or stop_grace_period applies only to the new tasks";
        }
        return (hasInit(current) ? "" : "set `init: true`, ")
                + "handle the signal, or change stop_signal or stop_grace_period";
    }

    private static boolean hasInit(ContainerSpec container) {
        return container.command().init().orElse(false);
    }
}
