package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.listing.OutOfSyncNodes;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.SyncLag;
import io.stackctl.inspect.Fields;
import io.stackctl.problem.Problem;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.SeenVersion;
import io.stackctl.report.ServiceState;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;

/** Builds the JSON snapshot of the cluster that the dashboard page renders. */
final class ClusterSnapshot {
    private ClusterSnapshot() {}

    /** {@code members} tells which node is the leader and which managers do not respond to it. */
    static String json(
            Responses.Tasks response,
            List<Stack> stacks,
            Responses.Nodes members,
            BackupOverview backups,
            List<Problem> problems,
            ProblemStartTimes problemStartTimes,
            Instant now) {
        problemStartTimes.nextSnapshot();
        var tasks = new TaskFields(response, now);
        var services = new ServiceFields(response.nodes(), tasks, problemStartTimes, now);
        var stacksByName = new HashMap<String, Stack>();
        stacks.forEach(stack -> stacksByName.put(stack.name(), stack));
        return Json.compact(new Fields()
                .put(
                        "nodes",
                        JsonValues.list(response.nodes().stream()
                                .map(node -> node(node, tasks, members)
                                        .put(
                                                "since",
                                                JsonValues.time(stateSince(node, members, problemStartTimes, now))))))
                // A client sees only the stacks that its role covers, so read-only access depends on the role alone,
                // not on the stack.
                .put("readOnly", Value.of(!members.grant().role().includes(Grant.Role.DEPLOY)))
                .put("stacks", JsonValues.list(stacks.stream().map(ClusterSnapshot::stack)))
                .put(
                        "services",
                        JsonValues.list(response.services().stream()
                                .sorted(NaturalOrder.by(ServiceState::name))
                                .map(service -> services.describe(
                                        service, service.stackName().map(stacksByName::get)))))
                .put("tasks", JsonValues.list(response.services().stream().flatMap(tasks::liveTasks)))
                .put("volumeBackups", BackupFields.volumes(backups))
                .put("backups", BackupFields.statuses(backups))
                .put("problems", JsonValues.list(problems.stream().map(ClusterSnapshot::problem)))
                .value());
    }

    private static Fields problem(Problem problem) {
        return new Fields()
                .put("key", Value.of(problem.key()))
                .put("id", Value.of(problem.id()))
                .put("kind", Value.of(problem.kind().label()))
                .put("category", JsonValues.lowerCase(problem.kind().category()))
                .put("severity", Value.of(problem.severity().label()))
                .put("subject", Value.of(problem.subject()))
                .put("stack", Value.of(problem.stack()))
                .put("message", Value.of(problem.message()))
                .put("remedy", Value.of(problem.remedy().text()));
    }

    /**
     * Returns when the node entered its current state. The cluster does not record when a manager stopped responding to
     * the leader, so the outage is dated from when the dashboard first sees it.
     */
    private static Instant stateSince(
            Node node, Responses.Nodes members, ProblemStartTimes problemStartTimes, Instant now) {
        boolean isRecorded = node.status().state() != Node.State.READY || SyncLag.of(node) != SyncLag.NONE;
        return isRecorded || members.isReachable(node)
                ? problemStartTimes.earliestStart(
                        node.id().value(), node.status().state() + " " + SyncLag.of(node), node.updatedAt())
                : problemStartTimes.earliestStart(node.id().value(), "unreachable", now);
    }

    private static Fields node(Node node, TaskFields tasks, Responses.Nodes members) {
        var id = node.id().value();
        var description = node.description();
        return new Fields()
                .put("id", Value.of(id))
                .put("name", Value.of(tasks.hostname(node.id())))
                .put("role", JsonValues.lowerCase(node.role()))
                .put("leader", Value.of(id.equals(members.leader())))
                .put("state", JsonValues.lowerCase(node.status().state()))
                .put("availability", JsonValues.lowerCase(node.availability()))
                .put("message", Value.of(OutOfSyncNodes.statusMessage(node)))
                .put(
                        "conditions",
                        JsonValues.list(node.conditions().stream()
                                .map(condition -> new Fields()
                                        .put("kind", Value.of(condition.kind().label()))
                                        .put("message", Value.of(condition.message()))
                                        .put("since", JsonValues.time(condition.since())))))
                .put("unreachable", Value.of(members.unreachable().contains(id)))
                .put("address", Value.of(node.status().address()))
                .put("cpus", new Value.Decimal(description.nanoCpus() / 1e9))
                .put("memory", Value.of(description.memoryBytes()))
                .put(
                        "engine",
                        Value.of(description.engine().map(Node.Engine::version).orElse("")))
                .put("labels", Value.of(node.labels()));
    }

    private static Fields stack(Stack stack) {
        var fields = new Fields()
                .put("name", Value.of(stack.name()))
                .put("seen", Value.of(SeenTokens.format(SeenVersion.of(stack))));
        stack.current()
                .ifPresent(revision -> fields.put("revision", Value.of(revision.number()))
                        .put("at", JsonValues.time(revision.at()))
                        .put("author", Value.of(revision.author()))
                        .put("message", Value.of(revision.message()))
                        .put("unfinished", Value.of(Rollbacks.isUnfinished(revision))));
        AcceptedRevisions.rollbackTarget(stack)
                .ifPresent(revision -> fields.put("fallback", Value.of(revision.number())));
        return fields;
    }
}
