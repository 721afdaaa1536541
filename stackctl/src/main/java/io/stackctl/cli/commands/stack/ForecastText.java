package io.stackctl.cli.commands.stack;

import io.stackctl.plan.Effect;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.rehearsal.Forecast;
import io.stackctl.rehearsal.Forecast.TaskChanges;
import io.stackctl.spec.Rollout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Words what a plan does to tasks: the headline of a changed service, the placement and the totals. */
final class ForecastText {
    private static final String NONE_REPLACED = "no task replaced";
    private static final String UNCHECKED =
            "! not checked: the order, nodes, pending tasks and downtime of this rollout, because ";

    private final StackPlan plan;
    private final Optional<Forecast> forecast;
    private final Map<String, TaskChanges> changesByService = new HashMap<>();

    /** Without a forecast, as from an older manager, the text has only the planner's estimates. */
    ForecastText(StackPlan plan, Optional<Forecast> forecast) {
        this.plan = plan;
        this.forecast = forecast;
        forecast.ifPresent(known -> known.services().forEach(tasks -> changesByService.put(tasks.service(), tasks)));
    }

    String headline(PlanStep.Change step) {
        Optional<TaskChanges> known = changes(step);
        if (known.isEmpty() || step.effect() instanceof Effect.Scaled) {
            return step.effect() instanceof Effect.TasksReplaced effect && effect.tasks() == 0
                    ? NONE_REPLACED
                    : PlanPrinter.effect(step.effect());
        }
        TaskChanges tasks = known.get();
        var parts = new ArrayList<String>();
        addCount(parts, tasks.added(), "added");
        addCount(parts, tasks.removed(), "removed");
        addCount(parts, tasks.replaced(), "replaced");
        if (!(step.effect() instanceof Effect.TasksReplaced effect)) {
            return parts.isEmpty() ? PlanPrinter.effect(step.effect()) : String.join(", ", parts);
        }
        if (tasks.replaced() == 0) {
            return parts.isEmpty() ? NONE_REPLACED : String.join(", ", parts);
        }
        String counts = String.join(", ", parts);
        if (tasks.replaced() > 1 && effect.parallelism() >= tasks.replaced()) {
            return counts + " together, " + order(effect, tasks);
        }
        return counts + ", " + order(effect, tasks) + ", " + PlanPrinter.pace(effect);
    }

    private static void addCount(List<String> parts, int tasks, String verb) {
        if (tasks > 0) {
            parts.add((parts.isEmpty() ? tasks(tasks) : Integer.toString(tasks)) + " " + verb);
        }
    }

    private static String order(Effect.TasksReplaced effect, TaskChanges tasks) {
        int stopped = tasks.stoppedFirst();
        boolean mixed = effect.order() == Rollout.Order.START_FIRST && stopped > 0 && stopped < tasks.replaced();
        return mixed
                ? "start-first (" + stopped + (stopped == 1 ? " stops" : " stop") + " first for lack of room)"
                : PlanPrinter.order(effect);
    }

    /** What happens to the tasks of the changed services. */
    String totals() {
        int restarted = forecast.isPresent()
                ? total(TaskChanges::replaced)
                : plan.summary().restartedTasks();
        int added = total(TaskChanges::added);
        int removed = total(TaskChanges::removed);
        return tasks(restarted)
                + (restarted == 1 ? " restarts" : " restart")
                + (added == 0 ? "" : ", " + added + " added")
                + (removed == 0 ? "" : ", " + removed + " removed");
    }

    private int total(ToIntFunction<TaskChanges> count) {
        return plan.steps().stream()
                .filter(PlanStep.Change.class::isInstance)
                .flatMap(step -> changes(step).stream())
                .mapToInt(count)
                .sum();
    }

    private Optional<TaskChanges> changes(PlanStep step) {
        String name = step.subject().name();
        return forecast.filter(_ -> step.subject().kind() == ObjectKind.SERVICE)
                .map(_ -> changesByService.getOrDefault(name, TaskChanges.none(name)));
    }

    List<String> placement() {
        var lines = new ArrayList<String>();
        nodes().ifPresent(lines::add);
        lines.addAll(warnings());
        return lines;
    }

    /** The tasks that find no node, and what the plan is not certain of. */
    List<String> warnings() {
        var lines = new ArrayList<>(problems());
        caveat("the manager is older than version 1.4", "; try again").ifPresent(lines::add);
        return lines;
    }

    /** These never advise another try, because repeating a rollback undoes it. */
    List<String> warningsOfRollback() {
        var lines = new ArrayList<>(problems());
        caveat("the manager is too old to rehearse a rollback", "").ifPresent(lines::add);
        return lines;
    }

    private List<String> problems() {
        var problems = new ArrayList<String>();
        plan.placement()
                .waiting()
                .forEach(wait -> problems.add("! placement: %s of %s would stay pending: %s"
                        .formatted(tasks(wait.tasks()), wait.service(), wait.reason())));
        forecast.stream()
                .flatMap(known -> known.services().stream())
                .filter(TaskChanges::lacksNodes)
                .forEach(tasks -> problems.add(withoutNodes(tasks)));
        return problems;
    }

    private String withoutNodes(TaskChanges tasks) {
        String prefix = plan.stack() + "_";
        String name = tasks.service().startsWith(prefix) ? tasks.service().substring(prefix.length()) : tasks.service();
        return "! placement: no available node matches the constraints of " + name + "; "
                + (tasks.removed() == 0 ? "it would have no task" : "its " + tasks(tasks.removed()) + " would stop");
    }

    private Optional<String> nodes() {
        boolean placesAll = problems().isEmpty() && !hasExtent(Forecast.Extent.STALLED);
        boolean observed = hasExtent(Forecast.Extent.COMPLETE);
        String nodes = plan.placement().nodes().stream()
                .map(count -> count.node() + " " + count.tasks())
                .collect(Collectors.joining(", "));
        if (nodes.isEmpty()) {
            return placesAll && observed ? Optional.of("Placement: no task starts") : Optional.empty();
        }
        String verdict = observed ? "ok" : "estimated";
        return Optional.of("Placement: " + (placesAll ? verdict : "incomplete") + " (" + nodes + ")"
                + (forecast.filter(Forecast::nodesMayDiffer).isPresent()
                        ? "; the nodes may differ, because several tasks change at once"
                        : ""));
    }

    private boolean hasExtent(Forecast.Extent extent) {
        return forecast.filter(known -> known.extent() == extent).isPresent();
    }

    private Optional<String> caveat(String reasonWithoutForecast, String adviceIfBusy) {
        if (forecast.isEmpty()) {
            return plan.summary().restartedTasks() == 0
                    ? Optional.empty()
                    : Optional.of(UNCHECKED + reasonWithoutForecast);
        }
        return switch (forecast.get().extent()) {
            case COMPLETE -> Optional.empty();
            case STALLED -> Optional.of("! the rollout would not finish, even if every new task works");
            case TOO_LARGE -> Optional.of(UNCHECKED + "it is too long to rehearse");
            case BUSY -> Optional.of(UNCHECKED + "the manager is busy with other plans" + adviceIfBusy);
            case FAILED -> Optional.of(UNCHECKED + "of a bug in stackctl; the manager's log has the stack trace");
        };
    }

    private static String tasks(int number) {
        return number + (number == 1 ? " task" : " tasks");
    }
}
