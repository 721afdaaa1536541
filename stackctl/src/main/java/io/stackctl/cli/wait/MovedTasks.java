package io.stackctl.cli.wait;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.report.RecoveryHints;
import io.stackctl.report.ServiceState;
import io.stackctl.report.TaskFailureCause;
import io.stackctl.rollout.ExclusiveResources;
import io.stackctl.rollout.ReplacementBudget;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.StartWatch;
import io.stackctl.rollout.Thresholds;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import io.stackctl.wire.retry.Deadline;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Follows the slots that a drain or a rebalance moves: whether the moves are held back, and whether the new tasks stay up. */
public final class MovedTasks {

    private final CommandContext context;
    private final Predicate<Task> mustLeave;
    private final StartWatch watch;
    private final Instant start;
    private final Deadline timer = Deadline.after(Optional.empty());
    private final Map<ServiceId, Set<Slot>> slots = new TreeMap<>();
    private final Set<ServiceId> announced = new TreeSet<>();
    private final Set<String> starting = new TreeSet<>();

    /** {@code before} lists the tasks from before the moves began, and {@code mustLeave} selects those that move. */
    public MovedTasks(CommandContext context, Responses.Tasks before, Predicate<Task> mustLeave) {
        this.context = context;
        this.mustLeave = mustLeave;
        this.start = context.clock().instant();
        Instant lastReport = before.services().stream()
                .flatMap(service -> service.tasks().stream())
                .map(task -> task.status().at())
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        this.watch = new StartWatch(lastReport);
        before.services().forEach(service -> include(service, mustLeave));
    }

    /** Also follows the slots of the selected live tasks. Jobs are not waited for, and global tasks do not move. */
    public void include(ServiceState service, Predicate<Task> selected) {
        if (!SlotHealth.isLongRunning(service.spec()) || VolumeMount.isOneOff(service.spec())) {
            return;
        }
        for (Task task : service.tasks()) {
            if (task.alive() && task.slot() instanceof Slot.Replica && selected.test(task)) {
                slots.computeIfAbsent(task.service(), _ -> new TreeSet<>()).add(task.slot());
            }
        }
    }

    /** Explains which moves are held back. Returns whether some will stay so until an operator acts. */
    public boolean reportHeldBack(Responses.Tasks current) {
        boolean lasting = false;
        for (ServiceState service : current.services()) {
            List<SlotTasks> tasksBySlot = keptSlots(service, current);
            Task cause = holdingBack(service, tasksBySlot, current.nodes()).orElse(null);
            if (cause == null) {
                continue;
            }
            String name = service.name();
            String reason =
                    "the moves of service " + name + " are held back because " + TaskFailureCause.whyNotUp(cause);
            if (tasksBySlot.stream().anyMatch(slotTasks -> isLasting(service.spec(), slotTasks, cause))) {
                // A start-first move would still wait for its replacement.
                String order = service.spec().update().order() == Rollout.Order.START_FIRST
                                || (service.spec().update().orderUnset()
                                        && ExclusiveResources.of(service.spec()).isEmpty())
                        ? "--update-order stop-first "
                        : "";
                context.printNotice(reason
                        + "\nThey continue once that task is up; find the cause with `stackctl service ps --no-trunc "
                        + name + "`." + rollbackHint(service)
                        + "\nTo give up the service's availability and move its tasks anyway, run"
                        + " `stackctl service update --detach --update-failure-action continue " + order + name + "`");
                lasting = true;
            } else if (announced.add(service.service().id())) {
                context.printNotice(reason + "; waiting for it to recover");
            }
        }
        return lasting;
    }

    private static String rollbackHint(ServiceState service) {
        if (!RecoveryHints.isUpdating(service.service())) {
            return "";
        }
        String command = service.stackName()
                .map(stack -> "stackctl rollback " + stack)
                .orElse("stackctl service rollback " + service.name());
        return "\nIts update has not finished. To undo that and move the previous version, run `" + command + "`.";
    }

    /** For when the old tasks have left. Returns the result, after reporting a failure; empty while services are starting. */
    public Optional<ExitCode> checkStarted(Responses.Tasks current) {
        starting.clear();
        boolean failed = false;
        for (ServiceState service : current.services()) {
            Set<Slot> moved = slots.getOrDefault(service.service().id(), Set.of());
            List<SlotTasks> tasksBySlot = keptSlots(service, current).stream()
                    .filter(slotTasks -> moved.contains(slotTasks.slot()) && isReplaced(slotTasks))
                    .toList();
            switch (watch.observe(service.spec(), tasksBySlot, now())) {
                case StartWatch.Done _ -> {}
                case StartWatch.Waiting _ -> starting.add(service.name());
                case StartWatch.Failed(var task) -> {
                    context.printNotice("service " + service.name() + " is not up after its move: "
                            + TaskFailureCause.whyNotUp(task) + "; see `stackctl service ps --no-trunc "
                            + service.name() + "`");
                    failed = true;
                }
            }
        }
        if (failed) {
            return Optional.of(ExitCode.FAILED);
        }
        return starting.isEmpty() ? Optional.of(ExitCode.SUCCESS) : Optional.empty();
    }

    /** Names the services that the last {@link #checkStarted} has to wait for. */
    public String starting() {
        return String.join(", ", starting);
    }

    /** A task whose restart policy allows no replacement only stops. */
    private boolean isReplaced(SlotTasks slotTasks) {
        return slotTasks.finalAttempt().filter(mustLeave).isEmpty();
    }

    private Optional<Task> holdingBack(ServiceState service, List<SlotTasks> tasksBySlot, List<Node> nodes) {
        if (!slots.containsKey(service.service().id()) || tasksBySlot.stream().noneMatch(this::awaitsMove)) {
            return Optional.empty();
        }
        Predicate<NodeId> lost = id -> nodes.stream()
                .noneMatch(node -> node.id().equals(id) && node.status().state() != Node.State.DOWN);
        return ReplacementBudget.holdingBack(service.spec(), tasksBySlot, lost, now());
    }

    /** A task that stays with its data has another remedy. */
    private boolean awaitsMove(SlotTasks slotTasks) {
        return slotTasks.newest().volumeWait().isEmpty()
                && slotTasks.occupants().stream()
                        .anyMatch(task -> mustLeave.test(task) && task.serving() instanceof Serving.InRotation);
    }

    private boolean isLasting(ServiceSpec spec, SlotTasks slotTasks, Task cause) {
        if (!slotTasks.slot().equals(cause.slot())) {
            return false;
        }
        return switch (ServiceVerdict.ofSlot(spec, slotTasks, now())) {
            case ServiceVerdict.CrashLooping loop -> loop.restarts() >= Thresholds.LASTING_CRASH_LOOP;
            case ServiceVerdict.Blocked(var task) -> !task.occupiesSlot() || task.equals(cause);
            // The old task still serves, and its replacement has used up its restarts.
            case ServiceVerdict.Up _ -> cause.equals(slotTasks.newest()) && !cause.occupiesSlot();
            case ServiceVerdict.Starting _, ServiceVerdict.Idle _ -> false;
        };
    }

    private static List<SlotTasks> keptSlots(ServiceState service, Responses.Tasks current) {
        if (service.service().removing()) {
            return List.of();
        }
        return Slots.of(service.service(), service.spec(), SlotTasks.all(service.tasks()), current.nodes())
                .kept();
    }

    private Instant now() {
        return start.plus(timer.elapsed());
    }
}
