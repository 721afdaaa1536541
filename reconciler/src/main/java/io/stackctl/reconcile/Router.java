package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.PortReadiness;
import io.stackctl.rollout.TraefikDrain;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;

/**
 * Adds tasks to the load balancers and removes them. Before its agent is told to stop it, a task is removed from every
 * load balancer and given time to drain open connections.
 */
final class Router implements Stage {
    @Override
    public void run(TickDraft draft) {
        for (var service : draft.services()) {
            var unhealthy = new UnhealthyTasks(draft, service);
            for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
                for (var task : slotTasks.tasks()) {
                    route(draft, service, slotTasks, task, unhealthy);
                }
            }
        }
    }

    private static void route(
            TickDraft draft, Service service, SlotTasks slotTasks, Task task, UnhealthyTasks unhealthy) {
        switch (task.serving()) {
            case Serving.Pending pending -> addWhenReady(draft, service, slotTasks, task, pending, unhealthy);
            case Serving.InRotation _ -> removeIfUnableToServe(draft, service, task, unhealthy);
            case Serving.Leaving(var since, var deadline, var end) -> {
                if (unreachable(draft, task)) {
                    draft.put(TaskShutdown.markOutOfService(task, end));
                } else if (draft.isAppliedEverywhere(service, since) || hasPassed(draft, service, deadline)) {
                    drain(draft, service, slotTasks, task, end);
                }
            }
            case Serving.Draining(var until, var end) -> {
                Instant latest = draft.now().plus(drainTime(draft, service, slotTasks, task));
                if (unreachable(draft, task) || hasPassed(draft, service, until)) {
                    draft.put(TaskShutdown.markOutOfService(task, end));
                } else if (latest.isBefore(until)) {
                    // The drain time was shortened.
                    draft.put(task.serving(new Serving.Draining(latest, end)));
                }
            }
            case Serving.OutOfRotation _ -> {}
        }
    }

    private static void addWhenReady(
            TickDraft draft,
            Service service,
            SlotTasks slotTasks,
            Task task,
            Serving.Pending pending,
            UnhealthyTasks unhealthy) {
        boolean requested = task.desired() == Desired.RUNNING || task.desired() == Desired.COMPLETE;
        if (!requested || task.phase() != Phase.RUNNING || cannotServe(task, unhealthy) || draft.isLost(task.node())) {
            if (pending.entering()) {
                draft.put(task.serving(Serving.PENDING));
            }
            return;
        }
        if (!pending.entering() && awaitsReadiness(draft, service, slotTasks, task)) {
            return;
        }
        if (!isForwarded(draft, service, task)
                || (pending.entering() && draft.hasApplied(task.node().orElseThrow(), pending.since()))) {
            draft.put(task.serving(new Serving.InRotation(draft.revision())));
        } else if (pending.entering()) {
            draft.keepAwake(service);
        } else {
            draft.put(task.serving(new Serving.Pending(draft.revision())));
        }
    }

    /** If no other task serves, waiting could only prolong the outage. */
    private static boolean awaitsReadiness(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        boolean waits = PortReadiness.cutOff(draft.state(), service, task).isPresent()
                || PortReadiness.presumedReadyAt(draft.state(), service, slotTasks, task)
                        .filter(time -> !hasPassed(draft, service, time))
                        .isPresent();
        return waits && othersServe(draft, service);
    }

    /** Whether other nodes will forward connections for the task to its node, which must be ready to accept them. */
    private static boolean isForwarded(TickDraft draft, Service service, Task task) {
        return !service.transit().isEmpty()
                && draft.state().nodes().size() > 1
                && task.node()
                        .flatMap(draft.state().nodes()::get)
                        .flatMap(Node::transit)
                        .isPresent();
    }

    /**
     * Removes a serving task from the load balancers if its process has exited, it is unhealthy, or its node is lost. In the
     * last two cases it stays if no other task can take its traffic, because there is then no harm in trying it.
     */
    private static void removeIfUnableToServe(TickDraft draft, Service service, Task task, UnhealthyTasks unhealthy) {
        if (!task.alive()) {
            draft.put(task.serving(Serving.OUT));
        } else if (cannotServe(task, unhealthy)) {
            draft.put(task.serving(Serving.PENDING));
        } else if (!draft.allNodesKeepTasks() && draft.isLost(task.node()) && othersServe(draft, service)) {
            draft.put(task.serving(Serving.PENDING));
        }
    }

    private static boolean cannotServe(Task task, UnhealthyTasks unhealthy) {
        return task.status().processExited() || (task.status().unhealthy() && !unhealthy.receiveTraffic());
    }

    private static boolean othersServe(TickDraft draft, Service service) {
        for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
            for (var task : slotTasks.tasks()) {
                if (task.serving() instanceof Serving.InRotation && task.alive() && !draft.isLost(task.node())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void drain(TickDraft draft, Service service, SlotTasks slotTasks, Task task, Desired end) {
        var until = draft.now().plus(drainTime(draft, service, slotTasks, task));
        if (hasPassed(draft, service, until)) {
            draft.put(TaskShutdown.markOutOfService(task, end));
        } else {
            draft.put(new Change.PutTask(task.serving(new Serving.Draining(until, end))));
        }
    }

    /** By default, no time is spent on a task that has no listeners, or whose whole stack is being removed. */
    private static Duration drainTime(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        ServiceSpec spec = draft.spec(service);
        if (spec.timings().drain().equals(Defaults.DRAIN)
                && (task.status().ports().none() || isInRemovedStack(draft, service))) {
            return Duration.ZERO;
        }
        return TraefikDrain.of(spec, draft.spec(task), Replacement.hasServingTask(draft, slotTasks));
    }

    private static boolean isInRemovedStack(TickDraft draft, Service service) {
        return service.stack()
                .flatMap(draft.state().stacks()::get)
                .filter(Stack::removing)
                .isPresent();
    }

    private static boolean unreachable(TickDraft draft, Task task) {
        return !task.alive() || draft.isLost(task.node());
    }

    private static boolean hasPassed(TickDraft draft, Service service, Instant when) {
        if (draft.now().isBefore(when)) {
            draft.wakeAt(service, when);
            return false;
        }
        return true;
    }
}
