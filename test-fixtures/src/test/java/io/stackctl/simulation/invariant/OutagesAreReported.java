package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.problem.HealthyServices;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.rollout.Migrations;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A service that stays below its replicas is listed as a problem, and a service that has them is not. */
public final class OutagesAreReported implements Invariant {
    private static final Duration PAST_EVERY_GRACE = Duration.ofMinutes(6);
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(10);

    private final HealthyServices cache = new HealthyServices();
    private final boolean thorough;
    private Instant nextSample = Instant.EPOCH;

    public OutagesAreReported(boolean thorough) {
        this.thorough = thorough;
    }

    @Override
    public void afterCommit(World world) {
        if (!world.now.isBefore(nextSample)) {
            nextSample = world.now.plus(SAMPLE_INTERVAL);
            checkFrozenCluster(world);
        }
        if (thorough) {
            List<Problem> fresh = Problems.of(world.state, world.now).active();
            List<Problem> cached =
                    Problems.of(world.state, world.now, world.now, cache).active();
            Violation.unless(cached.equals(fresh), "the cache gives %s instead of %s", cached, fresh);
        }
    }

    @Override
    public void atTheEnd(World world) {
        checkFrozenCluster(world);
    }

    /** Checks what is reported if nothing changes from now on, which needs no simulated waiting. */
    private static void checkFrozenCluster(World world) {
        List<Problem> problems =
                Problems.of(world.state, world.now.plus(PAST_EVERY_GRACE)).active();
        for (Service service : world.state.services()) {
            ServiceSpec spec = world.state.spec(service);
            if (!(spec.mode() instanceof Mode.Replicated(int replicas)) || runsOnce(spec)) {
                continue;
            }
            boolean reported = problems.stream().anyMatch(problem -> isOutageOf(service, problem));
            List<Task> tasks = world.state.tasks().of(service.id()).values().toList();
            long serving = tasks.stream()
                    .filter(task -> serves(world, task))
                    .map(Task::slot)
                    .distinct()
                    .count();
            if (service.stopped() || service.removing() || serving >= replicas) {
                Violation.unless(!reported, "%s has its replicas, but there are %s", service.name(), problems);
            } else if (hasFailedAsMigration(world, service, tasks)) {
                Violation.unless(
                        problems.stream().anyMatch(problem -> isAboutServiceOrStack(service, problem)),
                        "the failure of %s is unreported",
                        service.name());
            } else if (!mayHaveFinished(spec, tasks)) {

                Violation.unless(
                        reported, "%s stays at %s of %s replicas unreported", service.name(), serving, replicas);
            }
        }
    }

    private static boolean runsOnce(ServiceSpec spec) {
        return ProjectLifecycle.isOneShot(spec) || RunOnce.source(spec).isPresent();
    }

    private static boolean serves(World world, Task task) {
        return task.serving() instanceof Serving.InRotation
                && task.alive()
                && !task.status().unhealthy()
                && !task.status().processExited()
                && !world.down(task.node().orElseThrow());
    }

    private static boolean mayHaveFinished(ServiceSpec spec, List<Task> tasks) {
        return spec.restart().condition() != Restart.Condition.ANY
                && tasks.stream().anyMatch(IgnoredFailures::isFinished);
    }

    /** A migration is never down, so its failure is reported as another kind of problem. */
    private static boolean hasFailedAsMigration(World world, Service service, List<Task> tasks) {
        return Migrations.isMigration(world.state, service)
                && SlotTasks.all(tasks).stream()
                        .flatMap(slotTasks -> slotTasks.finalAttempt().stream())
                        .anyMatch(task -> task.phase().failure() && !IgnoredFailures.isMarked(task));
    }

    private static boolean isAboutServiceOrStack(Service service, Problem problem) {
        return problem.id().equals(service.id().value())
                || service.stack()
                        .filter(stack -> problem.id().equals(stack.value()))
                        .isPresent();
    }

    private static boolean isOutageOf(Service service, Problem problem) {
        return problem.id().equals(service.id().value())
                && (problem.kind() == ProblemKind.SERVICE_DOWN || problem.kind() == ProblemKind.SERVICE_DEGRADED);
    }
}
