package io.stackctl.cli.commands.migration;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Bytes;
import io.stackctl.wire.retry.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * Reads secrets from the old swarm through a temporary task, because swarm mode reveals secrets only to tasks, as
 * in-memory files. The contents travel over the connection to the engine and never reach a log, a disk or a command
 * line.
 */
final class SecretTask {
    private static final List<String> TERMINAL_STATES =
            List.of("Complete", "Failed", "Rejected", "Shutdown", "Orphaned", "Remove");

    private final OldSwarm swarm;
    private final String name =
            "stackctl-import-" + UUID.randomUUID().toString().substring(0, 8);

    private SecretTask(OldSwarm swarm) {
        this.swarm = swarm;
    }

    /**
     * Returns the contents of the secrets, by name.
     *
     * @param ids the secrets' IDs, by name
     * @param images the images to try in order, until an image has {@code cat}
     */
    static SortedMap<String, Bytes> read(OldSwarm swarm, SortedMap<String, String> ids, List<String> images)
            throws CommandException, InterruptedException {
        var reasons = new ArrayList<String>();
        for (var image : ids.isEmpty() ? List.<String>of() : images) {
            try {
                return new SecretTask(swarm).read(ids, image);
            } catch (CommandException refused) {
                reasons.add(image + ": " + refused.getMessage());
            }
        }
        if (!ids.isEmpty()) {
            throw CommandException.error("cannot read the secrets with a task on "
                    + swarm.hostnames().get(swarm.node())
                    + "; that node must accept tasks, and the image must contain cat (see --helper-image): "
                    + String.join("; ", reasons));
        }
        return new TreeMap<>();
    }

    private SortedMap<String, Bytes> read(SortedMap<String, String> ids, String image)
            throws CommandException, InterruptedException {
        var command = new ArrayList<>(List.of("service", "create", "--detach", "--quiet", "--no-resolve-image"));
        command.addAll(List.of("--name", name, "--constraint", "node.id==" + swarm.node()));
        command.addAll(List.of("--restart-condition", "none", "--log-driver", "none"));
        // Keeps the container running: cat waits forever for input on an unattached terminal.
        command.addAll(List.of("--tty", "--entrypoint", "cat"));
        // Stop with SIGKILL: as PID 1, cat ignores SIGTERM, so the secrets would stay mounted for the whole grace
        // period.
        command.addAll(List.of("--stop-signal", "SIGKILL"));
        ids.forEach((secret, id) -> command.addAll(List.of("--secret", "source=" + secret + ",target=" + id)));
        command.add(image);
        try {
            var _ = swarm.docker().bytes(command);
            var container = awaitContainer();
            var contents = new TreeMap<String, Bytes>();
            for (Map.Entry<String, String> secret : ids.entrySet()) {
                var content =
                        swarm.docker().bytes(List.of("exec", container, "cat", "/run/secrets/" + secret.getValue()));
                contents.put(secret.getKey(), Bytes.of(content));
            }
            return contents;
        } finally {
            remove();
        }
    }

    private void remove() throws InterruptedException {
        try {
            var _ = swarm.docker().text("service", "rm", name);
        } catch (CommandException notCreated) {
            // The service was never created, and the caller reports why.
        }
    }

    private String awaitContainer() throws CommandException, InterruptedException {
        var deadline = Deadline.after(Limits.SECRET_TASK_TIMEOUT);
        while (!deadline.hasExpired()) {
            for (var id : swarm.docker().lines("service", "ps", "--quiet", "--no-trunc", name)) {
                var task = swarm.docker().json("inspect", "--type", "task", id).path(0);
                var status = task.path("Status");
                if (status.path("State").asString("").equals("running")) {
                    return status.path("ContainerStatus").path("ContainerID").asString("");
                }
                if (hasEnded(status)) {
                    throw CommandException.error(
                            status.path("Err").asString(status.path("Message").asString("the task exited")));
                }
            }
            TimeUnit.NANOSECONDS.sleep(Limits.POLL_INTERVAL.toNanos());
        }
        throw CommandException.error("no task started within " + Limits.SECRET_TASK_TIMEOUT.toSeconds() + " s");
    }

    private static boolean hasEnded(JsonNode status) {
        return TERMINAL_STATES.stream()
                .anyMatch(state -> state.equalsIgnoreCase(status.path("State").asString("")));
    }
}
