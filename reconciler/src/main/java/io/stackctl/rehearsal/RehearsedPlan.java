package io.stackctl.rehearsal;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.plan.Effect;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.TaskCounts;
import io.stackctl.rehearsal.Forecast.Extent;
import io.stackctl.rehearsal.Forecast.TaskChanges;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A plan whose order and placement are read from its rehearsal. Its ID and its changes are the planner's. */
public record RehearsedPlan(StackPlan plan, Forecast forecast) {
    /** The arguments are those of {@link Rehearsal#run}. */
    public static RehearsedPlan of(
            ClusterState before, StackPlan plan, long workLimit, Consumer<ClusterState> observer) {
        var starts = new TaskStarts(before);
        Rehearsal.Result result = Rehearsal.run(before, plan, workLimit, starts.andThen(observer));
        return switch (result.ending()) {
            case AT_REST -> read(before, plan, starts, result.state(), Extent.COMPLETE);
            case STALLED -> read(before, plan, starts, result.state(), Extent.STALLED);
            case OUT_OF_WORK -> estimated(before, plan, Extent.TOO_LARGE);
        };
    }

    /** The plan as the planner estimates it. {@code extent} says why it was not rehearsed. */
    public static RehearsedPlan estimated(ClusterState before, StackPlan plan, Extent extent) {
        ClusterState planned = before.with(plan.changes());
        SortedMap<String, Service> current = byName(before, plan);
        SortedMap<String, Service> next = byName(planned, plan);
        var services = new ArrayList<TaskChanges>();
        for (PlanStep step : plan.steps()) {
            if (step.subject().kind() != ObjectKind.SERVICE) {
                continue;
            }
            String name = step.subject().name();
            Optional<Service> service = Optional.ofNullable(next.get(name));
            int growth = wanted(planned, service) - wanted(before, Optional.ofNullable(current.get(name)));
            int replaced =
                    step instanceof PlanStep.Change(var _, var _, Effect.TasksReplaced effect) ? effect.tasks() : 0;
            boolean lacksNodes =
                    service.filter(found -> lacksNodes(planned, found)).isPresent();
            services.add(new TaskChanges(name, Math.max(0, growth), replaced, Math.max(0, -growth), 0, lacksNodes));
        }
        services.removeIf(TaskChanges::isEmpty);
        return new RehearsedPlan(plan, new Forecast(extent, services, false));
    }

    private static SortedMap<String, Service> byName(ClusterState state, StackPlan plan) {
        var services = new TreeMap<String, Service>();
        servicesOf(state, plan)
                .filter(service -> !service.removing())
                .forEach(service -> services.put(service.name(), service));
        return services;
    }

    private static int wanted(ClusterState state, Optional<Service> service) {
        return service.filter(found -> !found.stopped())
                .map(found -> TaskCounts.wanted(state, state.spec(found)))
                .orElse(0);
    }

    private static boolean lacksNodes(ClusterState state, Service service) {
        return !service.stopped()
                && !service.removing()
                && state.spec(service).mode() instanceof Mode.Global
                && TaskCounts.wanted(state, state.spec(service)) == 0;
    }

    private static RehearsedPlan read(
            ClusterState before, StackPlan plan, TaskStarts starts, ClusterState end, Extent extent) {
        var byId = new TreeMap<ServiceId, Service>();
        Stream.concat(servicesOf(before, plan), servicesOf(end, plan))
                .forEach(service -> byId.put(service.id(), service));
        List<Service> services = byId.values().stream()
                .sorted(Comparator.comparing(Service::name))
                .toList();
        List<TaskChanges> changes = services.stream()
                .map(service ->
                        starts.changes(service, end, end.services().contains(service.id()) && lacksNodes(end, service)))
                .filter(tasks -> !tasks.isEmpty())
                .toList();
        boolean choosesNodes = end.nodes().size() > 1
                && servicesOf(end, plan)
                        .anyMatch(service -> !end.spec(service).mode().onEachNode()
                                && starts.nodes(service).findAny().isPresent());
        var forecast = new Forecast(extent, changes, choosesNodes && isConcurrent(plan, changes));
        Set<String> stoppedFirst = changes.stream()
                .filter(tasks -> tasks.stoppedFirst() > 0)
                .map(TaskChanges::service)
                .collect(Collectors.toCollection(TreeSet::new));
        PlacementPreview placement = new RehearsedPlacement(before, plan, end).read(services, starts);
        return new RehearsedPlan(
                new StackPlan(
                        plan.stack(),
                        plan.id(),
                        plan.from(),
                        plan.to(),
                        plan.steps().stream()
                                .map(step -> withOrder(step, stoppedFirst))
                                .toList(),
                        plan.drift(),
                        placement,
                        plan.warnings(),
                        plan.changes(),
                        plan.dataLoss(),
                        plan.hazards(),
                        plan.failureActions()),
                forecast);
    }

    /** Pre-deploy commands are not tasks of the plan. */
    private static Stream<Service> servicesOf(ClusterState state, StackPlan plan) {
        return state.stacks()
                .values()
                .filter(stack -> stack.name().equals(plan.stack()))
                .flatMap(stack -> IdealNodes.servicesOf(state, stack.id()).stream())
                .filter(service -> !service.preDeploy());
    }

    /**
     * The scheduler breaks ties by the loads of the nodes at that moment. Those depend on which other tasks have already
     * come and gone, and new services take their turns in the order of their random IDs.
     */
    private static boolean isConcurrent(StackPlan plan, List<TaskChanges> changes) {
        return changes.size() > 1 || plan.steps().stream().anyMatch(RehearsedPlan::replacesInWaves);
    }

    private static boolean replacesInWaves(PlanStep step) {
        return step instanceof PlanStep.Change(var _, var _, Effect.TasksReplaced effect)
                && effect.parallelism() > 1
                && effect.parallelism() < effect.tasks();
    }

    private static PlanStep withOrder(PlanStep step, Set<String> stoppedFirst) {
        if (!(step instanceof PlanStep.Change(var subject, var fields, Effect.TasksReplaced effect))
                || effect.order() != Rollout.Order.START_FIRST) {
            return step;
        }
        boolean forced = stoppedFirst.contains(subject.name());
        return new PlanStep.Change(subject, fields, effect.withForcedStopFirst(forced));
    }
}
