package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/*
 * Traefik calls containers directly, from their start until it learns that they have exited. It would send requests to a
 * replacement that does not listen yet, and to a predecessor that no longer does. It also drops a route that two
 * versions define differently.
 */
/** Shows Traefik's Docker provider one task of each slot, so that it switches to a replacement in a single reload. */
final class TraefikView {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    /** Traefik lists the containers again after any event with this action. */
    private static final String RELOAD_EVENT = "{\"Type\":\"container\",\"Action\":\"health_status\"}\n";

    private final Cluster cluster;

    /** A task of this node. {@code workingSince} is empty unless it is running and not unhealthy. */
    record LocalTask(TaskKey key, Slot slot, Desired desired, Optional<Instant> workingSince) {
        private boolean canServe() {
            return desired == Desired.RUNNING && workingSince.isPresent();
        }

        /** {@code other} belongs to the same service. */
        private boolean givesWayTo(LocalTask other) {
            if (!other.canServe()) {
                return false;
            }
            return desired.compareTo(Desired.SHUTDOWN) >= 0
                    ? workingSince.isPresent()
                    : other.slot.equals(slot)
                            && other.workingSince.orElseThrow().isBefore(workingSince.orElse(Instant.MAX));
        }
    }

    TraefikView(Cluster cluster) {
        this.cluster = cluster;
    }

    static boolean appliesTo(ApiRequest request) {
        return request.header("User-Agent")
                .filter(agent -> agent.startsWith("Traefik "))
                .isPresent();
    }

    /** Returns the task labels of the containers to leave out of one list, and records that Traefik sees the others. */
    Set<String> beginList() {
        List<TaskRunner> runners = cluster.taskRunners();
        Set<String> hidden = hiddenAmong(runners);
        runners.stream()
                .filter(runner -> !hidden.contains(
                        runner.instructions().assignment().key().task().value()))
                .forEach(runner -> runner.traefikRoute().markListed());
        // The container of a task that waits for it still belongs to the predecessor.
        return runners.stream()
                .filter(runner -> runner.instructions().assignment().origin().isEmpty()
                        || runner.container().id().isPresent())
                .map(runner -> runner.instructions().assignment())
                .filter(task -> hidden.contains(task.key().task().value()))
                .map(TaskAssignment::containerTask)
                .collect(Collectors.toSet());
    }

    /** Makes Traefik list the containers whenever the hidden tasks change. Ends only with an exception. */
    void announceChanges(ApiResponse.Sink client) throws IOException, InterruptedException {
        // Traefik has listed the containers before it subscribed, so the first state is announced too.
        Optional<Set<String>> announced = Optional.empty();
        while (true) {
            Optional<Set<String>> hidden = Optional.of(hiddenAmong(cluster.taskRunners()));
            if (!hidden.equals(announced)) {
                client.write(RELOAD_EVENT.getBytes(StandardCharsets.UTF_8));
                announced = hidden;
            }
            TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
        }
    }

    /** A task is hidden only in favor of one that can serve, so a service never loses its last task to this rule. */
    static Set<String> hidden(List<LocalTask> tasks) {
        return tasks.stream().collect(Collectors.groupingBy(task -> task.key().service())).values().stream()
                .flatMap(service ->
                        service.stream().filter(task -> service.stream().anyMatch(task::givesWayTo)))
                .map(task -> task.key().task().value())
                .collect(Collectors.toSet());
    }

    private static Set<String> hiddenAmong(List<TaskRunner> runners) {
        return hidden(runners.stream().map(TraefikView::localTask).toList());
    }

    private static LocalTask localTask(TaskRunner runner) {
        TaskAssignment task = runner.instructions().assignment();
        Desired desired = runner.isDraining() ? Desired.SHUTDOWN : task.desired();
        return new LocalTask(
                task.key(), task.slot(), desired, runner.traefikRoute().workingSince());
    }
}
