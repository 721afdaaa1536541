package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Node;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Decides whether nodes and services are healthy, and waits until they are. */
final class ClusterHealth {
    private ClusterHealth() {}

    /** Returns the current problems. */
    interface Check {
        List<String> run() throws ClusterException, InterruptedException;
    }

    static void await(Duration timeout, Check check) throws CommandException, InterruptedException {
        var deadline = Deadline.after(timeout);
        while (true) {
            List<String> problems;
            try {
                problems = check.run();
            } catch (ClusterException failure) {
                problems = List.of(String.valueOf(failure.getMessage()));
            }
            if (problems.isEmpty()) {
                return;
            }
            if (deadline.hasExpired()) {
                throw CommandException.error(
                        "not healthy after " + timeout.toSeconds() + "s: " + String.join("; ", problems));
            }
            TimeUnit.NANOSECONDS.sleep(Limits.POLL_INTERVAL.toNanos());
        }
    }

    static List<String> nodeProblems(Responses.Nodes cluster, Predicate<Node> selected) {
        return cluster.nodes().stream()
                .filter(selected)
                .flatMap(node ->
                        problem(cluster, node)
                                .map(text -> "node " + node.description().hostname() + " " + text)
                                .stream())
                .toList();
    }

    private static Optional<String> problem(Responses.Nodes cluster, Node node) {
        if (node.status().state() != Node.State.READY || node.status().backBy().isPresent()) {
            return Optional.of("is not ready");
        }
        if (node.role() == Node.Role.MANAGER && !cluster.isReachable(node)) {
            return Optional.of("is an unreachable manager");
        }
        if (node.isOutOfSync() || !node.description().syncError().isEmpty()) {
            return Optional.of("is out of sync");
        }
        return node.description().engine().isEmpty() ? Optional.of("cannot reach its Docker Engine") : Optional.empty();
    }

    /** Names the services that lack replicas. Jobs are left out, because their tasks are expected to exit. */
    static List<String> serviceProblems(ClusterClient client, Instant now)
            throws ClusterException, InterruptedException {
        var response = client.tasks(Optional.empty(), List.of());
        return response.services().stream()
                .filter(service -> SlotHealth.isLongRunning(service.spec())
                        && !service.service().removing())
                .filter(service -> !service.verdict(response.nodes(), now).isUpOrIdle())
                .map(service -> "service " + service.name() + " lacks replicas")
                .toList();
    }
}
