package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Due;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.problem.HealthyServices;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.simulation.engine.EveryMinute;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.Schedule.Overlap;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests services with a cron schedule, here once a minute. */
class ScheduleTest {
    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(21);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    private static ServiceSpec backup(String image, Overlap overlap) {
        return SpecBuilder.service("demo_backup")
                .image(image)
                .mode(new Mode.ReplicatedJob(1, 1))
                .build()
                .withSchedule(Optional.of(new Schedule(EveryMinute.CRON, "UTC", overlap, 3)));
    }

    @Test
    void eachTurnHasOneRunAcrossLeaderChangesAndTheNewestAreKept() {
        deploy(backup("batch:1", Overlap.SKIP));
        until("00:04:30");
        assertThat(numbers()).containsExactly(2, 3, 4);
        assertThat(service().due().map(Due::at)).contains(Instant.parse("1970-01-01T00:05:00Z"));

        world.at(Instant.parse("1970-01-01T00:05:00Z"), world.leader::change);
        until("00:06:30");
        assertThat(numbers()).containsExactly(4, 5, 6);
        assertThat(tasks()).allMatch(task -> task.phase() == Phase.COMPLETE);
    }

    @Test
    void theNextRunIsTheFirstOfANewSpec() {
        deploy(backup("batch:1", Overlap.SKIP));
        until("00:02:30");
        requests.deploy(backup("batch:2", Overlap.SKIP));
        until("00:02:50");
        assertThat(numbers()).containsExactly(1, 2);
        until("00:03:30");
        assertThat(images()).containsExactly("batch:1", "batch:1", "batch:2");
    }

    @Test
    void aRunThatStillGoesIsTheOnlyOneOrIsReplacedOrHasCompany() {
        deploy(backup("hanging:1", Overlap.SKIP));
        until("00:03:30");
        assertThat(numbers()).containsExactly(1);

        requests.deploy(backup("hanging:1", Overlap.REPLACE));
        until("00:04:30");
        assertThat(alive()).hasSize(1);
        assertThat(alive().getFirst().createdAt()).isEqualTo(Instant.parse("1970-01-01T00:04:00Z"));

        requests.deploy(backup("hanging:1", Overlap.ALLOW));
        until("00:06:30");
        assertThat(alive()).hasSize(3);
    }

    @Test
    void aRunThatKeepsFailingDoesNotBlockTheNextOnes() {
        deploy(backup("broken:1", Overlap.SKIP));
        until("00:06:30");
        assertThat(numbers().getLast()).isGreaterThanOrEqualTo(3);
        assertThat(alive()).hasSizeLessThan(2);
    }

    @Test
    void byDefaultEachFailedRunHasOneTask() {
        deploy(backup("broken:1", Overlap.SKIP).withRestart(Defaults.SCHEDULED_RESTART));
        until("00:03:30");
        assertThat(numbers()).containsExactly(1, 2, 3);
        assertThat(tasks()).hasSize(3);
    }

    @Test
    void aRunOnALostNodeDoesNotBlockTheNextOne() {
        deploy(backup("hanging:1", Overlap.SKIP).withRestart(Defaults.SCHEDULED_RESTART));
        until("00:01:10");
        world.calm = false;
        FaultInjector.ofFaults(world, world.now.plus(Duration.ofHours(1)))
                .cutPower(alive().getFirst().node().orElseThrow(), Duration.ofMinutes(10));
        until("00:03:30");
        assertThat(numbers()).containsExactly(1, 2);
    }

    @Test
    void whatIsStoppedHasNoTurn() {
        deploy(backup("batch:1", Overlap.SKIP));
        until("00:01:30");
        requests.operate(service(), Operation.STOP);
        until("00:04:30");
        assertThat(numbers()).containsExactly(1);
        assertThat(service().due()).isEmpty();
        requests.operate(service(), Operation.START);
        until("00:05:30");
        assertThat(numbers()).containsExactly(1, 2);
    }

    @Test
    void aClockThatIsSetBackRepeatsNoRunEvenUnderANewLeader() {
        deploy(backup("batch:1", Overlap.SKIP));
        until("00:02:30");
        world.leader.setWallOffset(Duration.ofMinutes(-2));
        world.leader.change();
        until("00:04:50");
        assertThat(numbers()).containsExactly(1, 2);
        until("00:05:10");
        assertThat(numbers()).containsExactly(1, 2, 3);
    }

