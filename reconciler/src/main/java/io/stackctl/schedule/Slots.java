package io.stackctl.schedule;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Classifies the slots of a service. The reconciler, the planner and everything that displays or waits for a service
 * use this same classification, because slot numbers can have gaps: after scaling from eight to four, the remaining
 * slots need not be 1 to 4.
 *
 * @param kept the slots that have a task, or whose restarts are exhausted
 * @param surplus the other slots that hold tasks, all of which are removed
 * @param missing the slots that need their first task, including job slots that have not started yet. A service can
 *     request any number, so the list is cut off just above what one transaction can fill
 * @param wanted the desired number of slots
 */
public record Slots(List<SlotTasks> kept, List<SlotTasks> surplus, List<Slot> missing, int wanted) {
    private static final int MAX_LISTED_MISSING = Limits.CHANGES_PER_TICK + 1;

    public Slots {
        kept = List.copyOf(kept);
        surplus = List.copyOf(surplus);
        missing = List.copyOf(missing);
    }

    /** {@code tasksBySlot} lists all of the service's slots, in order. */
    public static Slots of(ServiceSpec spec, List<SlotTasks> tasksBySlot, Iterable<Node> nodes) {
        if (spec.schedule().isPresent()) {
            return scheduledRuns(tasksBySlot, spec.schedule().get().keep());
        }
        return switch (spec.mode()) {
            case Mode.Replicated(int replicas) -> replicated(spec, tasksBySlot, replicas, ScaleDown::keepFirst);
            case Mode.ReplicatedJob(int _, int completions) -> replicatedJob(tasksBySlot, completions);
            case Mode.Global _, Mode.GlobalJob _ -> onEachNode(spec, tasksBySlot, nodes);
        };
    }

    /** Also handles a stopped service, which needs no slots. A stopped job keeps only its finished slots. */
    public static Slots of(Service service, ServiceSpec spec, List<SlotTasks> tasksBySlot, Iterable<Node> nodes) {
        if (!service.stopped()
                && service.progress().isRollingBack()
                && spec.mode() instanceof Mode.Replicated(int replicas)) {
            return replicated(spec, tasksBySlot, replicas, ScaleDown::longestRunningFirst);
        }
        // The last run of a schedule that left the files may finish.
        if (!service.stopped() || service.stopCause() instanceof StopCause.LeftFile) {
            return of(spec, tasksBySlot, nodes);
        }
        var kept = new ArrayList<SlotTasks>();
        var surplus = new ArrayList<SlotTasks>();
        for (var slotTasks : tasksBySlot) {
            boolean finished =
                    slotTasks.inUse() && slotTasks.occupants().stream().noneMatch(Task::alive);
            (spec.mode().job() && finished ? kept : surplus).add(slotTasks);
        }
        return new Slots(kept, surplus, List.of(), kept.size());
    }

    /**
     * For the service's own spec. Surplus slots can outlast the start of an update, which must then keep the slots that it
     * has begun to replace, although nothing may be running in them.
     */
    public static Slots current(Service service, ServiceSpec spec, List<SlotTasks> tasksBySlot, Iterable<Node> nodes) {
        if (!(spec.mode() instanceof Mode.Replicated(int replicas))
                || !(isUpdating(service) || hasLeftSurplus(service, tasksBySlot, replicas))) {
            return of(service, spec, tasksBySlot, nodes);
        }
        return replicated(spec, tasksBySlot, replicas, used -> {
            List<SlotTasks> order = service.progress().isRollingBack()
                    ? ScaleDown.longestRunningFirst(used)
                    : ScaleDown.keepFirst(used);
            return ScaleDown.replacedFirst(service, order);
        });
    }

    /** An update that tolerates failures can end beside its surplus, which must not then displace the updated slots. */
    private static boolean hasLeftSurplus(Service service, List<SlotTasks> tasksBySlot, int replicas) {
        return tasksBySlot.size() > replicas
                && !service.stopped()
                && tasksBySlot.stream().filter(SlotTasks::inUse).count() > replicas
                && tasksBySlot.stream()
                        .map(SlotTasks::newest)
                        .anyMatch(task -> task.version().equals(service.version())
                                && task.createdAt().isAfter(service.updatedAt()));
    }

    /** Whether a running service has an unfinished update or rollback. */
    public static boolean isUpdating(Service service) {
        return !service.stopped()
                && (service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused);
    }

