package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A deploy of a project starts a task only when the current version and run of each dependency meets its condition. */
public final class ProjectOrderKept implements Invariant {
    private final Map<String, Instant> deploys = new HashMap<>();
    private final Map<String, List<String>> skippedByStack = new HashMap<>();
    private ClusterState before = ClusterState.EMPTY;

    /** A skipped service does not run again, so its earlier run still counts. */
    public void deployed(String stack, Instant at, List<String> skipped) {
        skippedByStack.put(stack, skipped);
        deploys.put(stack, at);
    }

    /** Docker's CLI updates the services one by one, and starts none again. */
    public void deployedWithDocker(String stack) {
        deploys.remove(stack);
    }

    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task) && isFirstStart(world.state, task)) {
                world.state.services().get(task.service()).ifPresent(service -> check(world, service));
            }
        }
        before = world.state;
    }

    /** A task that replaces one of the same spec may be a restart or a move, which do not wait. */
    private boolean isFirstStart(ClusterState state, Task task) {
        return (task.desired() == Desired.RUNNING || task.desired() == Desired.COMPLETE)
                && before.tasks()
                        .get(task.key())
                        .filter(was -> was.desired() != Desired.READY)
                        .isEmpty()
                && task.attempts().total() == 0
                && before.tasks()
                        .of(task.service())
                        .values()
                        .filter(other -> other.slot().equals(task.slot())
                                && other.creationOrder().compareTo(task.creationOrder()) < 0)
                        .noneMatch(other -> state.spec(task.spec()).keepsTasksOf(before.spec(other.spec())));
    }

    private void check(World world, Service service) {
        var spec = world.state.spec(service);
        var release = Release.of(world.state, service)
                .filter(open -> open.controlsRolloutOf(service)
                        && !open.revision().awaitsPreDeploy()
                        && open.revision().restores().isEmpty()
                        && deploys.containsKey(open.stack().name()));
        if (!ProjectLifecycle.applies(spec)
                || release.isEmpty()
                || !(service.progress() instanceof Progress.Rolling rolling)
                || rolling.direction() != Progress.Direction.FORWARD) {
            return;
        }
        var stack = release.get().stack().name();
        spec.dependencies()
                .ifPresent(all -> all.on()
                        .forEach((name, condition) -> world.service(stack + "_" + name)
                                .filter(other -> release.get().key(other.id()).isPresent()
                                        && !other.stopped()
                                        && !release.get().revision().origin().skips(other.name())
                                        && ProjectLifecycle.applies(world.state.spec(other))
                                        && world.state.spec(other).mode() instanceof Mode.Replicated(int replicas)
                                        && replicas > 0)
                                .ifPresent(other -> {
                                    boolean skipped = skippedByStack
                                            .getOrDefault(stack, List.of())
                                            .contains(other.name());
                                    var since = skipped ? Instant.EPOCH : deploys.getOrDefault(stack, Instant.EPOCH);
                                    world.coverage.count("project dependency " + condition);
                                    Violation.unless(
                                            met(world.state, other, condition, since)
                                                    || met(before, other, condition, since),
                                            "%s starts before %s is %s",
                                            service.name(),
                                            other.name(),
                                            condition);
                                })));
    }

    private static boolean met(ClusterState state, Service service, Condition condition, Instant deploy) {
        return state.tasks()
                .of(service.id())
                .values()
                .filter(task -> state.specs()
                        .get(service.spec())
                        .filter(spec -> spec.keepsTasksOf(state.spec(task.spec())))
                        .isPresent())
                .filter(task -> task.alive() || !task.status().at().isBefore(deploy))
                .anyMatch(task -> task.phase() == Phase.COMPLETE
                        || switch (condition) {
                            case STARTED -> task.phase().compareTo(Phase.STARTING) >= 0;
                            case HEALTHY -> task.serving() instanceof Serving.InRotation;
                            case COMPLETED -> false;
                        });
    }
}
