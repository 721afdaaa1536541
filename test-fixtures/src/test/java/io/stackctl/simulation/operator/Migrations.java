package io.stackctl.simulation.operator;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.plan.StackPlan;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** A service gets the image of a deploy only after its pre-deploy command succeeded, and that command finds its dependencies. */
final class Migrations {
    private final World world;
    private final SortedMap<String, ServiceFile> pending = new TreeMap<>();
    private final SortedMap<String, String> dependencies = new TreeMap<>();

    private Instant since = Instant.EPOCH;

    Migrations(World world) {
        this.world = world;
    }

    void expect(StackFile file, StackPlan plan) {
        clear();
        since = world.now;
        file.byFullName().forEach((name, wanted) -> {
            boolean hasImage = world.service(name)
                    .filter(service -> image(service).equals(wanted.image))
                    .isPresent();
            if (!wanted.preDeploy.isEmpty() && !hasImage) {
                pending.put(name, wanted);
                var dependency = file.stack() + "_" + wanted.dependsOn;
                boolean warned = plan.warnings().stream().anyMatch(warning -> warning.contains("x-pre-deploy"));
                if (file.services().containsKey(wanted.dependsOn)
                        && world.service(dependency).isEmpty()
                        && !warned) {
                    dependencies.put(name, dependency);
                }
            }
        });
    }

    void clear() {
        pending.clear();
        dependencies.clear();
    }

    void check() {
        if (pending.isEmpty()) {
            return;
        }
        for (var task : world.tasks()) {
            var spec = world.state.spec(task.spec());
            if (task.desired() == Desired.COMPLETE
                    && !task.createdAt().isBefore(since)
                    && !spec.container().command().arguments().isEmpty()) {
                for (var name : List.copyOf(pending.keySet())) {
                    if (Objects.requireNonNull(pending.get(name))
                            .image
                            .equals(spec.container().image())) {
                        started(name, task);
                    }
                }
            }
        }
        // A service that rolls a manual update back returns to an image that it has run before.
        pending.keySet()
                .removeIf(name -> world.service(name)
                        .filter(service -> !service.preDeploy()
                                && service.previous().isEmpty()
                                && service.updatedAt().isAfter(since)
                                && service.createdAt().isBefore(since))
                        .isPresent());
        pending.forEach((name, wanted) -> Violation.unless(
                world.service(name)
                        .filter(service ->
                                !service.preDeploy() && image(service).equals(wanted.image))
                        .isEmpty(),
                "%s was released without its pre-deploy command",
                name));
    }

    private void started(String name, Task task) {
        var dependency = dependencies.remove(name);
        Violation.unless(
                dependency == null || world.service(dependency).isPresent(),
                "the pre-deploy command of %s starts before %s",
                name,
                String.valueOf(dependency));
        if (task.phase() == Phase.COMPLETE) {
            pending.remove(name);
        }
    }

    private String image(Service service) {
        return world.state.spec(service).container().image();
    }
}
