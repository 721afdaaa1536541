package io.stackctl.report;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.Migrations;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How many replicas of a service get traffic, and which versions they run.
 *
 * @param service the full name
 * @param versions the oldest first
 * @param outdated whether a task serves that an unfinished update has not replaced
 */
public record ServingReplicas(String service, String shortName, long desired, List<Share> versions, boolean outdated) {
    /** The serving tasks that run one version. */
    public record Share(TaskVersion version, int count) {}

    public ServingReplicas {
        versions = List.copyOf(versions);
    }

    /** Empty for a service that is not meant to serve now, such as a job, a migration or a stopped service. */
    static Optional<ServingReplicas> of(ServiceState service, ReleaseFacts facts, Set<NodeId> downNodes) {
        StackStatus status = facts.status();
        if (service.service().removing()
                || service.service().preDeploy()
                || !SlotHealth.isLongRunning(service.spec())
                || Migrations.isMigration(
                        service.stackName().orElse(""),
                        service.spec(),
                        status.services().stream().map(ServiceState::spec))
                || service.verdict(status.nodes(), status.at()) instanceof ServiceVerdict.Idle) {
            return Optional.empty();
        }
        var counts = new LinkedHashMap<TaskVersion, Integer>();
        service.tasks().stream()
                .filter(task -> serves(task, downNodes))
                .sorted(Comparator.comparing(Task::version))
                .forEach(task -> counts.merge(TaskVersion.ofServing(task, service, facts), 1, Integer::sum));
        var shares = new ArrayList<Share>();
        counts.forEach((version, count) -> shares.add(new Share(version, count)));
        return Optional.of(new ServingReplicas(
                service.name(),
                service.shortName(),
                Replicas.of(service, status.nodes()).desired(),
                shares,
                service.tasks().stream()
                        .anyMatch(task -> serves(task, downNodes) && isOutdated(task, service, facts))));
    }

    private static boolean isOutdated(Task task, ServiceState service, ReleaseFacts facts) {
        return facts.spec(TaskVersion.servingSpec(task, service), service)
                .filter(service.spec()::keepsTasksOf)
                .isEmpty();
    }

    private static boolean serves(Task task, Set<NodeId> downNodes) {
        return task.alive()
                && task.isHealthyInRotation()
                && !task.status().processExited()
                && task.node().filter(downNodes::contains).isEmpty();
    }

    public int count() {
        return versions.stream().mapToInt(Share::count).sum();
    }

    public boolean isDown() {
        return versions.isEmpty();
    }

    public boolean isComplete() {
        return !isDown() && count() >= desired;
    }

    /** Whether all replicas serve the service's current version. */
    public boolean isUpToDate() {
        return isComplete() && !outdated;
    }

    /** Such as {@code web 3 of 3, on shop/web:2 (revision 2)} or {@code web is DOWN: 0 of 1 replicas serve}. */
    public String text() {
        if (isDown()) {
            return shortName + " is DOWN: 0 of " + desired + " replicas serve";
        }
        String ratio = shortName + " " + count() + " of " + desired;
        if (versions.size() == 1) {
            return ratio + ", on " + versions.getFirst().version().text();
        }
        return versions.stream()
                .map(share -> share.count() + " on " + share.version().text())
                .collect(Collectors.joining(", ", ratio + ": ", ""));
    }
}
