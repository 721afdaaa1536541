package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.EditScenario;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has happened to the service of an {@link EditScenario}, for the invariants that come after it in the list. They
 * read only stored records, so that they cannot share a mistake with the reconciler.
 */
public final class ServiceHistory implements Invariant {
    private ClusterState before = ClusterState.EMPTY;
    private ClusterState state = ClusterState.EMPTY;
    private Optional<Service> service = Optional.empty();
    private List<Task> tasks = List.of();

    /** When each policy was last in force. */
    private final Map<Rollout, Instant> policies = new HashMap<>();

    @Override
    public void committed(World world, List<Change> changes) {
        recordPolicies(world.now);
        before = state;
        state = world.state;
        service = world.service(EditScenario.SERVICE)
                .filter(live -> !state.spec(live).mode().job()
                        && state.spec(live).schedule().isEmpty());
        tasks = service.stream()
                .flatMap(live -> state.tasks().of(live.id()).values())
                .sorted(Comparator.comparing(Task::creationOrder))
                .toList();
        recordPolicies(world.now);
    }

    private void recordPolicies(Instant now) {
        if (exists()) {
            policies.put(spec().update(), now);
            if (isRollingBack()) {
                policies.put(spec().rollback(), now);
            }
        }
    }

    private boolean isRollingBack() {
        return service().progress() instanceof Progress.Rolling rolling
                && rolling.direction() == Progress.Direction.BACK;
    }

    /** Whether the service exists, and is meant to keep running. */
    boolean exists() {
        return service.isPresent();
    }

    Service service() {
        return service.orElseThrow();
    }

    ServiceSpec spec() {
        return state.spec(service());
    }

    boolean isSettled() {
        return exists() && service().progress() instanceof Progress.Settled;
    }

    /** Oldest first. */
    List<Task> tasks() {
        return tasks;
    }

    Stream<Task> tasks(Slot slot) {
        return tasks.stream().filter(task -> task.slot().equals(slot));
    }

    /** Whether the last transaction made the condition true for the task. */
    boolean became(Task task, Predicate<Task> condition) {
        return condition.test(task)
                && before.tasks().get(task.key()).filter(condition).isEmpty();
    }

    /** The serving tasks that the last transaction began to stop, unless their node was lost or their volume is being moved. */
    List<Task> stopped() {
        return tasks.stream()
                .filter(task -> task.alive() && !serves(task))
                .filter(task -> !isLost(task) && !isMovingData())
                .filter(task -> before.tasks()
                        .get(task.key())
                        .filter(ServiceHistory::serves)
                        .isPresent())
                .toList();
    }

    boolean isLost(Task task) {
        return task.node().filter(node -> World.down(state, node)).isPresent();
    }

    boolean isMovingData() {
        return state.volumes().values().anyMatch(LocalVolume::hasTransferOrRestore);
    }

    Optional<Task> successor(Task old) {
        return tasks(old.slot())
                .filter(task -> isWanted(task) && task.creationOrder().compareTo(old.creationOrder()) > 0)
                .findFirst();
    }

    /** Whether every policy since that time meets the condition. A replacement may finish under the policy that began it. */
    boolean alwaysSince(Instant time, Predicate<Rollout> condition) {
        return policies.entrySet().stream()
                .allMatch(entry -> entry.getValue().isBefore(time) || condition.test(entry.getKey()));
    }

    static boolean serves(Task task) {
        return task.alive() && task.serving() instanceof Serving.InRotation;
    }

    static boolean isWanted(Task task) {
        return task.alive() && task.occupiesSlot();
    }

    static boolean toleratesNoFailure(Rollout policy) {
        return policy.maxFailureRatio() == 0 && policy.onFailure() != Rollout.OnFailure.CONTINUE;
    }

    @Override
    public String toString() {
        return "at %s ms, %s"
                        .formatted(
                                state.at().toEpochMilli(),
                                service.map(live -> "v" + live.version().value() + " " + live.progress())
                                        .orElse("absent"))
                + tasks.stream().map(ServiceHistory::describe).collect(Collectors.joining());
    }

    private static String describe(Task task) {
        return "%n      slot %s v%s on %s, created at %s: %s at %s, desired %s, %s %s"
                .formatted(
                        task.slot().suffix(),
                        task.version().value(),
                        task.node().map(NodeId::value).orElse("no node"),
                        task.createdAt().toEpochMilli(),
                        task.phase(),
                        task.status().at().toEpochMilli(),
                        task.desired(),
                        task.serving().getClass().getSimpleName(),
                        task.waiting().orElse(""));
    }
}
