package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.output.Durations;
import io.stackctl.cli.wait.MovedTasks;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Waits until a node has no more tasks, its volumes have switched to their standbys, and the moved tasks are up. A node that is down is not waited for. */
final class DrainWait {
    private final CommandContext context;
    private final ClusterClient client;
    private final Optional<Duration> timeout;
    private final boolean movesVolumes;

    /** An empty {@code timeout} waits indefinitely. */
    DrainWait(CommandContext context, ClusterClient client, Optional<Duration> timeout, boolean movesVolumes) {
        this.context = context;
        this.client = client;
        this.timeout = timeout;
        this.movesVolumes = movesVolumes;
    }

    /** {@code name} is the node as the user specified it, and {@code before} has its tasks from before the drain. */
    ExitCode run(NodeId node, String name, Responses.Tasks before) throws ClusterException, InterruptedException {
        var volumes = new DrainedVolumes(context, client, node);
        if (movesVolumes) {
            var _ = volumes.moveOthers();
        }
        ExitCode result = await(node, name, before, volumes);
        return volumes.hasFailedMove() && result == ExitCode.SUCCESS ? ExitCode.ERROR : result;
    }

    private ExitCode await(NodeId node, String name, Responses.Tasks before, DrainedVolumes volumes)
            throws ClusterException, InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        var moved = new MovedTasks(context, before, task -> task.node().equals(Optional.of(node)));
        // A small volume can switch between two polls.
        var _ = volumes.switching();
        var message = "";
        while (true) {
            var response = client.tasks(Optional.empty(), List.of());
            var remaining = remainingTasks(response, node);
            if (isDown(response, node)) {
                if (volumes.reportStranded(name)) {
                    return ExitCode.ERROR;
                }
                if (!remaining.isEmpty()) {
                    context.printNotice(name
                            + " is down, so stackctl is not waiting for it; the cluster reschedules its tasks on other nodes: "
                            + remaining);
                }
                return ExitCode.SUCCESS;
            }
            for (var service : response.services()) {
                // A switch that began before this command may have stopped the tasks already.
                moved.include(
                        service,
                        task -> task.node().map(node::equals).orElseGet(() -> volumes.hasSwitched(service.name())));
            }
            if (moved.reportHeldBack(response)) {
                context.printNotice(name + " is still running " + remaining);
                return ExitCode.FAILED;
            }
            // A switch copies its last changes after the tasks have stopped, so the node is still needed then.
            boolean tasksDone =
                    remaining.isEmpty() || !pinnedTasks(response, node).isEmpty();
            var switching = tasksDone ? volumes.switching() : "";
            if (remaining.isEmpty() && switching.isEmpty()) {
                // Read the tasks again, because a switch may have just ended.
                Optional<ExitCode> result = moved.checkStarted(client.tasks(Optional.empty(), List.of()));
                if (result.isPresent()) {
                    return result.get();
                }
            } else if (tasksDone && switching.isEmpty()) {
                // A task may have written its first files as the drain stopped it.
                if (!(movesVolumes && volumes.moveOthers()) && reportPinnedTasks(node, name)) {
                    return ExitCode.CANNOT_BE_PLACED;
                }
            }
            var status = name + describe(remaining, switching, moved.starting());
            if (!status.equals(message)) {
                context.printNotice(status);
                message = status;
            }
            if (timeout.isPresent() && deadline.hasExpired()) {
                context.printNotice("timeout after " + Durations.brief(timeout.get()) + ": " + status
                        + "; the cluster continues to move the tasks that fit on other nodes. Run `stackctl node ps "
                        + name + "` to see the tasks that remain");
                return ExitCode.TIMEOUT;
            }
            TimeUnit.NANOSECONDS.sleep(Limits.DRAIN_POLL_INTERVAL.toNanos());
        }
    }

    private static String describe(String remaining, String switching, String starting) {
        if (remaining.isEmpty() && switching.isEmpty()) {
            return " has no more tasks; waiting for " + starting + " to start and stay up";
        }
        return switching.isEmpty()
                ? " is still running " + remaining
                : " is switching volumes to their standbys: " + switching;
    }

    /** Reads the tasks again, because a switch may have just ended. Returns whether any are pinned. */
    private boolean reportPinnedTasks(NodeId node, String name) throws ClusterException, InterruptedException {
        var pinned = pinnedTasks(client.tasks(Optional.empty(), List.of()), node);
        if (pinned.isEmpty()) {
            return false;
        }
        context.printNotice(name + " still runs tasks that cannot move because their data is on it:");
        pinned.forEach(line -> context.printNotice("  " + line));
        return true;
    }

    /**
     * Lists the services with tasks on the node and their task counts, such as {@code demo_web (2)}; empty if there are
     * none.
     */
    private static String remainingTasks(Responses.Tasks response, NodeId node) {
        var counts = new TreeMap<String, Long>();
        for (var service : response.services()) {
            long alive = service.tasks().stream()
                    .filter(Task::alive)
                    .filter(task -> task.node().equals(Optional.of(node)))
                    .count();
            if (alive > 0) {
                counts.merge(service.name(), alive, Long::sum);
            }
        }
        return counts.entrySet().stream()
                .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                .collect(Collectors.joining(", "));
    }

    /** The tasks of a down node are in an unknown state and cannot be stopped. */
    private static boolean isDown(Responses.Tasks response, NodeId node) {
        return response.nodes().stream()
                .anyMatch(candidate ->
                        candidate.id().equals(node) && candidate.status().state() == Node.State.DOWN);
    }

    /**
     * Returns a line for each remaining task of the node if none of them can move, because their replacements are all
     * waiting for a volume. Returns an empty list while any task can still move.
     */
    private static List<String> pinnedTasks(Responses.Tasks response, NodeId node) {
        var lines = new ArrayList<String>();
        for (var service : response.services()) {
            for (var slotTasks : SlotTasks.all(service.tasks())) {
                if (slotTasks.tasks().stream()
                        .anyMatch(task -> task.alive() && task.node().equals(Optional.of(node)))) {
                    var wait = slotTasks.newest().volumeWait();
                    if (wait.isEmpty() || slotTasks.occupants().size() < 2) {
                        return List.of();
                    }
                    lines.add(service.name() + "." + slotTasks.slot().suffix() + ": " + wait.get());
                }
            }
        }
        return List.copyOf(lines);
    }
}
