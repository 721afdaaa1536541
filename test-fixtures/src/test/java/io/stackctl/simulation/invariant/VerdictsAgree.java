package io.stackctl.simulation.invariant;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceHealth;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.EditScenario;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A deploy, {@code status --wait}, the dashboard and the problem list do not contradict each other about one state. */
public final class VerdictsAgree implements Invariant {
    /** Encoding the status after every step would dominate the simulation. */
    private static final Duration INTERVAL = Duration.ofSeconds(7);

    private Instant due = Instant.MIN;

    @Override
    public void afterCommit(World world) {
        if (!world.now.isBefore(due)) {
            due = world.now.plus(INTERVAL);
            atTheEnd(world);
        }
    }

    @Override
    public void atTheEnd(World world) {
        StackStatus stored = StatusReader.read(StatusWriter.stack(world.state, EditScenario.STACK));
        StackStatus status = stored.after(Duration.between(stored.at(), world.now));
        Verdict ofWait = verdict(status, true);
        Verdict ofUnchangedDeploy = verdict(status, false);
        Violation.unless(
                ofWait.getClass().equals(ofUnchangedDeploy.getClass()),
                "status --wait says %s, but a deploy says %s",
                ofWait,
                ofUnchangedDeploy);

        List<ServiceState> services = status.services().stream()
                .filter(service -> service.spec().schedule().isEmpty() && !isJobOfUndoneRelease(world, service))
                .toList();
        List<ServiceHealth> health = services.stream()
                .map(service -> ServiceHealth.of(service, status.nodes(), world.now))
                .toList();
        boolean crashLoop = Problems.of(world.state, world.now).active().stream()
                .anyMatch(problem -> problem.kind() == ProblemKind.CRASH_LOOP);
        boolean allNodesUp = world.agents.keySet().stream().noneMatch(world::down);
        if (ofWait instanceof Verdict.Converged || ofWait instanceof Verdict.Canary) {
            Violation.unless(
                    health.stream().noneMatch(VerdictsAgree::isFailing),
                    "the verdict is %s, but the dashboard shows %s",
                    ofWait,
                    health);
            Violation.unless(!crashLoop || !allNodesUp, "the verdict is %s, but a crash loop is listed", ofWait);
        }
        if (ofWait instanceof Verdict.Degraded) {
            world.coverage.count("degraded checked");
            Violation.unless(
                    health.stream().anyMatch(shown -> shown.level().compareTo(ServiceHealth.Level.WARNING) <= 0),
                    "the verdict is %s, but the dashboard shows %s",
                    ofWait,
                    health);
        }
        if (ofWait instanceof Verdict.InProgress && status.phase() == StackPhase.SETTLED) {
            Violation.unless(
                    !crashLoop || !allNodesUp, "the wait continues although a crash loop is listed: %s", health);
        }
    }

    /** The job of a failed pre-deploy command is kept, but the verdict is about the revision that was restored after it. */
    private static boolean isJobOfUndoneRelease(World world, ServiceState service) {
        return service.service().preDeploy()
                && StackPhase.find(world.state, EditScenario.STACK, false).stream()
                        .flatMap(stack -> stack.revisions().stream())
                        .anyMatch(revision -> revision.restores().isPresent()
                                && revision.at().isAfter(service.service().createdAt()));
    }

    private static boolean isFailing(ServiceHealth health) {
        return health.level() == ServiceHealth.Level.FAILED || health.state() == ServiceHealth.State.RESTARTING;
    }

    private static Verdict verdict(StackStatus status, boolean planUnknown) {
        return Verdict.of(
                status,
                new Expectation(
                        status.revision(),
                        status.stackRevision(),
                        planUnknown,
                        List.of(),
                        List.of(),
                        true,
                        planUnknown));
    }
}
