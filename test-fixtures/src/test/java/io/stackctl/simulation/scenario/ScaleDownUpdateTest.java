package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.ServicePlans;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DesiredStateConsistent;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Rollout.OnFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stop-first update that also lowers the number of replicas. */
class ScaleDownUpdateTest {
    private static final long NODE_MEMORY = 1L << 40;

    private final World world =
            new World(1, new Coverage(), List.of(new DesiredStateConsistent(), new ServingRecorder()), false);
    private final Handlers handlers = new Handlers(world);
    private final Set<TaskKey> failedTasks = new TreeSet<>();
    private int fewestServing;

    ScaleDownUpdateTest() {
        world.calm = true;
        OperatorScenario.formCluster(world, 0);
        world.add(OperatorScenario.upgraded(NodeBuilder.node("n0", NODE_MEMORY, Instant.EPOCH)));
        world.settle(Duration.ofSeconds(5));
    }

    @ParameterizedTest
    @CsvSource({"5,2,2", "2,1,1", "5,1,3", "5,3,2"})
    void someTaskAlwaysServes(int before, int after, int parallelism) {
        apply(web("good:1", before, parallelism, OnFailure.PAUSE));
        assertThat(apply(web("good:2", after, parallelism, OnFailure.PAUSE))).isEqualTo(Progress.SETTLED);
        assertThat(fewestServing).isPositive();
        assertThat(servingImages()).hasSize(after).containsOnly("good:2");
    }

    @Test
    void surplusTasksServeUntilAFailedVersionIsRepaired() {
        apply(web("good:1", 5, 2, OnFailure.PAUSE));
        assertThat(apply(web("broken:1", 2, 2, OnFailure.PAUSE))).isInstanceOf(Progress.Paused.class);
        assertThat(fewestServing).isPositive();

        assertThat(apply(web("good:2", 2, 2, OnFailure.PAUSE))).isEqualTo(Progress.SETTLED);
        assertThat(fewestServing).isPositive();
        assertThat(servingImages()).containsExactly("good:2", "good:2");
    }

    @Test
    void aFailedVersionRollsBackWithoutAnOutage() {
        apply(web("good:1", 5, 2, OnFailure.ROLLBACK));
        assertThat(apply(web("broken:1", 2, 2, OnFailure.ROLLBACK))).isInstanceOf(Progress.RolledBack.class);
        assertThat(fewestServing).isPositive();
        assertThat(servingImages()).hasSize(5).containsOnly("good:1");
    }

    @ParameterizedTest
    @CsvSource({"6,1", "10,0"})
    void surplusTasksGiveUpOnlyTheRoomThatTheUpdateNeeds(int tenths, int stillServing) {
        apply(web("good:1", 5, 1, OnFailure.PAUSE).reserving(NODE_MEMORY / 5));
        assertThat(apply(web("good:2", 1, 1, OnFailure.PAUSE).reserving(NODE_MEMORY / 10 * tenths)))
                .isEqualTo(Progress.SETTLED);
        assertThat(fewestServing).isGreaterThanOrEqualTo(stillServing);
        assertThat(servingImages()).containsExactly("good:2");
    }

    @Test
    void surplusTasksGiveWayToALowerLimitPerNode() {
        apply(web("good:1", 4, 1, OnFailure.PAUSE));
        assertThat(apply(web("good:2", 1, 1, OnFailure.PAUSE).atMostPerNode(1))).isEqualTo(Progress.SETTLED);
        assertThat(servingImages()).containsExactly("good:2");
    }

    @Test
    void aRollbackToFewerReplicasStaysAvailable() {
        apply(web("good:1", 1, 1, OnFailure.PAUSE));
        apply(web("good:2", 3, 1, OnFailure.PAUSE));
        var rollback = (ServicePlans.Outcome.Accepted) ServicePlans.rollback(world.state, service(), false, context());
        commit(rollback.changes());

        assertThat(fewestServing).isPositive();
        assertThat(servingImages()).containsExactly("good:1");
    }

    @ParameterizedTest
    @CsvSource({"1,good:1", "2,good:2"})
    void aCanaryStaysAvailableAndEndsWithoutSurplus(int canary, String otherImage) {
        apply(web("good:1", 5, 2, OnFailure.PAUSE));
        var update = (ServicePlans.Outcome.Accepted) ServicePlans.update(
                world.state,
                service(),
                service().version(),
                web("good:2", 2, 2, OnFailure.PAUSE).build(),
                false,
                context());
        var changes = new ArrayList<>(update.changes());
        changes.add(new Change.PutService(update.service().withCanary(Optional.of(canary))));
        commit(changes);

        assertThat(fewestServing).isPositive();
        assertThat(servingImages()).containsExactlyInAnyOrder("good:2", otherImage);
    }

    private PlanContext context() {
        return new PlanContext(world.now, world.leader::newId, "", "", Optional.empty());
    }

    private void commit(List<Change> changes) {
        fewestServing = Integer.MAX_VALUE;
        world.leader.request(changes.toArray(Change[]::new));
        world.settle(Duration.ofSeconds(90));
    }

    private static SpecBuilder web(String image, int replicas, int parallelism, OnFailure onFailure) {
        return SpecBuilder.service("web")
                .image(image)
                .replicas(replicas)
                .update(SpecBuilder.rollout(parallelism, Rollout.Order.STOP_FIRST, onFailure))
                .timings(Duration.ZERO, Duration.ofMinutes(2));
    }

    private Progress apply(SpecBuilder spec) {
        fewestServing = Integer.MAX_VALUE;
        Optional<?> reply = world.service("web").isPresent()
                ? handlers.query(handlers.update(service(), spec.build(), false))
                : handlers.query(handlers.create(spec.build(), false));
        assertThat(reply).as(handlers.refusal()).isPresent();
        world.settle(Duration.ofSeconds(90));
        return service().progress();
    }

    private Service service() {
        return world.service("web").orElseThrow();
    }

    private List<String> servingImages() {
        return world.tasks().stream()
                .filter(Task::alive)
                .filter(task -> task.serving() instanceof Serving.InRotation)
                .map(task -> Images.behavior(world.state.spec(task.spec())))
                .toList();
    }

    private final class ServingRecorder implements Invariant {
        @Override
        public void committed(World changed, List<Change> changes) {
            fewestServing = Math.min(fewestServing, servingImages().size());
            world.tasks().stream()
                    .filter(task -> task.phase().failure())
                    .map(Task::key)
                    .forEach(failedTasks::add);
        }
    }
}
