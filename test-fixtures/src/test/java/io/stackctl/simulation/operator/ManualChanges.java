package io.stackctl.simulation.operator;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.release.Scaling;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The manual changes to one stack's services that were accepted and that no later command has overridden. */
final class ManualChanges {
    private static final String ROLLED_BACK = "update rolled back due to";

    final SortedMap<String, Integer> replicas = new TreeMap<>();
    final SortedMap<String, String> images = new TreeMap<>();
    final SortedSet<String> stopped = new TreeSet<>();
    final SortedSet<String> removed = new TreeSet<>();

    /** Services that were ever changed manually: a rollback need not bring them to a file's version. */
    final SortedSet<String> everChanged = new TreeSet<>();

    private ClusterState previous = ClusterState.EMPTY;

    /** Forgets the manual changes to a service that a later command has overridden. */
    void override(String service) {
        replicas.remove(service);
        images.remove(service);
        stopped.remove(service);
        removed.remove(service);
    }

    void overrideAll() {
        replicas.clear();
        images.clear();
        stopped.clear();
        removed.clear();
    }

    void check(World world) {
        // A service that a release pruned takes its manual changes with it.
        stopped.removeIf(name -> world.service(name).isEmpty());
        replicas.keySet().removeIf(name -> world.service(name).isEmpty());
        images.keySet().removeIf(name -> world.service(name).isEmpty());
        for (var name : removed) {
            Violation.unless(
                    world.service(name).filter(service -> !service.preDeploy()).isEmpty(),
                    "removed service %s came back",
                    name);
        }
        for (var name : stopped) {
            Violation.unless(world.service(name).map(Service::stopped).orElse(true), "stop of %s was undone", name);
        }
        for (var name : List.copyOf(images.keySet())) {
            world.service(name).ifPresent(service -> checkImage(world, service));
        }
        replicas.entrySet().removeIf(scale -> isFailedScaleUp(world, scale.getKey(), scale.getValue()));
        previous = world.state;
        replicas.forEach((name, count) -> world.service(name)
                .ifPresent(service -> Violation.unless(
                        world.state.spec(service).mode().equals(new Mode.Replicated(count)),
                        "scale of %s to %s was undone",
                        name,
                        count)));
    }

    /** An update whose own tasks fail is rolled back if its spec says so, and the command reports that. */
    private void checkImage(World world, Service service) {
        var spec = world.state.spec(service);
        if (spec.container().image().equals(images.get(service.name()))) {
            return;
        }

        Violation.unless(rollbackReason(service).startsWith(ROLLED_BACK), "update of %s was undone", service.name());
        images.remove(service.name());
    }

    /** Whether the added replicas have just failed, and the service's own failure action has undone nothing but the count. */
    private boolean isFailedScaleUp(World world, String name, int count) {
        Service service = world.service(name).orElseThrow();
        var spec = world.state.spec(service);
        return rollbackReason(service).startsWith(ROLLED_BACK)
                && spec.update().onFailure() == Rollout.OnFailure.ROLLBACK
                && spec.mode() instanceof Mode.Replicated(int restored)
                && restored < count
                && previous.services()
                        .get(service.id())
                        .filter(before -> Scaling.only(previous.spec(before), spec))
                        .isPresent();
    }

    private static String rollbackReason(Service service) {
        return switch (service.progress()) {
            case Progress.Rolling rolling -> rolling.why().orElse("");
            case Progress.RolledBack back -> back.why();
            case Progress.Paused paused -> paused.direction() == Progress.Direction.BACK ? ROLLED_BACK : "";
            case Progress.Settled _ -> "";
        };
    }
}
