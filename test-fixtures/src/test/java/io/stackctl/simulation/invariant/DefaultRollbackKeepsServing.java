package io.stackctl.simulation.invariant;

import static java.util.Objects.requireNonNull;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.FaultRates;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A service that serves well when the default rollback begins still serves when that has ended. A command or a fault in
 * between ends the promise.
 */
public final class DefaultRollbackKeepsServing implements Invariant {
    private record Promise(long revision, List<ServiceId> services) {}

    private final SortedMap<StackId, Promise> promises = new TreeMap<>();
    private ClusterState before = ClusterState.EMPTY;

    public void interrupt() {
        promises.clear();
    }

    @Override
    public void committed(World world, List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.PutStack(var stack) && beginsRollback(stack)) {
                StackRevision rollback = stack.revisions().getLast();
                promises.put(stack.id(), new Promise(rollback.number(), servingByDefault(stack, world.state)));
            }
        }
        before = world.state;
    }

    private boolean beginsRollback(Stack stack) {
        List<StackRevision> history = stack.revisions();
        return history.size() > 1
                && history.getLast().origin().rollback().isPresent()
                && history.get(history.size() - 2).onFailure().isEmpty()
                && before.stacks()
                        .get(stack.id())
                        .flatMap(Stack::current)
                        .filter(old -> old.number() < history.getLast().number())
                        .isPresent();
    }

    /**
     * A service that the failed release has added or started is meant to go. So is one whose removal by hand has cancelled the
     * release.
     */
    private List<ServiceId> servingByDefault(Stack stack, ClusterState after) {
        return stack.revisions().getLast().services().values().stream()
                .flatMap(key -> before.services().get(key.service()).stream())
                .filter(service -> before.spec(service).update().onFailureUnset() && serves(before, service.id()))
                .map(Service::id)
                .filter(id -> after.services().get(id).filter(Service::removing).isEmpty())
                .toList();
    }

    @Override
    public void afterStep(World world) {
        if (promises.isEmpty()) {
            return;
        }
        if (!world.weather.equals(FaultRates.FINE)
                || world.agents.values().stream().anyMatch(agent -> !agent.up())) {
            interrupt();
        }
        for (StackId id : List.copyOf(promises.keySet())) {
            StackRevision current =
                    world.state.stacks().get(id).flatMap(Stack::current).orElse(null);
            if (current != null && current.result() == StackRevision.Result.ROLLING) {
                continue;
            }
            Promise promise = requireNonNull(promises.remove(id));
            if (current != null
                    && current.number() == promise.revision()
                    && current.result() != StackRevision.Result.FAILED) {
                promise.services().forEach(service -> check(world, service, current));
            }
        }
    }

    private static void check(World world, ServiceId id, StackRevision rollback) {
        Service service = world.state.services().get(id).orElseThrow();
        world.coverage.count("served through the default rollback");
        Violation.unless(
                service.stopped() || serves(world.state, id),
                "the default rollback has taken %s down: %s",
                service.name(),
                rollback.message());
    }

    private static boolean serves(ClusterState state, ServiceId service) {
        return state.tasks().of(service).values().anyMatch(task -> {
            ServiceSpec spec = state.spec(task.spec());
            String behavior = Images.behavior(spec);
            return task.alive()
                    && task.serving() instanceof Serving.InRotation
                    && !spec.mode().job()
                    && !spec.container().labels().containsKey(Agent.EXITS)
                    && (Images.keepsRunning(behavior) || behavior.startsWith(Images.STRICT));
        });
    }
}
