package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.report.Expectation;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests services that exit successfully and restart after an hour, swarm mode's substitute for cron. */
class PeriodicTest {
    private static final int REPLICAS = 2;
    private static final Duration SOON = Duration.ofMinutes(2);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    @ParameterizedTest
    @EnumSource
    void aDeployTheNextReleaseAndTheRollbackAllEndWell(Rollout.Order order) {
        deployed(spec("batch:1", order));
        assertThat(progress()).isInstanceOf(Progress.Settled.class);
        assertThat(verdict(false)).isInstanceOf(Verdict.Converged.class);

        deployed(spec("batch:2", order));
        assertThat(progress()).isInstanceOf(Progress.Settled.class);
        assertThat(verdict(false)).isInstanceOf(Verdict.Converged.class);

        requests.goBack(world.service("demo_backup").orElseThrow());
        run(SOON);
        assertThat(progress()).isInstanceOf(Progress.RolledBack.class);
        assertThat(verdict(true)).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aServiceThatServedUntilNowYieldsToOneThatEndsAtOnce() {
        deployed(spec("good:1", Rollout.Order.START_FIRST));
        deployed(spec("batch:2", Rollout.Order.START_FIRST));
        assertThat(verdict(false)).isInstanceOf(Verdict.Converged.class);
        assertThat(staying()).hasSize(REPLICAS).allMatch(task -> task.awaitsNextRun(world.now));
    }

    @Test
    void aReleaseThatFailsIsNoRunThatEndedWell() {
        deployed(spec("batch:1", Rollout.Order.STOP_FIRST));
        deployed(spec("broken:2", Rollout.Order.STOP_FIRST));
        assertThat(progress()).isInstanceOf(Progress.Paused.class);
        assertThat(verdict(false)).isInstanceOf(Verdict.Failed.class);
    }

    @Test
    void aFirstRunThatFailsIsReportedAtOnceAndNotAfterTheNext() {
        deployed(spec("broken:1", Rollout.Order.STOP_FIRST));
        assertThat(progress())
                .isInstanceOfSatisfying(
                        Progress.Paused.class,
                        paused -> assertThat(paused.why()).startsWith("2 tasks failed to start"));
        assertThat(staying()).hasSize(REPLICAS).allMatch(Task::alive);
    }

    @Test
    void eachRunFollowsAfterTheSameDelayHoweverManyThereWere() {
        deployed(spec("batch:1", Rollout.Order.STOP_FIRST));
        run(Duration.ofHours(12));
        assertThat(staying()).hasSize(REPLICAS).allSatisfy(task -> {
            assertThat(task.attempts().total()).isGreaterThanOrEqualTo(11);
            assertThat(Duration.between(task.createdAt(), task.notBefore())).isBetween(SOON, Duration.ofHours(1));
        });
    }

    private static ServiceSpec spec(String image, Rollout.Order order) {
        var rollout = new Rollout(1, Duration.ofSeconds(1), Duration.ofSeconds(5), 0, Rollout.OnFailure.PAUSE, order);
        return SpecBuilder.service("demo_backup")
                .replicas(REPLICAS)
                .image(image)
                .restart(new Restart(Restart.Condition.ANY, Duration.ofHours(1), 0, Duration.ZERO))
                .update(rollout)
                .rollback(rollout)
                .timings(Duration.ZERO, Duration.ofMinutes(1))
                .build();
    }

    private void deployed(ServiceSpec spec) {
        requests.deploy(spec);
        requests.deployed();
        run(SOON);
    }

    private void run(Duration time) {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(time));
    }

    private Progress progress() {
        return world.service("demo_backup").orElseThrow().progress();
    }

    private Verdict verdict(boolean back) {
        var status = StatusReader.read(StatusWriter.stack(world.state, Requests.STACK_NAME));
        var expected = new Expectation(status.revision(), status.stackRevision(), true, List.of());
        return Verdict.of(status, back ? expected.forRollback() : expected);
    }

    private List<Task> staying() {
        return world.tasks().stream().filter(Task::occupiesSlot).toList();
    }
}
