package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Fault;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A rollout stops no serving task for a version that is known to fail, and does not succeed with one. */
@Tag("simulation")
@Tag("seeded")
class AvailabilityBudgetTest {
    private static final Slot SECOND = new Slot.Replica(2);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    AvailabilityBudgetTest() {
        world.calm = false; // The strict invariants assume that only the image decides whether a task works.
    }

    @ParameterizedTest
    @ValueSource(strings = {"broken:2", "hanging:2", "missing:2", "late:2"})
    void retriesStopNoFurtherTask(String image) {
        deploy(OnFailure.PAUSE, web("good:1").replicas(6));
        deploy(OnFailure.PAUSE, web(image).replicas(6));
        long serving = serving("good:1");
        assertThat(serving).isGreaterThanOrEqualTo(4);

        for (int i = 0; i < 5; i++) {
            resume();
            assertThat(progress("web")).isInstanceOf(Progress.Paused.class);
            assertThat(serving("good:1")).isEqualTo(serving);
        }
    }

    @Test
    void anotherBrokenVersionIsTriedInTheSlotThatIsAlreadyDown() {
        deploy(OnFailure.PAUSE, web("good:1"));
        deploy(OnFailure.PAUSE, web("broken:2"));
        deploy(OnFailure.PAUSE, web("broken:3"));
        assertThat(serving("good:1")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRetrySucceedsPromptlyOnceTheCauseIsGone(int maxAttempts) {
        var restart = new Restart(Restart.Condition.ANY, Duration.ofSeconds(5), maxAttempts, Duration.ZERO);
        deploy(OnFailure.PAUSE, web("good:1").restart(restart));
        world.slotBehaviors.put(SECOND, "broken");
        deploy(OnFailure.PAUSE, web("good:2").restart(restart));
        world.settle(Duration.ofMinutes(10));
        assertThat(serving("good:1")).isEqualTo(1);

        world.slotBehaviors.clear();
        requests.resume(world.service("web").orElseThrow());
        world.settle(Duration.ofSeconds(30));
        assertThat(progress("web")).isEqualTo(Progress.SETTLED);
        assertThat(serving("good:2")).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"broken", "hanging", "missing", "late"})
    void aReplicaThatFailsUnderEveryVersionDoesNotKeepTheOthersFromUpdating(String behavior) {
        deployWithBrokenReplica(behavior, 3);
        for (String image : List.of("good:2", "good:3")) {
            deploy(OnFailure.ROLLBACK, web(image));
            assertThat(servingTasks(image))
                    .filteredOn(task -> !task.slot().equals(SECOND))
                    .hasSize(2);
            assertThat(progress("web")).isInstanceOf(Progress.Paused.class);
        }
    }

    @Test
    void aBrokenReplicaThatFailsInANewWayCountsAgainstTheVersion() {
        deployWithBrokenReplica("missing", 3);
        world.slotBehaviors.clear();
        deploy(OnFailure.PAUSE, web("broken:2"));
        assertThat(serving("good:1")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatFitsNowhereHoldsUpNeitherAnUpdateNorItsRollback(boolean hostPort) {
        for (String image : List.of("good:1", "good:2")) {
            deploy(
                    OnFailure.PAUSE,
                    hostPort ? web(image).hostPort(80) : web(image).atMostPerNode(1));
            assertThat(serving(image)).isEqualTo(2);
        }
        requests.goBack(world.service("web").orElseThrow());
        run();
        assertThat(serving("good:1")).isEqualTo(2);
        assertThat(progress("web"))
                .isInstanceOfSatisfying(
                        Progress.Paused.class,
                        paused -> assertThat(paused.why()).contains("no suitable node"));
    }

    @Test
    void aServiceThatCrashLoopsAfterItsOwnRolloutRollsTheReleaseBack() {
        deploy(OnFailure.ROLLBACK, web("good:1"), worker("good:1"));
        deploy(OnFailure.ROLLBACK, web("good:2"), worker("late:2"));
        assertThat(progress("worker")).isInstanceOf(Progress.RolledBack.class);
        assertThat(serving("good:1")).isEqualTo(4);
    }

    @Test
    void aServiceThatRecoversFromALateCrashDoesNotFailTheRelease() {
        deploy(OnFailure.ROLLBACK, web("good:1"), worker("good:1"));
        requests.deploy(web("good:2").build());
        requests.deploy(worker("late:2").build());
        requests.deployed(Optional.of(OnFailure.ROLLBACK));
        for (int i = 0; i < 60 && world.coverage.of(Fault.TASK_FAILED) == 0; i++) {
            world.settle(Duration.ofSeconds(1));
        }
        assertThat(progress("web")).isInstanceOf(Progress.Rolling.class);
        world.slotBehaviors.put(new Slot.Replica(1), "good");
        run();
        assertThat(progress("worker")).isEqualTo(Progress.SETTLED);
        assertThat(serving("good:2")).isEqualTo(3);
    }

    @Test
    void scalingTheFailedSlotAwayDoesNotResumeTheUpdate() {
        var steps = new ReleaseSteps(OperatorScenario.ofNodes(2));
        steps.deploy("web good:1");
        steps.accepted(new OperatorCommand.Update("a", "web", "broken:2", 0));
        steps.scenario.comesToRest();
        steps.accepted(new OperatorCommand.Scale("a", "web", 1));
        steps.scenario.comesToRest();
        assertThat(steps.world.tasks())
                .filteredOn(task -> task.serving() instanceof Serving.InRotation)
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"broken, 2", "broken, 3", "hanging, 2", "late, 2"})
    void theLastServingTaskSurvivesVersionsThatFailLikeABrokenReplica(String behavior, int replicas) {
        deployWithBrokenReplica(behavior, replicas);

        for (String tag : List.of(":2", ":3")) {
            deploy(OnFailure.PAUSE, web(behavior + tag).replicas(replicas));
            resume();
            force();

            assertThat(serving("good:1")).isEqualTo(1);
            assertThat(progress("web")).isInstanceOf(Progress.Paused.class);
        }

        deploy(OnFailure.KEEP, web("good:4").replicas(replicas));
        assertThat(serving("good:1")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"broken", "hanging", "late"})
    void neitherAForcedUpdateNorAnEquallyBrokenVersionStopsAFurtherTask(String behavior) {
        deploy(OnFailure.PAUSE, web("good:1").replicas(6));
        deploy(OnFailure.PAUSE, web(behavior + ":2").replicas(6));
        long serving = serving("good:1");

        for (int i = 3; i < 6; i++) {
            force();
            deploy(OnFailure.PAUSE, web(behavior + ":" + i).replicas(6));
        }
        assertThat(serving("good:1")).isPositive().isEqualTo(serving);

        deploy(OnFailure.PAUSE, web("good:6").replicas(6));
        assertThat(serving("good:6")).isEqualTo(6);
    }

    @Test
    void theFailureRatioDoesNotCoverTheLastServingTask() {
        var tolerant = new Rollout(
                1, Duration.ZERO, Duration.ofSeconds(2), 0.7, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST);
        deploy(OnFailure.PAUSE, web("good:1"));
        deploy(OnFailure.PAUSE, web("broken:2").update(tolerant));

        assertThat(serving("good:1")).isEqualTo(1);
        assertThat(progress("web")).isInstanceOf(Progress.Paused.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRetryWithFewerReplicasRemembersTheFailure(int replicas) {
        deploy(OnFailure.PAUSE, web("good:1").replicas(replicas + 1));
        deploy(OnFailure.PAUSE, web("broken:2").replicas(replicas + 1));

        deploy(OnFailure.PAUSE, web("broken:2").replicas(replicas));
        resume();
        assertThat(serving("good:1")).isEqualTo(replicas);
        assertThat(progress("web")).isInstanceOf(Progress.Paused.class);

        deploy(OnFailure.PAUSE, web("good:3").replicas(replicas));
        assertThat(serving("good:3")).isEqualTo(replicas);
        assertThat(world.tasks()).noneMatch(task -> task.desired() == Desired.REMOVE);
    }

    @Test
    void drainingTheNodeOfAFailedGlobalTaskKeepsTheFailureUntilAnUpdateIsForced() {
        deploy(OnFailure.PAUSE, service("web", "good:1").mode(new Mode.Global()));
        deploy(OnFailure.PAUSE, service("web", "broken:2").mode(new Mode.Global()));
        Task failed = world.tasks().stream()
                .filter(task -> task.phase().failure())
                .findFirst()
                .orElseThrow();

        Node node = world.state.nodes().get(failed.node().orElseThrow()).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(Node.Availability.DRAIN, world.now)));
        run();
        resume();
        assertThat(serving("good:1")).isEqualTo(1);

        world.slotBehaviors.put(servingTasks("good:1").getFirst().slot(), "good");
        force();
        assertThat(progress("web")).isEqualTo(Progress.SETTLED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aToleratedLateCrashLoopFailsLongBeforeTheDefaultDeadline(boolean firstDeploy) {
        var outlastsFirstCrash = new Rollout(
                1, Duration.ZERO, Duration.ofSeconds(10), 0, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST);
        if (!firstDeploy) {
            deploy(OnFailure.PAUSE, web("good:1"));
        }

        deploy(
                firstDeploy ? OnFailure.PAUSE : OnFailure.KEEP,
                web("late:2").timings(Duration.ZERO, Defaults.PROGRESS_DEADLINE),
                worker("good:1").update(outlastsFirstCrash));
        world.settle(Duration.ofSeconds(30));

        assertThat(progress("web")).isInstanceOf(Progress.Paused.class);
    }

    private void force() {
        ServiceSpec spec = world.state.spec(world.service("web").orElseThrow());
        requests.deploy(spec.withForceUpdate(spec.forceUpdate() + 1));
        requests.deployed(Optional.of(OnFailure.PAUSE));
        run();
    }

    private void deployWithBrokenReplica(String behavior, int replicas) {
        deploy(OnFailure.PAUSE, web("good:1").replicas(1));
        world.slotBehaviors.put(SECOND, behavior);
        requests.deploy(web("good:1").replicas(replicas).build());
        run();
    }

    private static SpecBuilder web(String image) {
        return service("web", image).replicas(3);
    }

    private static SpecBuilder worker(String image) {
        return service("worker", image).replicas(1);
    }

    private static SpecBuilder service(String name, String image) {
        var rollout = new Rollout(
                1, Duration.ZERO, Duration.ofSeconds(2), 0, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST);
        return SpecBuilder.service(name)
                .image(image)
                .update(rollout)
                .rollback(rollout)
                .timings(Duration.ZERO, Duration.ofMinutes(1));
    }

    private void deploy(OnFailure onFailure, SpecBuilder... services) {
        for (SpecBuilder service : services) {
            requests.deploy(service.build());
        }
        requests.deployed(Optional.of(onFailure));
        run();
    }

    private void resume() {
        requests.resume(world.service("web").orElseThrow());
        run();
    }

    private void run() {
        world.settle(Duration.ofSeconds(100));
    }

    private Progress progress(String service) {
        return world.service(service).orElseThrow().progress();
    }

    private long serving(String image) {
        return servingTasks(image).size();
    }

    private List<Task> servingTasks(String image) {
        return world.tasks().stream()
                .filter(task -> task.serving() instanceof Serving.InRotation
                        && world.state.spec(task.spec()).container().image().equals(image))
                .toList();
    }
}
