package io.stackctl.outage;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.outage.Outage.Remedy;
import io.stackctl.plan.StackPlan;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.rollout.DefaultOrder;
import io.stackctl.rollout.ExclusiveResources;
import io.stackctl.rollout.OrderReason;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Rehearses a plan again with other rollout settings, so that a setting is advised only if it keeps the service up. */
final class RemedyTrials {
    /** Advice matters less than the outage itself, so it gets a smaller share of the time. */
    private static final long WORK_LIMIT = Rehearsal.WORK_LIMIT / 8;

    private static final int MAX_NAMED_MOUNTS = 3;

    /** A remedy that works. {@code storage} describes the mounts to which it applies. */
    record Result(Remedy remedy, Optional<String> storage) {}

    private final ClusterState before;
    private final StackPlan plan;
    private final ClusterState after;
    private final List<ServiceVersion> down;
    private final Consumer<ClusterState> observer;
    private final Map<String, Result> remedies = new TreeMap<>();

    private RemedyTrials(
            ClusterState before,
            StackPlan plan,
            ClusterState after,
            List<ServiceVersion> down,
            Consumer<ClusterState> observer) {
        this.before = before;
        this.plan = plan;
        this.after = after;
        this.down = down;
        this.observer = observer;
    }

    /**
     * Returns the remedies that work, by the short name of the service.
     *
     * @param after the last state of the plan's own rehearsal
     * @param down the current versions of the services that were down in it
     */
    static Map<String, Result> run(
            ClusterState before,
            StackPlan plan,
            ClusterState after,
            List<ServiceVersion> down,
            Consumer<ClusterState> observer) {
        var trials = new RemedyTrials(before, plan, after, down, observer);
        trials.attempt(
                Remedy.START_FIRST,
                trials::mayOverlap,
                (_, spec) -> spec.withUpdate(spec.update().withOrder(Rollout.Order.START_FIRST)));
        trials.attempt(
                Remedy.LOWER_PARALLELISM,
                trials::hasSeveralReplicas,
                (_, spec) -> spec.withUpdate(spec.update().withParallelism(1)));
        trials.attempt(Remedy.CONCURRENT, _ -> true, trials::withConcurrentMounts);
        return trials.remedies;
    }

    private void attempt(
            Remedy remedy,
            Predicate<ServiceVersion> applies,
            BiFunction<ServiceVersion, ServiceSpec, ServiceSpec> edit) {
        var changes = new ArrayList<>(plan.changes());
        var tried = new ArrayList<ServiceVersion>();
        for (ServiceVersion old : down) {
            Service next = next(old);
            ServiceSpec spec = after.spec(next);
            ServiceSpec edited = edit.apply(old, spec);
            if (!remedies.containsKey(old.shortName()) && !edited.equals(spec) && applies.test(old)) {
                changes.add(new Change.PutSpec(next.spec(), edited));
                tried.add(old);
            }
        }
        if (tried.isEmpty()) {
            return;
        }
        var history = new ServingHistory(plan.stack());
        var edited = new StackPlan(
                plan.stack(), plan.id(), plan.from(), plan.to(), plan.steps(), plan.drift(), plan.placement(), changes);
        ClusterState end = Rehearsal.run(before, edited, WORK_LIMIT, history.andThen(observer))
                .state();
        tried.stream()
                .filter(old -> !history.wasDown(old.id()) && isUpdated(end, next(old)))
                .forEach(old -> remedies.put(
                        old.shortName(),
                        new Result(
                                remedy,
                                remedy == Remedy.CONCURRENT
                                        ? Optional.of(describe(exclusiveMounts(old)))
                                        : Optional.empty())));
    }

    private ServiceSpec withConcurrentMounts(ServiceVersion old, ServiceSpec spec) {
        ServiceSpec edited = spec;
        for (Mount mount : exclusiveMounts(old)) {
            edited = ConcurrentMounts.with(edited, mount.target());
        }
        return edited;
    }

    private List<Mount> exclusiveMounts(ServiceVersion old) {
        ServiceSpec spec = after.spec(next(old));
        return before.tasks()
                .of(old.id())
                .values()
                .filter(task -> ServingHistory.serves(before, task))
                .flatMap(task -> ExclusiveResources.mounts(spec, before.spec(task.spec()), task).stream())
                .distinct()
                .toList();
    }

    private static String describe(List<Mount> mounts) {
        List<String> names = mounts.stream().map(Mount::description).distinct().toList();
        int shown = Math.min(names.size(), MAX_NAMED_MOUNTS);
        return String.join(" and ", names.subList(0, shown))
                + (shown < names.size() ? " and " + (names.size() - shown) + " more" : "");
    }

    private static boolean isUpdated(ClusterState state, Service wanted) {
        return state.services()
                .get(wanted.id())
                .filter(service -> service.version().equals(wanted.version()))
                .filter(service -> service.progress() instanceof Progress.Settled)
                .isPresent();
    }

    /** Two tasks on one volume can corrupt it. A task with a host port could overlap only by leaving its clients' node. */
    private boolean mayOverlap(ServiceVersion old) {
        ServiceVersion next = ServiceVersion.of(after, next(old));
        return !old.hasHostPort()
                && !next.hasHostPort()
                && !hasStorage(old.spec())
                && !hasStorage(next.spec())
                && exclusiveMounts(old).stream().noneMatch(Mount::writesData)
                && !isHinderedByNode(old);
    }

    /** A rehearsal neither runs out of memory nor sends requests to a task that does not listen yet. */
    private boolean isHinderedByNode(ServiceVersion old) {
        ServiceSpec spec = after.spec(next(old));
        var order = new DefaultOrder(before, before.services().get(old.id()).orElseThrow(), spec);
        return spec.update().orderUnset()
                && before.tasks()
                        .of(old.id())
                        .values()
                        .filter(task -> ServingHistory.serves(before, task))
                        .map(order::of)
                        .anyMatch(reason -> reason == OrderReason.LOW_MEMORY || reason == OrderReason.UNSEEN_PORTS);
    }

    private static boolean hasStorage(ServiceSpec spec) {
        return Mounts.of(spec).stream()
                .anyMatch(mount -> mount.isStorage() && !mount.readOnly() && !mount.concurrent());
    }

    private boolean hasSeveralReplicas(ServiceVersion old) {
        return !old.spec().mode().equals(new Mode.Replicated(1));
    }

    private Service next(ServiceVersion old) {
        return after.services().get(old.id()).orElseThrow();
    }
}
