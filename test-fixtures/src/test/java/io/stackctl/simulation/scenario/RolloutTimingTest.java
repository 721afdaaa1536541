package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.report.RolloutWaits;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which waits of a rollout count against the progress deadline, and which are not needed at all. */
class RolloutTimingTest {
    private static final String NAME = "demo_worker";
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    private static final Duration DELAY = Duration.ofSeconds(60);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(3);
    private final World world = cluster.world();

    @BeforeEach
    void formCluster() {
        run(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGracePeriodOfTheOldTaskDoesNotCount(boolean global) {
        Mode mode = global ? new Mode.Global() : new Mode.Replicated(2);
        rollOut(longJob().mode(mode));

        assertThat(rollOut(worker("good:2").mode(mode))).isGreaterThan(Duration.ofMinutes(3));
        assertThat(progress()).isEqualTo(Progress.SETTLED);
    }

    @Test
    void theWaitForTheReservationOfTheOldTaskDoesNotCount() {
        rollOut(longJob().replicas(2).reserving(60_000));

        rollOut(worker("good:2").replicas(2).reserving(60_000));

        assertThat(progress()).isEqualTo(Progress.SETTLED);
    }

    @Test
    void theDrainTimeDoesNotCount() {
        rollOut(worker("good:1"));

        rollOut(worker("good:2").timings(Duration.ofMinutes(2), DEADLINE));

        assertThat(progress()).isEqualTo(Progress.SETTLED);
    }

    @Test
    void aRollbackWaitsForTheOldTaskToo() {
        rollOut(worker("good:2"));
        rollOut(longJob());

        cluster.requests().goBack(world.service(NAME).orElseThrow());
        awaitOutcome();

        assertThat(progress()).isInstanceOf(Progress.RolledBack.class);
    }

    @Test
    void theDeadlineAppliesOnceTheTaskMayStart() {
        rollOut(longJob());

        assertThat(rollOut(worker("hanging:2")).toSeconds()).isBetween(110L, 120L);
        assertThat(progress()).isInstanceOf(Progress.Paused.class);
    }

    @Test
    void anOldTaskThatOutlivesItsGracePeriodFailsTheUpdate() {
        rollOut(longJob().stopGrace(Duration.ofSeconds(10)));

        assertThat(rollOut(worker("good:2"))).isLessThan(Duration.ofSeconds(50));
        assertThat(progress()).isInstanceOf(Progress.Paused.class);
    }

    @Test
    void theCliAnnouncesNoFailureWhileTheOldTaskStops() {
        rollOut(longJob());
        deploy(longJob().image("hanging:2"));

        run(60);
        assertThat(waits().lines())
                .singleElement()
                .asString()
                .contains("to stop")
                .doesNotContain("fails in");
        assertThat(waits().status()
                        .services()
                        .getFirst()
                        .verdict(waits().status().nodes(), world.now))
                .isInstanceOf(ServiceVerdict.Starting.class);
        assertThat(waits().defersStart()).isTrue();

        run(40);
        assertThat(waits().lines()).singleElement().asString().containsPattern("fails in 1\\d");
        assertThat(waits().defersStart()).isFalse();
    }

    @Test
    void theDelaySeparatesReplicasButDoesNotFollowTheLastOne() {
        assertThat(rollOut(delayed("good:1"))).isLessThan(DELAY);
        assertThat(rollOut(delayed("good:2"))).isBetween(DELAY, DELAY.plusSeconds(30));

        cluster.requests().goBack(world.service(NAME).orElseThrow());
        assertThat(awaitOutcome()).isBetween(DELAY, DELAY.plusSeconds(30));
    }

    @Test
    void theDelayDoesNotFollowACanary() {
        rollOut(delayed("good:1"));

        cluster.requests().deploy(delayed("good:2").build(), Optional.of(1));

        assertThat(awaitOutcome()).isLessThan(DELAY);
        assertThat(((Progress.Paused) progress()).cause()).isInstanceOf(RolloutCause.CanaryReady.class);
    }

    @Test
    void theCliNamesTheDelay() {
        rollOut(delayed("good:1"));
        deploy(delayed("good:2"));

        run(30);

        assertThat(waits().lines()).singleElement().asString().contains("the delay before the next replica ends in");
        assertThat(waits().defersStart()).isTrue();
    }

    private static SpecBuilder worker(String image) {
        return SpecBuilder.service(NAME).image(image).timings(Duration.ZERO, DEADLINE);
    }

    private static SpecBuilder longJob() {
        return worker("good-long-job:1").stopGrace(Duration.ofHours(1));
    }

    private static SpecBuilder delayed(String image) {
        var policy = new Rollout(1, DELAY, Duration.ofSeconds(5), 0, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST);
        return worker(image).replicas(2).update(policy).rollback(policy);
    }

    private void deploy(SpecBuilder service) {
        cluster.requests().deploy(service.build());
        cluster.requests().deployedAtOnce(Optional.empty());
    }

    private Duration rollOut(SpecBuilder service) {
        deploy(service);
        return awaitOutcome();
    }

    private Duration awaitOutcome() {
        Instant start = world.now;
        do {
            run(1);
            assertThat(world.now).isBefore(start.plus(Duration.ofMinutes(10)));
        } while (progress() instanceof Progress.Rolling);
        return Duration.between(start, world.now);
    }

    private void run(int seconds) {
        world.after(Duration.ofMillis(100), () -> {});
        world.after(Duration.ofSeconds(seconds), () -> {});
        world.runUntil(world.now.plusSeconds(seconds));
    }

    private Progress progress() {
        return world.service(NAME).orElseThrow().progress();
    }

    private RolloutWaits waits() {
        var status = StatusReader.read(StatusWriter.stack(world.state, Requests.STACK_NAME));
        return new RolloutWaits(status.after(Duration.between(status.at(), world.now)), Optional.empty());
    }
}
