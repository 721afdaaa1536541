package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.report.Expectation;
import io.stackctl.report.Fault;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests updates that pause after their first tasks until the user promotes them. */
class CanaryTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(9);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();
    private List<TaskId> first = List.of();

    @BeforeEach
    void deploy() {
        requests.deploy(spec("good:1"));
        requests.deployed();
        run();
        first = with("good:1");
        assertThat(first).hasSize(4);
    }

    @Test
    void itStopsAfterSoManyTasksAndContinuesWhenItIsPromoted() {
        canary("good:2", 1);
        assertThat(with("good:2")).hasSize(1);
        assertThat(first).containsAll(with("good:1"));
        assertThat(web().progress())
                .isInstanceOfSatisfying(
                        Progress.Paused.class,
                        paused -> assertThat(paused.why()).startsWith("1 of 4 tasks have the new version"));
        assertThat(result()).isEqualTo(StackRevision.Result.PAUSED);
        assertThat(verdict()).isInstanceOf(Verdict.Canary.class);

        requests.operate(web(), Operation.RESUME);
        run();
        assertThat(with("good:2")).as("resume does not promote a canary").hasSize(1);

        requests.operate(web(), Operation.PROMOTE);
        run();
        assertThat(with("good:2")).hasSize(4);
        assertThat(web().progress()).isInstanceOf(Progress.Settled.class);
        assertThat(result()).isEqualTo(StackRevision.Result.SETTLED);
        assertThat(verdict()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aStopIsNamedAsTheCauseOfTheFailedWait() {
        canary("good:2", 1);
        requests.operate(web(), Operation.STOP);
        run();
        var stop =
                new RolloutCause.Interrupted(/* duringRollback= */ false, /* serviceStopped= */ true, Optional.empty());
        assertThat(verdict()).isEqualTo(new Verdict.Failed(List.of(new Fault.RolloutStopped("demo_web", stop))));
    }

    @Test
    void tasksThatAreAddedMeanwhileHaveTheSpecBefore() {
        canary("good:2", 1);
        requests.deploy(spec("good:2").withMode(new Mode.Replicated(6)));
        run();
        assertThat(with("good:2")).hasSize(1);
        assertThat(with("good:1")).hasSize(5).containsAll(first.subList(1, 3));
    }

    @Test
    void theRollbackReplacesTheNewTasksAlone() {
        canary("good:2", 1);
        var kept = with("good:1");
        requests.goBack(web());
        run();
        assertThat(with("good:1")).hasSize(4).containsAll(kept);
        assertThat(web().canary()).isEmpty();
    }

    @Test
    void oneThatFailsEndsTheDeployAsItsPolicySpecifies() {
        canary("broken:2", 1);
        assertThat(with("good:1")).hasSize(4);
        assertThat(web().progress()).isInstanceOf(Progress.RolledBack.class);
        assertThat(result()).isEqualTo(StackRevision.Result.SETTLED);
    }

    @Test
    void anUpdateThatIsPausedLeavesTheOtherTasksAlone() {
        requests.deploy(spec("good:2"));
        requests.deployedAtOnce(Optional.empty());
        world.after(Duration.ofSeconds(3), () -> {});
        world.runUntil(world.now.plusSeconds(3));
        requests.operate(web(), Operation.PAUSE);
        run();
        int replaced = with("good:2").size();
        assertThat(replaced).isBetween(1, 3);
        assertThat(verdict()).isInstanceOf(Verdict.InProgress.class);

        requests.operate(web(), Operation.RESUME);
        run();
        assertThat(with("good:2")).hasSize(4);
        assertThat(verdict()).isInstanceOf(Verdict.Converged.class);
    }

    private void canary(String image, int slots) {
        requests.deploy(spec(image), Optional.of(slots));
        requests.deployedAtOnce(Optional.empty());
        run();
    }

    private static ServiceSpec spec(String image) {
        var rollout = new Rollout(
                1, Duration.ZERO, Duration.ofSeconds(5), 0, Rollout.OnFailure.ROLLBACK, Rollout.Order.STOP_FIRST);
        return SpecBuilder.service("demo_web")
                .replicas(4)
                .image(image)
                .update(rollout)
                .rollback(rollout)
                .build();
    }

    private void run() {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(SOON));
    }

    private Service web() {
        return world.service("demo_web").orElseThrow();
    }

    private StackRevision.Result result() {
        return world.state
                .stacks()
                .get(requests.stack())
                .flatMap(stack -> stack.current())
                .orElseThrow()
                .result();
    }

    private Verdict verdict() {
        var status = StatusReader.read(StatusWriter.stack(world.state, Requests.STACK_NAME));
        return Verdict.of(status, new Expectation(status.revision(), status.stackRevision(), true, List.of()));
    }

    private List<TaskId> with(String image) {
        return world.state
                .tasks()
                .of(web().id())
                .values()
                .filter(task -> task.occupiesSlot() && task.serving() instanceof Serving.InRotation)
                .filter(task ->
                        world.state.spec(task.spec()).container().image().equals(image))
                .map(task -> task.id())
                .toList();
    }
}
