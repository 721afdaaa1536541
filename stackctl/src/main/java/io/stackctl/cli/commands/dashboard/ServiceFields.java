package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.commands.service.RestartRefusal;
import io.stackctl.cli.listing.Filters;
import io.stackctl.cli.listing.ServiceRows;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.inspect.Fields;
import io.stackctl.release.SeenVersion;
import io.stackctl.report.FailureCauses;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.Replicas;
import io.stackctl.report.ServiceHealth;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.report.TaskFailureCause;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.template.Value;
import io.stackctl.view.StackPhase;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes services for the dashboard page: the columns of {@code service ls}, their health, and the available
 * actions.
 */
final class ServiceFields {
    private static final Filters NO_FILTERS = Filters.parse(List.of());

    private final List<Node> nodes;
    private final TaskFields tasks;
    private final ProblemStartTimes problemStartTimes;
    private final Instant now;

    ServiceFields(List<Node> nodes, TaskFields tasks, ProblemStartTimes problemStartTimes, Instant now) {
        this.problemStartTimes = problemStartTimes;
        this.nodes = nodes;
        this.tasks = tasks;
        this.now = now;
    }

    /** {@code stack} is empty for a standalone service. */
    Fields describe(ServiceState service, Optional<Stack> stack) {
        var fields = new Fields();
        ServiceRows.of(new Responses.Services(List.of(service), nodes, List.of()), NO_FILTERS, false)
                .forEach(row ->
                        row.fields().forEach((name, value) -> fields.put(name.toLowerCase(Locale.ROOT), value)));
        var replicas = Replicas.of(service, nodes, task -> !tasks.isOutdated(service, task));
        service.spec()
                .schedule()
                .ifPresent(schedule -> fields.object(
                        "schedule",
                        new Fields().put("cron", Value.of(schedule.cron())).put("zone", Value.of(schedule.zone()))));
        service.service().due().ifPresent(due -> fields.put("due", JsonValues.time(due.at())));
        RestartRefusal.of(service).ifPresent(refusal -> fields.put("restartRefusal", Value.of(refusal)));
        UndoScope undo = UndoScope.of(service, stack, tasks.specs());
        return fields.put("stack", Value.of(service.stackName().orElse("")))
                .put("changed", JsonValues.time(service.service().updatedAt()))
                .put("short", Value.of(service.shortName()))
                .put("running", Value.of(replicas.running()))
                .put("wanted", Value.of(replicas.desired()))
                .put("updated", Value.of(replicas.updated()))
                .put("completed", Value.of(replicas.completed()))
                .put("completions", Value.of(replicas.completions()))
                .put("oldImages", Value.of(oldImages(service)))
                .put("scales", Value.of(service.spec().mode() instanceof Mode.Replicated))
                .put("job", Value.of(service.spec().mode().job()))
                .put("canary", Value.of(service.service().canary().isPresent()))
                .put("reverting", Value.of(service.service().progress().isUnfinishedRollback()))
                .put("undo", undo == UndoScope.NONE ? Value.of("") : JsonValues.lowerCase(undo))
                .put("seen", Value.of(SeenTokens.format(SeenVersion.of(service.service()))))
                .put(
                        "inRevision",
                        Value.of(stack.flatMap(Stack::current)
                                .flatMap(revision ->
                                        revision.specOf(service.service().id()))
                                .isPresent()))
                .put("stopped", Value.of(service.service().stopped()))
                .put("restartsWith", Value.of(ProjectLifecycle.restartTriggers(service.spec())))
                .put("onlyRestarted", Value.of(tasks.wasOnlyRestarted(service)))
                .put("rollout", Value.of(rollout(service.service().progress())))
                .put(
                        "published",
                        JsonValues.list(service.service().ports().stream().map(ServiceFields::port)))
                .object("health", health(service, stack));
    }

    /** Whether no node accepts a current task, or the task that made the rollout fail. */
    private static boolean hasUnschedulableTask(ServiceState service, ServiceHealth health) {
        return Stream.concat(
                        health.failedTask().stream(), service.tasks().stream().filter(Task::occupiesSlot))
                .anyMatch(task -> task.waitsFor(WaitReason.Unschedulable.class));
    }

    private Fields health(ServiceState service, Optional<Stack> stack) {
        ReleaseFacts facts = facts(service, stack);
        ServiceHealth health = facts.health(service);
        var fields = new Fields()
                .put("level", JsonValues.lowerCase(health.level()))
                .put("state", Value.of(health.state().text()))
                .put("code", Value.of(health.state().name()))
                .put("reason", Value.of(reason(facts, service, health)));
        if (hasUnschedulableTask(service, health)) {
            fields.put("unschedulable", Value.of(true));
        }
        health.since()
                .ifPresent(since -> fields.put(
                        "since",
                        JsonValues.time(problemStartTimes.earliestStart(
                                service.service().id().value(), health.state().name(), since))));
        health.failedTask()
                .ifPresent(task -> fields.object(
                        "task",
                        new Fields()
                                .put("id", Value.of(task.id().value()))
                                .put("name", Value.of(tasks.name(service, task)))
                                .put(
                                        "hasLog",
                                        Value.of(task.status().container().isPresent()
                                                && TaskFailureCause.hasStarted(task)))
                                .put("probe", Value.of(TaskDescriptions.healthcheckOutput(task)))));
        return fields;
    }

    private static String reason(ReleaseFacts facts, ServiceState service, ServiceHealth health) {
        return FailureCauses.explains(health) ? new FailureCauses(facts).reason(service, health) : health.reason();
    }

    private ReleaseFacts facts(ServiceState service, Optional<Stack> stack) {
        var status = new StackStatus(
                Revision.ZERO,
                service.name(),
                StackPhase.of(service.service()),
                stack.flatMap(Stack::current).map(StackRevision::number).orElse(0L),
                List.of(service),
                nodes,
                now,
                Optional.empty());
        return ReleaseFacts.of(status, stack, tasks.specs(service));
    }

    private List<String> oldImages(ServiceState service) {
        return service.tasks().stream()
                .filter(task -> task.phase() == Phase.RUNNING && tasks.isOutdated(service, task))
                .map(task -> tasks.image(service, task))
                .distinct()
                .sorted()
                .toList();
    }

    private static Fields port(PortSpec port) {
        return new Fields()
                .put("port", Value.of(port.published().orElse(0).longValue()))
                .put("target", Value.of(port.target()))
                .put("protocol", JsonValues.lowerCase(port.protocol()))
                .put("mode", JsonValues.lowerCase(port.mode()))
                .put("address", Value.of(port.hostAddress().orElse("")));
    }

    private static String rollout(Progress progress) {
        return switch (progress) {
            case Progress.Settled _ -> "";
            case Progress.Rolling rolling ->
                rolling.direction() == Progress.Direction.FORWARD ? "updating" : "rolling back";
            case Progress.Paused _ -> "paused";
            case Progress.RolledBack rolledBack -> rolledBack.failed() ? "rolled back" : "";
        };
    }
}
