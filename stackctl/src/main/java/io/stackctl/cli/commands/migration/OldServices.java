package io.stackctl.cli.commands.migration;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Stops a stack's services in the old swarm with a single update each, so that {@code docker service rollback} restarts
 * them.
 */
final class OldServices {
    /** The label that marks a stopped service as migrated. */
    private static final String MIGRATED_LABEL = "io.stackctl.moved";

    /** Task states in which a container may still be running or about to start. */
    private static final List<String> ACTIVE_STATES =
            List.of("New", "Allocated", "Pending", "Assigned", "Accepted", "Preparing", "Ready", "Starting", "Running");

    private final DockerCli docker;
    private final List<JsonNode> services;

    OldServices(OldSwarm swarm, String stack) {
        this.docker = swarm.docker();
        this.services = swarm.servicesOf(stack);
    }

    /** Returns whether an import has already stopped any of the services. */
    boolean isAnyMigrated() {
        return services.stream().anyMatch(OldServices::isMigrated);
    }

    private static boolean isMigrated(JsonNode service) {
        return OldSwarm.labels(service).containsKey(MIGRATED_LABEL);
    }

    /** Stops the services and waits until none of their containers is running. */
    void stop(Optional<Duration> timeout) throws CommandException, InterruptedException {
        for (var service : services) {
            if (!isMigrated(service)) {
                var command = new ArrayList<>(
                        List.of("service", "update", "--detach", "--label-add", MIGRATED_LABEL + "=true"));
                command.addAll(stopFlags(service));
                command.add(OldSwarm.name(service));
                var _ = docker.bytes(command);
            }
        }
        var deadline = Deadline.after(timeout);
        while (true) {
            var running = runningTasks();
            if (running.isEmpty()) {
                return;
            }
            if (timeout.isPresent() && deadline.hasExpired()) {
                throw CommandException.error("the old swarm is still running " + String.join(", ", running) + " after "
                        + timeout.get().toSeconds() + " s");
            }
            TimeUnit.NANOSECONDS.sleep(Limits.POLL_INTERVAL.toNanos());
        }
    }

    /** Returns the update flags that remove all of a service's tasks. A job has already run, so it needs no flags. */
    private static List<String> stopFlags(JsonNode service) {
        var mode = service.path("Spec").path("Mode");
        if (mode.has("Replicated")) {
            return List.of("--replicas", "0");
        }
        return mode.has("Global") ? List.of("--constraint-add", "node.labels." + MIGRATED_LABEL + "==true") : List.of();
    }

    private List<String> runningTasks() throws CommandException, InterruptedException {
        var names = services.stream().map(OldSwarm::name);
        var command = Stream.concat(
                Stream.of("service", "ps", "--format", "{{.CurrentState}} {{.Name}} on {{.Node}}"), names);
        return docker.lines(command.toArray(String[]::new)).stream()
                .filter(line -> ACTIVE_STATES.stream().anyMatch(state -> line.startsWith(state + " ")))
                .map(line -> line.substring(line.indexOf(" ago ") < 0 ? 0 : line.indexOf(" ago ") + " ago ".length()))
                .toList();
    }

    /** Restores the services to their state before {@link #stop}. */
    void restart() throws CommandException, InterruptedException {
        for (var service : services) {
            var name = OldSwarm.name(service);
            var current = docker.json("service", "inspect", name).path(0);
            if (isMigrated(current)) {
                var _ = docker.text("service", "rollback", "--detach", name);
            }
        }
    }
}
