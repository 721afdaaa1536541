package io.stackctl.report;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.text.BriefDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes tasks in progress output. */
public final class TaskDescriptions {
    /** The state of a task that {@link #isUnknown}, with its reason. */
    public static final String UNKNOWN = "unknown (its node is down)";

    private static final int MAX_LISTED_NAMES = 5;

    private TaskDescriptions() {}

    public static String hostname(NodeId id, List<Node> nodes) {
        return nodes.stream()
                .filter(node -> node.id().equals(id))
                .map(node -> node.description().hostname())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(id.value());
    }

    /** Returns "healthy" for a service with a health check, otherwise "running". */
    public static String servingLabel(ServiceState service) {
        return hasHealthcheck(service) ? "healthy" : "running";
    }

    public static boolean hasHealthcheck(ServiceState service) {
        return service.spec().container().declaresHealthCheck();
    }

    /** Whether the task was allowed to start, and its node is down, so that its last reported state may be out of date. */
    public static boolean isUnknown(Task task, List<Node> nodes) {
        return task.alive()
                && task.desired() != Desired.READY
                && downNode(task, nodes).isPresent();
    }

    /** The task's node, if that is down. */
    static Optional<Node> downNode(Task task, List<Node> nodes) {
        return nodes.stream()
                .filter(node ->
                        node.status().state() == Node.State.DOWN && task.node().equals(Optional.of(node.id())))
                .findFirst();
    }

    /** Returns the task's last reported state in a few words. */
    public static String state(Task task, ServiceState service) {
        if (task.alive() && task.phase() == Phase.RUNNING) {
            if (task.status().unhealthy()) {
                return Status.UNHEALTHY;
            }
            return task.isHealthyInRotation() ? servingLabel(service) : "running, not serving yet";
        }
        return task.phase() == Phase.NEW ? "pending" : task.phase().name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the problems of a running task, for example that nothing listens on its port or that its node does not
     * enforce limits.
     */
    public static Optional<String> problem(Task task) {
        if (!task.alive() || task.phase() != Phase.RUNNING) {
            return Optional.empty();
        }
        var problems = Stream.concat(task.status().error().stream(), task.status().warnings().stream())
                .map(TaskDescriptions::oneLine)
                .toList();
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    /** Returns why a task failed, on one line: {@code exit 1 after 2.3s}, {@code exit 137: unhealthy after 40s}. */
    public static String failure(Task task) {
        var status = task.status();
        return cause(task)
                + status.runningSince()
                        .map(since -> " after " + BriefDuration.of(Duration.between(since, status.at())))
                        .orElse("");
    }

    /** Returns why a task failed, without how long it ran. */
    public static String cause(Task task) {
        return TaskFailureCause.of(task);
    }

    /** Returns the lines of the last health check output before the task was stopped as unhealthy. */
    public static List<String> healthcheckOutput(Task task) {
        if (task.status().typedError().orElse(null) instanceof TaskError.StoppedUnhealthy stopped) {
            return stopped.detail().lines().map(TaskDescriptions::oneLine).toList();
        }
        return List.of();
    }

    /** Returns what a task is waiting for, or an empty string if it reports nothing. */
    public static String waitReason(Task task, ServiceState service, Instant now) {
        return waitReason(task, service, List.of(), now);
    }

    public static boolean awaitsRestart(Task task, Instant now) {
        return task.notBefore().isAfter(now) && task.attempts().total() > 0;
    }

    /** Refers to the given nodes by name. */
    public static String waitReason(Task task, ServiceState service, List<Node> nodes, Instant now) {
        if (awaitsRestart(task, now)) {
            return "restart " + task.attempts().total() + " in "
                    + BriefDuration.of(Duration.between(now, task.notBefore()));
        }
        if (task.waiting().isPresent()) {
            return blockedReason(task, nodes);
        }
        return task.status()
                .error()
                .or(() -> TaskWaits.reason(task, service.tasks(), now))
                .map(TaskDescriptions::oneLine)
                .orElse("");
    }

    /**
     * Like {@link #waitReason}, but with a failing health check's output, and from the first second, because a long wait
     * brings no newer status.
     */
    public static String progressReason(Task task, ServiceState service, List<Node> nodes, Instant now) {
        return HealthCheckOutput.describe(task)
                .or(() -> Optional.of(waitReason(task, service, nodes, now)).filter(reason -> !reason.isEmpty()))
                .or(() -> TaskWaits.knownReason(task, service.tasks(), now).map(TaskDescriptions::oneLine))
                .orElse("");
    }

    /** Returns why a task cannot start. The stored reason has the ID of a lease holder's node, which is shown by name. */
    public static String blockedReason(Task task, List<Node> nodes) {
        if (task.waitReason().orElse(null)
                instanceof WaitReason.LeaseHolder(var holder, var node, boolean unstoppable)) {
            return oneLine(new WaitReason.LeaseHolder(holder, hostname(new NodeId(node), nodes), unstoppable).text());
        }
        return task.blockedMessage().map(TaskDescriptions::oneLine).orElse("");
    }

    /** Joins the first few names and counts the rest. */
    public static String joinNames(List<String> names) {
        int more = names.size() - MAX_LISTED_NAMES;
        return String.join(", ", names.subList(0, Math.min(MAX_LISTED_NAMES, names.size())))
                + (more > 0 ? " and " + more + " more" : "");
    }

    public static String oneLine(String text) {
        return TaskFailureCause.oneLine(text);
    }
}