    @Test
    void aJobThatWasDeployedWhileTheClockWasAheadRunsAtItsFirstCorrectTime() {
        world.leader.setWallOffset(Duration.ofMinutes(10));
        deploy(backup("batch:1", Overlap.SKIP));
        until("00:00:30");
        world.leader.setWallOffset(Duration.ZERO);
        until("00:01:10");
        assertThat(numbers()).containsExactly(1);
    }

    @Test
    void aClockThatWasBrieflyFarBehindRepeatsNoRun() {
        deploy(backup("batch:1", Overlap.ALLOW));
        until("00:01:10");
        world.leader.setWallOffset(Duration.ofHours(-5));
        until("00:01:20");
        world.leader.setWallOffset(Duration.ZERO);
        until("00:01:50");
        assertThat(numbers()).containsExactly(1);
        until("00:02:10");
        assertThat(numbers()).containsExactly(1, 2);
    }

    @Test
    void theRunsThatAClockSkipsBecomeOneLateRun() {
        deploy(backup("batch:1", Overlap.ALLOW));
        until("00:00:30");
        world.leader.setWallOffset(Duration.ofMinutes(10));
        until("00:00:50");
        assertThat(numbers()).containsExactly(1);
        assertThat(service().due().map(Due::at)).contains(Instant.parse("1970-01-01T00:11:00Z"));
    }

    @Test
    void aHungRunIsOverdueFromTheFirstSkippedRunWhateverTheWallClockSays() {
        deploy(backup("hanging:1", Overlap.SKIP));
        var offsets = List.of(Duration.ZERO, Duration.ofDays(3650), Duration.ofDays(-3650), Duration.ofSeconds(-20));
        until("00:01:55");
        assertThat(offsets).allSatisfy(offset -> assertThat(overdue(offset)).isEmpty());
        until("00:02:05");
        assertThat(offsets)
                .allSatisfy(offset -> assertThat(overdue(offset))
                        .containsExactly("run 1 is still active, so later runs are skipped"));
        requests.operate(service(), Operation.STOP);
        until("00:02:30");
        assertThat(overdue(Duration.ZERO)).isEmpty();
    }

    @Test
    void runsThatAreAlwaysReplacedAreOverdue() {
        deploy(backup("hanging:1", Overlap.REPLACE));
        until("00:09:30");
        assertThat(overdue(Duration.ZERO)).singleElement().asString().contains("was replaced");
    }

    @Test
    void overlappingRunsAreOverdueOnlyAfterAnHourWithoutASuccess() {
        deploy(backup("hanging:1", Overlap.ALLOW));
        until("00:05:30");
        assertThat(overdue(Duration.ZERO)).isEmpty();
        assertThat(Problems.of(world.state, world.now.plus(Duration.ofHours(1))).active())
                .extracting(Problem::kind)
                .contains(ProblemKind.JOB_OVERDUE);
    }

    @Test
    void runsThatFinishAreNotOverdue() {
        deploy(backup("batch:1", Overlap.SKIP));
        for (var time : List.of("00:01:01", "00:02:01", "00:02:30", "00:03:01")) {
            until(time);
            assertThat(overdue(Duration.ZERO)).isEmpty();
        }
    }

    private List<String> overdue(Duration wallOffset) {
        return Problems.of(world.state, world.now, world.now.plus(wallOffset), new HealthyServices()).active().stream()
                .filter(problem -> problem.kind() == ProblemKind.JOB_OVERDUE)
                .map(Problem::message)
                .toList();
    }

    private void deploy(ServiceSpec spec) {
        requests.deploy(spec);
        requests.deployed();
        world.after(Duration.ofMillis(100), () -> {});
    }

    private void until(String time) {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(Instant.parse("1970-01-01T" + time + "Z"));
    }

    private Service service() {
        return world.service("demo_backup").orElseThrow();
    }

    private List<Task> tasks() {
        return world.state.tasks().of(service().id()).values().toList();
    }

    private List<Task> alive() {
        return tasks().stream().filter(Task::alive).toList();
    }

    private List<Integer> numbers() {
        return tasks().stream()
                .map(task -> task.slot() instanceof Slot.Replica(int number) ? number : 0)
                .distinct()
                .sorted()
                .toList();
    }

    private List<String> images() {
        return tasks().stream()
                .sorted(Comparator.comparing(Task::slot))
                .map(task -> world.state.spec(task.spec()).container().image())
                .toList();
    }
}
