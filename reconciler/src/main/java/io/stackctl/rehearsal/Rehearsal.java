package io.stackctl.rehearsal;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Workload;
import io.stackctl.plan.StackPlan;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.ScheduleEvaluator;
import io.stackctl.reconcile.Tick;
import io.stackctl.reconcile.TickCache;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Applies a plan to a copy of the state, and runs the reconciler with {@link IdealNodes} until the stack is at rest.
 * Time is virtual and skips to the next wake-up. Other stacks stand still, and no scheduled run begins.
 */
public final class Rehearsal {
    /** The usual bound. A tick costs one unit for each task of the stack, and for each node and service of the cluster. */
    public static final long WORK_LIMIT = 400_000;

    /** What a tick costs even in an empty cluster. */
    private static final int TICK_WORK = 20;

    /** Keeps the times of successive transactions apart, as they are in a real cluster. */
    private static final Duration TRANSACTION_TIME = Duration.ofMillis(1);

    /** Why a rehearsal ended. */
    public enum Ending {
        /** Nothing more happens without a command. Tasks may be pending. */
        AT_REST,
        /** The rollout is about to fail although every task works, for example because a task finds no node. */
        STALLED,
        /** The work limit was reached, so the rest is unknown. */
        OUT_OF_WORK
    }

    /** {@code state} is the last state that the observer saw. */
    public record Result(Ending ending, ClusterState state) {}

    private final Stack stack;
    private final Consumer<ClusterState> observer;
    private final IdealNodes nodes;
    private final TickCache tickCache = new TickCache();
    private final SortedSet<Workload> others;
    private final Instant start;
    private ClusterState state;
    private long lastId;

    private Rehearsal(ClusterState planned, Stack stack, Consumer<ClusterState> observer) {
        this.stack = stack;
        this.observer = observer;
        this.state = planned;
        this.start = planned.at();
        this.nodes = new IdealNodes(planned, stack.id());
        this.others = new TreeSet<>(Workload.all(planned));
        others.remove(new Workload.OfStack(stack.id()));
    }

    /**
     * Rehearses a plan that was computed from {@code before}.
     *
     * @param observer gets every state in order, starting with the one in which the plan has just been applied; {@link
     *     ClusterState#at} is the virtual time
     */
    public static Result run(ClusterState before, StackPlan plan, long workLimit, Consumer<ClusterState> observer) {
        ClusterState planned = commit(before, plan.changes(), before.at());
        observer.accept(planned);
        return planned.stacks()
                .values()
                .filter(stack -> stack.name().equals(plan.stack()) && !stack.removing())
                .findFirst()
                .map(stack -> new Rehearsal(planned, stack, observer).run(workLimit))
                .orElseGet(() -> new Result(Ending.AT_REST, planned));
    }

    private Result run(long workLimit) {
        Instant now = start;
        for (long work = tickWork(); work <= workLimit; work += tickWork()) {
            advance(nodes.reports(state, now), now);
            now = Collections.max(List.of(now, state.at()));
            var observed =
                    new Observed(now, start, nodes.observations(), ScheduleEvaluator.NONE, others, Duration.ZERO);
            Tick tick = Reconciler.tick(state, observed, this::nextId, tickCache);
            if (tick.changes().stream().anyMatch(this::failsRollout)) {
                return new Result(Ending.STALLED, state);
            }
            if (!tick.changes().isEmpty()) {
                advance(tick.changes(), now);
                now = state.at();
            } else if (tick.wakeAt().isEmpty() || isAtRest()) {
                return new Result(Ending.AT_REST, state);
            } else {
                now = Collections.max(List.of(now, tick.wakeAt().get()));
            }
        }
        return new Result(Ending.OUT_OF_WORK, state);
    }

    private void advance(List<Change> changes, Instant now) {
        if (!changes.isEmpty()) {
            state = commit(state, changes, now);
            observer.accept(state);
        }
    }

    private static ClusterState commit(ClusterState state, List<Change> changes, Instant now) {
        return state.with(changes).restoredAs(state.revision().next(), now.plus(TRANSACTION_TIME));
    }

    /** Real IDs have no hyphen. */
    private String nextId() {
        lastId++;
        return state.revision().value() + "-" + lastId;
    }

    private long tickWork() {
        long tasks = services().stream()
                .mapToLong(service -> state.tasks().of(service.id()).size())
                .sum();
        return TICK_WORK + tasks + state.nodes().size() + state.services().size();
    }

    private List<Service> services() {
        return IdealNodes.servicesOf(state, stack.id());
    }

    private boolean failsRollout(Change change) {
        if (change instanceof Change.PutStack(Stack next) && next.id().equals(stack.id())) {
            return !hasFailed(stack) && hasFailed(next);
        }
        return change instanceof Change.PutService(Service next)
                && state.services()
                        .get(next.id())
                        .filter(service -> givesUp(service.progress(), next.progress()))
                        .isPresent();
    }

    /** Whether the rehearsed revision has failed in that version of the stack. */
    private boolean hasFailed(Stack version) {
        Optional<Long> rehearsed = stack.current().map(StackRevision::number);
        return version.revisions().stream()
                .anyMatch(revision -> rehearsed.equals(Optional.of(revision.number()))
                        && revision.result() == StackRevision.Result.FAILED);
    }

    private static boolean givesUp(Progress before, Progress after) {
        return before instanceof Progress.Rolling rolling
                && ((after instanceof Progress.Paused paused && !paused.userRequested())
                        || (after instanceof Progress.Rolling next && next.direction() != rolling.direction()));
    }

    /** Timers that belong to no rollout, such as those of standbys, would keep the rehearsal going forever. */
    private boolean isAtRest() {
        boolean releasing = state.stacks()
                .get(stack.id())
                .flatMap(Stack::current)
                .filter(revision -> revision.result() == StackRevision.Result.ROLLING)
                .isPresent();
        return !releasing && services().stream().noneMatch(this::isBusy);
    }

    private boolean isBusy(Service service) {
        return service.progress() instanceof Progress.Rolling
                || state.tasks().of(service.id()).values().anyMatch(Rehearsal::isInTransition);
    }

    private static boolean isInTransition(Task task) {
        return task.alive() && task.node().isPresent() && (task.isTerminating() || task.desired() == Desired.READY);
    }
}
