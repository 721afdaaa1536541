package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.ReleaseReport;
import io.stackctl.report.ServiceHealth;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.view.StackPhase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/** How a stack is doing at one moment. It is built from listings, because a watch needs a leader. */
record StackReport(LatestDeploy deploy, ReleaseFacts facts, List<Problem> problems) {
    /** The most urgent state comes first. Scripts read the names. */
    enum State {
        QUARANTINED(ExitCode.FAILED),
        FAILED(ExitCode.FAILED),
        /** No rollout is in progress or has failed, but a service does not work. */
        DEGRADED(ExitCode.FAILED),
        ROLLED_BACK(ExitCode.ROLLED_BACK),
        PAUSED(ExitCode.TIMEOUT),
        CONVERGING(ExitCode.TIMEOUT),
        CANARY(ExitCode.SUCCESS),
        STOPPED(ExitCode.SUCCESS),
        CONVERGED(ExitCode.SUCCESS);

        private final ExitCode code;

        State(ExitCode code) {
            this.code = code;
        }

        ExitCode code() {
            return code;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static StackReport of(Stack stack, Responses.Tasks listed, List<Problem> problems, Instant now) {
        List<ServiceState> services = listed.services().stream()
                .filter(service -> service.service().stack().equals(Optional.of(stack.id())))
                .sorted(NaturalOrder.by(ServiceState::shortName))
                .toList();
        var objects = new ArrayList<Change>(List.of(new Change.PutStack(stack)));
        for (ServiceState service : services) {
            objects.add(new Change.PutService(service.service()));
            objects.add(new Change.PutSpec(service.service().spec(), service.spec()));
        }
        var status = new StackStatus(
                Revision.ZERO,
                stack.name(),
                StackPhase.of(ClusterState.EMPTY.with(objects), stack),
                stack.current().map(StackRevision::number).orElse(0L),
                services,
                listed.nodes(),
                now,
                StackPhase.rollbackReason(stack),
                stack.current().flatMap(revision -> revision.origin().rollback()));
        var deploy = new LatestDeploy(stack, services);
        return new StackReport(
                deploy,
                new ReleaseFacts(
                        status,
                        deploy.expectation(Revision.ZERO),
                        ReleaseFacts.Scope.STACK,
                        Optional.of(stack),
                        new TreeMap<>(listed.specs()),
                        List.of()),
                problems.stream().filter(problem -> affects(problem, status)).toList());
    }

    private static boolean affects(Problem problem, StackStatus status) {
        return switch (problem.kind().category()) {
            case WORKLOAD, VOLUME, BACKUP -> problem.stack().equals(status.name());
            case CLUSTER -> true;
            case NODE ->
                status.services().stream()
                        .flatMap(service -> service.tasks().stream())
                        .flatMap(task -> task.node().stream())
                        .anyMatch(node -> (problem.id() + "/").startsWith(node.value() + "/"));
        };
    }

    StackStatus status() {
        return facts.status();
    }

    ReleaseReport release() {
        return ReleaseReport.of(facts);
    }

    State state() {
        if (!ServiceState.quarantines(status().services()).isEmpty()) {
            return State.QUARANTINED;
        }
        if (status().phase() == StackPhase.ROLLING) {
            return State.CONVERGING;
        }
        State rollout = rolloutState();
        if (rollout == State.FAILED) {
            return rollout;
        }
        if (isDegraded()) {
            return State.DEGRADED;
        }
        return isStopped() ? State.STOPPED : rollout;
    }

    private State rolloutState() {
        boolean paused = status().phase() == StackPhase.PAUSED;
        return switch (release().outcome()) {
            case Verdict.Converged _ -> State.CONVERGED;
            case Verdict.Canary _ -> State.CANARY;
            case Verdict.InProgress _, Verdict.Removed _ -> paused ? State.PAUSED : State.CONVERGING;
            case Verdict.Degraded _ -> State.DEGRADED;
            case Verdict.Failed _ -> paused ? State.FAILED : State.DEGRADED;
            // Only its own rollback can be newer than the latest deploy.
            case Verdict.RolledBack _, Verdict.Superseded _ -> State.ROLLED_BACK;
        };
    }

    /** The services, without the jobs of pre-deploy commands. */
    List<ServiceState> services() {
        return status().services().stream()
                .filter(service -> !service.service().preDeploy())
                .toList();
    }

    ServiceVerdict verdict(ServiceState service) {
        return service.verdict(status().nodes(), status().at());
    }

    ServiceHealth health(ServiceState service) {
        return facts.health(service);
    }

    private boolean isStopped() {
        return !services().isEmpty()
                && services().stream().allMatch(service -> service.service().stopped());
    }

    private boolean isDegraded() {
        var outages = List.of(
                ProblemKind.CRASH_LOOP, ProblemKind.SERVICE_DOWN, ProblemKind.SERVICE_DEGRADED, ProblemKind.UNHEALTHY);
        return Verdict.brokenService(status(), facts.expected()).isPresent()
                || problems.stream().map(Problem::kind).anyMatch(outages::contains);
    }
}
