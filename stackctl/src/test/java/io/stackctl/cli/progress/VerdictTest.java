package io.stackctl.cli.progress;

import static io.stackctl.cli.Samples.NODE_A;
import static io.stackctl.cli.Samples.NODE_B;
import static io.stackctl.cli.Samples.START;
import static io.stackctl.cli.Samples.completed;
import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static io.stackctl.cli.Samples.task;
import static io.stackctl.cli.Samples.taskOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.Samples;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.report.Expectation;
import io.stackctl.report.Fault;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class VerdictTest {
    private static final Expectation EXPECTED = new Expectation(new Revision(100), 43, true, List.of());
    private static final ServiceState WHOLE =
            service("web").task(serving(1)).task(serving(2)).build();
    private static final ServiceState HALF = service("web")
            .task(serving(1))
            .task(task(2, io.stackctl.cluster.Phase.STARTING))
            .build();
    private static final Progress BACK = new Progress.Rolling(
            Progress.Direction.BACK,
            START,
            new CreationOrder(new Revision(110), 0),
            Optional.of(new RolloutCause.Unrecognized("too many failures", false)),
            2);

    private static final ServiceState FAILED_ONCE = oneShot(task(1, io.stackctl.cluster.Phase.FAILED)
            .desired(Desired.SHUTDOWN)
            .failed("task: non-zero exit (3)", 3, Duration.ofMillis(2300)));
    private static final Fault UNDONE = new Fault.RevisionUndone(
            "revision 43 failed: service new: exit 1",
            RevisionOrigin.AutomaticRollback.unexplained("revision 43 failed: service new: exit 1"));

    record Case(String name, StackStatus status, Verdict verdict) {
        @Override
        public String toString() {
            return name;
        }
    }

    static final List<Case> CASES = Stream.of(
                    of("every slot serves", StackPhase.SETTLED, new Verdict.Converged(), WHOLE),
                    of("a slot is not serving yet", StackPhase.SETTLED, new Verdict.InProgress(), HALF),
                    of(
                            "all slots serve, but the update is still monitored",
                            StackPhase.ROLLING,
                            new Verdict.InProgress(),
                            WHOLE),
                    of("zero replicas are desired", StackPhase.SETTLED, new Verdict.Converged(), replicas(0)),
                    of("a slot was never filled", StackPhase.SETTLED, new Verdict.InProgress(), replicas(1)),
                    of("a one-shot has completed", StackPhase.SETTLED, new Verdict.Converged(), oneShot(completed(1))),
                    of(
                            "a one-shot failed and is not retried",
                            StackPhase.SETTLED,
                            new Verdict.Failed(List.of(new Fault.TaskEnded(
                                    "demo_init", FAILED_ONCE.tasks().getFirst()))),
                            FAILED_ONCE),
                    of(
                            "a global service serves on every available node",
                            StackPhase.SETTLED,
                            new Verdict.Converged(),
                            service("agent")
                                    .mode(new Mode.Global())
                                    .task(serving(taskOn(NODE_A, io.stackctl.cluster.Phase.RUNNING)))
                                    .task(serving(taskOn(NODE_B, io.stackctl.cluster.Phase.RUNNING)))
                                    .task(taskOn(
                                                    Samples.node("node-c", Node.State.DOWN),
                                                    io.stackctl.cluster.Phase.RUNNING)
                                            .desired(Desired.SHUTDOWN))
                                    .build()),
                    of(
                            "a job has completed",
                            StackPhase.SETTLED,
                            new Verdict.Converged(),
                            service("job")
                                    .mode(new Mode.ReplicatedJob(1, 2))
                                    .task(completed(1))
                                    .task(completed(2))
                                    .build()),
                    of(
                            "a job runs",
                            StackPhase.SETTLED,
                            new Verdict.InProgress(),
                            service("job")
                                    .mode(new Mode.ReplicatedJob(1, 1))
                                    .task(serving(1).desired(Desired.COMPLETE))
                                    .build()),
                    of(
                            "a service was paused",
                            StackPhase.PAUSED,
                            new Verdict.Failed(List.of(stopped("update paused"))),
                            service("web")
                                    .progress(new Progress.Paused(
                                            Progress.Direction.FORWARD,
                                            new RolloutCause.Unrecognized("update paused", false),
                                            START,
                                            false))
                                    .build()),
                    of(
                            "the stack was rolled back",
                            StackPhase.ROLLED_BACK,
                            new Verdict.RolledBack(List.of(stopped("task 3 failed"))),
                            service("web")
                                    .progress(new Progress.RolledBack(
                                            new RolloutCause.Unrecognized("task 3 failed", false), START))
                                    .build()),
                    of("the stack is gone", StackPhase.ABSENT, new Verdict.Removed()),
                    of("the stack is being removed", StackPhase.REMOVING, new Verdict.Removed(), WHOLE),
                    of(
                            "a pruned service is still being removed",
                            StackPhase.SETTLED,
                            new Verdict.Converged(),
                            WHOLE,
                            service("old").removing().task(serving(1)).build()),
                    new Case(
                            "the state is older than the deploy",
                            status(99, StackPhase.SETTLED, WHOLE),
                            new Verdict.InProgress()),
                    new Case("a newer deploy took over", newer(StackPhase.ROLLING, WHOLE), new Verdict.Superseded(44)),
                    new Case("a newer deploy is done", newer(StackPhase.SETTLED, WHOLE), new Verdict.Superseded(44)),
                    new Case(
                            "the newer revision is the rollback",
                            newer(
                                    StackPhase.ROLLING,
                                    service("web").progress(BACK).build()),
                            new Verdict.InProgress()),
                    new Case(
                            "the rollback has restored one service and is recreating others",
                            newer(StackPhase.ROLLING, Optional.of("revision 43 failed: service new: exit 1"), WHOLE),
                            new Verdict.InProgress()),
                    new Case(
                            "the rollback is paused too",
                            newer(
                                    StackPhase.PAUSED,
                                    Optional.of("revision 43 failed: service new: exit 1"),
                                    service("web")
                                            .progress(new Progress.Paused(
                                                    Progress.Direction.BACK,
                                                    new RolloutCause.Unrecognized("task 3 failed", false),
                                                    START,
                                                    false))
                                            .build()),
                            new Verdict.Failed(List.of(UNDONE, stopped("task 3 failed")))),
                    new Case(
                            "the only failed service has since been removed",
                            newer(
                                    StackPhase.ROLLED_BACK,
                                    Optional.of("revision 43 failed: service new: exit 1"),
                                    WHOLE),
                            new Verdict.RolledBack(List.of(UNDONE))))
            .toList();

    private static Fault stopped(String text) {
        return new Fault.RolloutStopped("demo_web", new RolloutCause.Unrecognized(text, false));
    }

    private static Case of(String name, StackPhase phase, Verdict verdict, ServiceState... services) {
        return new Case(name, status(120, phase, services), verdict);
    }

    private static StackStatus newer(StackPhase phase, ServiceState service) {
        return newer(phase, Optional.empty(), service);
    }

    private static StackStatus newer(StackPhase phase, Optional<String> whyBack, ServiceState service) {
        var status = status(120, phase, service);
        return new StackStatus(
                status.revision(), status.name(), phase, 44, status.services(), status.nodes(), status.at(), whyBack);
    }

    private static ServiceState replicas(int count) {
        return service("zero").mode(new Mode.Replicated(count)).build();
    }

    private static ServiceState oneShot(Samples.TaskBuilder task) {
        return service("init")
                .mode(new Mode.Replicated(1))
                .restart(Restart.Condition.NONE)
                .task(task)
                .build();
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("CASES")
    void theEndOfADeployIsReadFromTheState(Case example) {
        assertThat(Verdict.of(example.status(), EXPECTED)).isEqualTo(example.verdict());
    }
}
