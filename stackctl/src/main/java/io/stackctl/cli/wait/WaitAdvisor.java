package io.stackctl.cli.wait;

import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.report.KilledTask;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.WaitAdvice;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows the statuses of one command, and gives each piece of advice on a long wait once. */
final class WaitAdvisor {
    /** Finds the spec of an old task, which a status does not contain. */
    interface Specs {
        Optional<ServiceSpec> find(SpecKey key) throws InterruptedException;
    }

    private record Subject(String service, WaitAdvice.Topic topic) {}

    private final Specs specs;
    private final Set<Subject> given = new HashSet<>();

    /** When each stopping task was first seen to be told to stop, which the cluster does not record. */
    private Map<TaskId, Instant> stopping = Map.of();

    WaitAdvisor(Specs specs) {
        this.specs = specs;
    }

    List<WaitAdvice> newAdvice(StackStatus status) throws InterruptedException {
        var advice = new ArrayList<WaitAdvice>();
        for (KilledTask killed : observeStops(status)) {
            specs.find(killed.task().spec()).flatMap(killed::advice).ifPresent(advice::add);
        }
        advice.addAll(new RolloutWaits(status, Optional.empty()).advice());
        advice.removeIf(item -> !given.add(new Subject(item.service(), item.topic())));
        return advice;
    }

    private List<KilledTask> observeStops(StackStatus status) {
        var killed = new ArrayList<KilledTask>();
        var stillStopping = new HashMap<TaskId, Instant>();
        for (ServiceState service : status.services()) {
            for (Task task : service.tasks()) {
                Instant since = stopping.get(task.id());
                if (task.alive() && !task.shouldRun()) {
                    stillStopping.put(task.id(), since == null ? status.at() : since);
                } else if (since != null) {
                    KilledTask.of(status, service, task, since).ifPresent(killed::add);
                }
            }
        }
        stopping = stillStopping;
        return killed;
    }
}
