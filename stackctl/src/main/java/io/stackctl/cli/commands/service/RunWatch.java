package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.text.BriefDuration;
import io.stackctl.wire.retry.Backoff;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Polls the task of a one-off service, and reports what delays it and how it ended. */
final class RunWatch {
    private final CommandContext context;
    private final ClusterClient client;
    private final String service;
    private List<Node> nodes = List.of();
    private String lastProblem = "";

    /** Present while the task's node is down. */
    private Optional<Deadline> nodeWait = Optional.empty();

    RunWatch(CommandContext context, ClusterClient client, String service) {
        this.context = context;
        this.client = client;
        this.service = service;
    }

    /** Returns the current task; empty if there is none yet. */
    Optional<Task> poll() throws CommandException, ClusterException, InterruptedException {
        var tasks = client.tasks(Optional.empty(), List.of(service));
        if (tasks.services().isEmpty()) {
            throw CommandException.error("the task was removed before it finished, so its exit code is unknown");
        }
        nodes = tasks.nodes();
        Optional<Task> task = OneOffTask.current(tasks.services().getFirst().tasks());
        if (task.isPresent() && !OneOffTask.isFinished(task.get())) {
            problem(task.get()).ifPresent(this::warn);
            limitWaitForNode(task.get(), tasks.services().getFirst().spec());
        }
        return task;
    }

    /** Fails once the task's node has been down for the whole progress deadline, since it may never return. */
    private void limitWaitForNode(Task task, ServiceSpec spec) throws CommandException {
        Duration limit = spec.timings().progressDeadline();
        nodeWait = TaskDescriptions.isUnknown(task, nodes)
                ? nodeWait.or(() -> Optional.of(Deadline.after(limit)))
                : Optional.empty();
        if (nodeWait.filter(Deadline::hasExpired).isPresent()) {
            throw CommandException.error("the outcome of the command is unknown, because node "
                    + TaskDescriptions.hostname(task.node().orElseThrow(), nodes)
                    + " stayed down for the x-progress-deadline of " + BriefDuration.of(limit));
        }
    }

    /** Waits until the task meets the condition or has finished. */
    Task await(Predicate<Task> condition) throws CommandException, ClusterException, InterruptedException {
        var backoff = new Backoff(Limits.FIRST_TASK_POLL_INTERVAL, Limits.TASK_POLL_INTERVAL);
        while (true) {
            Optional<Task> task = poll().filter(condition.or(OneOffTask::isFinished));
            if (task.isPresent()) {
                return task.get();
            }
            Thread.sleep(backoff.next());
        }
    }

    /** Waits a limited time for the final status, which reaches the managers separately from the stream. */
    Task awaitFinalStatus() throws CommandException, ClusterException, InterruptedException {
        var deadline = Deadline.after(Limits.TASK_STATUS_TIMEOUT);
        return await(_ -> deadline.hasExpired());
    }

    private Optional<Node> node(Task task) {
        return nodes.stream()
                .filter(node -> task.node().equals(Optional.of(node.id())))
                .findFirst();
    }

    private Optional<String> problem(Task task) {
        Optional<Node> down = node(task).filter(node -> node.status().state() == Node.State.DOWN);
        if (down.isPresent()) {
            return Optional.of("node " + down.get().description().hostname()
                    + " is not responding; the command may still be running there, and its result will be reported "
                    + "when the node returns");
        }
        return task.status().error().or(task::volumeWait);
    }

    /** Returns the CLI's exit code for a finished task. A command that was stopped has not succeeded, even if it exited with 0. */
    int outcome(Task task) {
        var status = task.status();
        if (task.phase() == Phase.SHUTDOWN && status.exitCode().isPresent()) {
            warn("the command was stopped before it finished, for example because its node was drained");
        } else if (status.error().isPresent()) {
            if (!(status.typedError().orElseThrow() instanceof TaskError.Exited)) {
                warn(status.error().get());
            }
        } else if (task.phase() == Phase.ORPHANED) {
            warn("the task was lost, and the outcome of its command is unknown: " + status.message());
        } else if (status.exitCode().isEmpty()) {
            warn("the task ended before its command started");
        }
        return status.exitCode()
                .filter(code -> code != 0 || task.phase() == Phase.COMPLETE)
                .orElse(ExitCode.ERROR.number());
    }

    /** Does not repeat the previous warning. */
    void warn(String problem) {
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            context.printNotice("warning: " + problem);
        }
    }
}
