package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * Finishes removals without the reconciler's stages, so that {@code rm} works even if a bug in a stage persists. It reads
 * no spec, and skips connection draining.
 */
public final class Teardown {
    /**
     * A task whose agent has not reported it as stopped within this time is deleted from the state. The agent still
     * removes its container.
     */
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

    private final Predicate<Service> waitsForAgents;
    private final List<Change> changes = new ArrayList<>();
    private ClusterState state;

    private Teardown(ClusterState state, Predicate<Service> waitsForAgents) {
        this.state = state;
        this.waitsForAgents = waitsForAgents;
    }

    /**
     * Returns the next step for the given workloads: stops the tasks of whatever is being removed, and deletes what has
     * stopped.
     */
    public static List<Change> of(ClusterState state, SortedSet<Workload> workloads, Instant now) {
        if (workloads.isEmpty()) {
            return List.of();
        }
        return new Teardown(state, service -> now.isBefore(service.updatedAt().plus(STOP_TIMEOUT)))
                .run(workload -> workloads.contains(workload));
    }

    /**
     * Deletes everything that is being removed without waiting for agents. Used in safe mode, where the leader sends
     * nothing to agents.
     */
    public static List<Change> immediately(ClusterState state) {
        var teardown = new Teardown(state, _ -> false);
        teardown.removeNetworks(network -> network.removing() && network.stack().isEmpty());
        return teardown.run(_ -> true);
    }

    private List<Change> run(Predicate<Workload> selected) {
        for (var service : state.services()) {
            boolean stackRemoved = service.stack()
                    .flatMap(state.stacks()::get)
                    .filter(Stack::removing)
                    .isPresent();
            if ((service.removing() || stackRemoved) && selected.test(Workload.of(service))) {
                remove(service, stackRemoved || service.stack().isEmpty());
            }
        }
        for (var stack : state.stacks()) {
            if (stack.removing() && selected.test(new Workload.OfStack(stack.id()))) {
                remove(stack);
            }
        }
        return List.copyOf(changes);
    }

    /**
     * {@code withSpecs}: whether to delete the service's specs too; false if a revision of its stack may still refer to
     * them.
     */
    private void remove(Service service, boolean withSpecs) {
        for (var task : state.tasks().of(service.id())) {
            if (!waitsForAgents.test(service) || !mayRun(task)) {
                put(new Change.RemoveTask(task.key()));
            } else if (task.desired() != Desired.REMOVE || !task.serving().equals(Serving.OUT)) {
                put(new Change.PutTask(task.serving(Serving.OUT).withDesiredState(Desired.REMOVE)));
            }
        }
        if (state.tasks().of(service.id()).isEmpty()) {
            if (withSpecs) {
                removeSpecs(service.id());
            }
            put(new Change.RemoveService(service.id()));
        }
    }

    private boolean mayRun(Task task) {
        return task.alive()
                && task.node()
                        .flatMap(state.nodes()::get)
                        .filter(node -> node.status().state() != Node.State.DOWN)
                        .isPresent();
    }

    private void removeSpecs(ServiceId service) {
        state.specs()
                .keys()
                .filter(key -> key.service().equals(service))
                .forEach(key -> put(new Change.RemoveSpec(key)));
        if (state.formerVirtualIps().contains(service)) {
            put(new Change.RemoveFormerVirtualIps(service));
        }
        if (state.logins().contains(service)) {
            put(new Change.RemoveLogins(service));
        }
    }

    private void remove(Stack stack) {
        var owner = Optional.of(stack.id());
        if (state.services().values().anyMatch(service -> service.stack().equals(owner))) {
            return;
        }
        removeNetworks(network -> network.stack().equals(owner));
        if (state.networks().values().anyMatch(network -> network.stack().equals(owner))) {
            return;
        }
        stack.revisions().stream()
                .flatMap(revision -> revision.services().values().stream())
                .map(SpecKey::service)
                .distinct()
                .filter(service -> !state.services().contains(service))
                .forEach(this::removeSpecs);
        state.secrets()
                .values()
                .filter(secret -> secret.stack().equals(owner))
                .forEach(secret -> put(new Change.RemoveSecret(secret.id())));
        state.configs()
                .values()
                .filter(config -> config.stack().equals(owner))
                .forEach(config -> put(new Change.RemoveConfig(config.id())));
        put(new Change.RemoveStack(stack.id()));
    }

    private void removeNetworks(Predicate<Network> selected) {
        for (var network : state.networks()) {
            if (selected.test(network) && !inUse(network.id())) {
                state.services()
                        .values()
                        .filter(service -> service.addresses().containsKey(network.id()))
                        .forEach(service -> put(new Change.PutService(service.withoutAddress(network.id()))));
                put(new Change.RemoveNetwork(network.id()));
            }
        }
    }

    private boolean inUse(NetworkId network) {
        return state.tasks()
                .values()
                .filter(Task::alive)
                .flatMap(task -> task.addresses().stream())
                .anyMatch(address -> address.network().equals(network));
    }

    /**
     * Adds the change unless the transaction has reached its size limit. All later changes are then dropped too, so the
     * order of removal is preserved across transactions.
     */
    private void put(Change change) {
        if (changes.size() < Limits.CHANGES_PER_TICK) {
            changes.add(change);
            state = state.with(change);
        }
    }
}
