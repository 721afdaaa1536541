package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.node.store.LogFormat;
import io.stackctl.report.RolloutWaits;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @Test
    void theDefaultOrderConvergesOnlyAfterTheOldTaskHasEnded() {
        enableDefaultOrder();
        rollOut(server("good-long-job:1").stopGrace(Duration.ofHours(1)));
        deploy(server("good:2"));

        run(30);
        assertThat(progress()).isInstanceOf(Progress.Rolling.class);
        assertThat(waits().lines()).singleElement().asString().contains("its old task drains for another");
        run(60);
        assertThat(waits().lines()).singleElement().asString().contains("its old task has not exited yet");
        assertThat(waits().defersStart()).isTrue();

        awaitOutcome();
        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(liveTasks()).isOne();
    }

    @Test
    void anOldTaskThatOutlivesItsGracePeriodDoesNotHoldAWorkingRelease() {
        enableDefaultOrder();
        rollOut(server("good-long-job:1").stopGrace(Duration.ofSeconds(10)));

        rollOut(server("good:2").timings(Duration.ZERO, DEADLINE));

        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(liveTasks()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "other,   service,   3600,  0, 15, 2",
        "traefik, service,   3600, 20, 35, 2",
        "traefik, container, 3600, 20, 35, 2",
        "traefik, container,   15, 15, 30, 1"
    })
    void aRequestedOverlapHoldsTheReleaseOnlyWhileTheOldTaskMayGetRequests(
            String proxy, String labeled, int drain, long least, long most, int tasks) {
        var labels = new TreeMap<>(Map.of(proxy + ".enable", "true"));
        UnaryOperator<ServiceSpec> routed = spec -> labeled.equals("service")
                ? spec.withLabels(labels)
                : spec.withContainer(spec.container().withLabels(labels));
        SpecBuilder web = worker("good:1")
                .timings(Duration.ofSeconds(drain), DEADLINE)
                .update(SpecBuilder.rollout(1, Rollout.Order.START_FIRST, Rollout.OnFailure.PAUSE));
        deploy(routed.apply(web.build()));
        awaitOutcome();

        deploy(routed.apply(web.image("good:2").build()));

        assertThat(awaitOutcome().toSeconds()).isBetween(least, most);
        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(liveTasks()).isEqualTo(tasks);
    }

    private void enableDefaultOrder() {
        world.observePorts();
        world.state
                .nodes()
                .values()
                .forEach(node ->
                        world.leader.request(new Change.PutNode(NodeBuilder.withLogFormat(node, LogFormat.HIGHEST))));
    }

    private long liveTasks() {
        return world.state
                .tasks()
                .of(world.service(NAME).orElseThrow().id())
                .values()
                .filter(Task::alive)
                .count();
    }

    /** Starts first by default, because it has clients. */
    private static SpecBuilder server(String image) {
        return worker(image)
                .timings(Duration.ofMinutes(1), DEADLINE)
                .published(80, Optional.of(8080))
                .update(SpecBuilder.rollout(1, Rollout.Order.STOP_FIRST, Rollout.OnFailure.PAUSE)
                        .withUnset(false, true));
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
        deploy(service.build());
    }

    private void deploy(ServiceSpec spec) {
        cluster.requests().deploy(spec);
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