    /**
     * For a scheduled service, each run has its own slot and no slot is needed in advance. Keeps all active runs and
     * the newest finished runs.
     */
    private static Slots scheduledRuns(List<SlotTasks> tasksBySlot, int keep) {
        var kept = new ArrayList<SlotTasks>();
        var surplus = new ArrayList<SlotTasks>();
        int ended = 0;
        for (var slotTasks : tasksBySlot.reversed()) {
            boolean active = slotTasks.occupants().stream().anyMatch(Task::alive);
            ended += active || !slotTasks.inUse() ? 0 : 1;
            (slotTasks.inUse() && (active || ended <= keep) ? kept : surplus).add(slotTasks);
        }
        return new Slots(kept.reversed(), surplus, List.of(), kept.size());
    }

    private static Slots replicated(
            ServiceSpec spec, List<SlotTasks> tasksBySlot, int replicas, UnaryOperator<List<SlotTasks>> keepFirst) {
        var used = new ArrayList<SlotTasks>();
        var surplus = new ArrayList<SlotTasks>();
        for (var slotTasks : tasksBySlot) {
            (slotTasks.inUse() ? used : surplus).add(slotTasks);
        }
        if (used.size() <= replicas) {
            int count = replicas - used.size();
            List<Slot> missing = ProjectLifecycle.keepsContainers(spec)
                    ? formerSlotsFirst(used, surplus, count)
                    : freeSlots(used, count);
            return new Slots(used, surplus, missing, replicas);
        }
        // A service with local data keeps its lowest-numbered slots: a stack that is stopped and started again fills
        // those slots, and must find the data that was in use.
        var order = hasData(spec) ? used : keepFirst.apply(used);
        surplus.addAll(order.subList(replicas, order.size()));
        var kept = new ArrayList<>(order.subList(0, replicas));
        kept.sort(Comparator.comparing(SlotTasks::slot));
        return new Slots(kept, surplus, List.of(), replicas);
    }

    /** A job has one slot for each completion. */
    private static Slots replicatedJob(List<SlotTasks> tasksBySlot, int completions) {
        var kept = new ArrayList<SlotTasks>();
        var surplus = new ArrayList<SlotTasks>();
        for (var slotTasks : tasksBySlot) {
            boolean wanted = slotTasks.slot() instanceof Slot.Replica(int number) && number <= completions;
            (slotTasks.inUse() && wanted ? kept : surplus).add(slotTasks);
        }
        return new Slots(kept, surplus, freeSlots(kept, completions - kept.size()), completions);
    }

    /** A project that is started again returns to the slots that have its containers, although their numbers may have gaps. */
    private static List<Slot> formerSlotsFirst(List<SlotTasks> used, List<SlotTasks> vacated, int count) {
        return Stream.concat(vacated.stream().map(SlotTasks::slot), freeSlots(used, count).stream())
                .distinct()
                .limit(Math.min(count, MAX_LISTED_MISSING))
                .toList();
    }

    /** Returns the lowest free slot numbers. */
    private static List<Slot> freeSlots(List<SlotTasks> used, int count) {
        if (count == 0) {
            return List.of();
        }
        var taken = new TreeSet<Slot>();
        used.forEach(slotTasks -> taken.add(slotTasks.slot()));
        var free = new ArrayList<Slot>();
        for (int number = 1; free.size() < Math.min(count, MAX_LISTED_MISSING); number++) {
            var slot = new Slot.Replica(number);
            if (!taken.contains(slot)) {
                free.add(slot);
            }
        }
        return List.copyOf(free);
    }

    /** The slots of a global service. A node that is down or paused keeps its task. A drained node does not. */
    private static Slots onEachNode(ServiceSpec spec, List<SlotTasks> tasksBySlot, Iterable<Node> nodes) {
        var allowed = Constraints.all(spec.placement().constraints());
        var eligible = new TreeMap<NodeId, Node>();
        for (var node : nodes) {
            if (node.availability() != Node.Availability.DRAIN && allowed.test(node)) {
                eligible.put(node.id(), node);
            }
        }
        var kept = new ArrayList<SlotTasks>();
        var surplus = new ArrayList<SlotTasks>();
        for (var slotTasks : tasksBySlot) {
            boolean stays =
                    slotTasks.inUse() && slotTasks.slot() instanceof Slot.OnNode(var id) && eligible.remove(id) != null;
            (stays ? kept : surplus).add(slotTasks);
        }
        var missing = eligible.values().stream()
                .filter(Node::takesNewTasks)
                .<Slot>map(node -> new Slot.OnNode(node.id()))
                .toList();
        return new Slots(kept, surplus, missing, kept.size() + missing.size());
    }

    private static boolean hasData(ServiceSpec spec) {
        return Mounts.of(spec).stream().anyMatch(mount -> mount.isOnNodeDisk() && !mount.readOnly())
                || DataDirectory.of(spec).stream().anyMatch(directory -> !directory.readOnly());
    }
}
