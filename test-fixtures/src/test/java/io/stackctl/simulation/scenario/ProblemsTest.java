package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Webhook;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackRollback;
import io.stackctl.problem.NotificationQueue;
import io.stackctl.problem.Problem;
import io.stackctl.problem.Problems;
import io.stackctl.simulation.engine.EveryMinute;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks which notifications a webhook gets while the simulated cluster fails and recovers. */
@Tag("simulation")
@Tag("seeded")
class ProblemsTest {
    private final OperatorScenario scenario = OperatorScenario.ofNodes(2);
    private final World world = scenario.world;
    private final ReleaseSteps steps = new ReleaseSteps(scenario);
    private Webhook webhook = Webhook.of("test", Webhook.Type.JSON, Bytes.of(new byte[0]));

    ProblemsTest() {
        world.invariants.add(new Invariant() {
            @Override
            public void afterStep(World world) {
                poll();
            }
        });
    }

    private void poll() {
        webhook = NotificationQueue.updated(webhook, Problems.of(world.state, world.now), world.now, () -> "id");
    }

    private List<String> sent(String kind) {
        poll();
        return webhook.queue().stream()
                .filter(notification -> notification.problem().kind().equals(kind))
                .map(notification -> (notification.resolved() ? "resolved " : "firing ")
                        + notification.problem().subject())
                .toList();
    }

    private String lastMessage() {
        return webhook.queue().getLast().problem().message();
    }

    @Test
    void eachFailedDeployIsReportedOnceAndTheNextGoodOneResolvesThem() {
        steps.deploy("web good:1 rolls-back");
        steps.deploy("web broken:2 rolls-back");
        world.leader.change();
        world.settle(Duration.ofMinutes(1));
        assertThat(sent("deploy-failed")).containsExactly("firing a");
        assertThat(lastMessage())
                .startsWith("revision 2 failed and ")
                .contains("rolled back: ", "; serving: web ", "on good:1 (revision 1)")
                .doesNotContain("early termination");

        steps.deploy("web broken:3");
        assertThat(sent("deploy-failed")).containsExactly("firing a", "firing a");
        steps.begin("web good:4");
        assertThat(sent("deploy-failed")).hasSize(2);
        steps.outcome();
        assertThat(sent("deploy-failed")).containsExactly("firing a", "firing a", "resolved a");
    }

    @Test
    void aProjectsUnhealthyTaskIsNotifiedOnceWhileItsCheckFlaps() {
        steps.deploy("web good:1 replicas=1 lifecycle");
        Task task = world.tasks().getFirst();

        for (String error : List.of("unhealthy: password=hunter2", "", "unhealthy", "")) {
            world.leader.report(
                    task.node().orElseThrow(),
                    task.key(),
                    Phase.RUNNING,
                    Optional.of(error).filter(text -> !text.isEmpty()));
            steps.accepted(new OperatorCommand.Wait(20_000));
            assertThat(sent("unhealthy")).containsExactly("firing a_web");
            assertThat(lastMessage())
                    .startsWith("task 1 fails its health check; ")
                    .doesNotContain("hunter2");
        }

        steps.accepted(new OperatorCommand.Wait(60_000));
        assertThat(sent("unhealthy")).containsExactly("firing a_web", "resolved a_web");
    }

    @Test
    void aGlobalTaskIsNamedByItsNodesHostname() {
        steps.deploy("agent broken:1 GLOBAL");
        world.settle(Duration.ofMinutes(5));
        String hostname = world.state
                .nodes()
                .values()
                .findFirst()
                .orElseThrow()
                .description()
                .hostname();

        assertThat(Problems.of(world.state, world.now).active())
                .anyMatch(problem -> problem.message().contains("task on " + hostname));
    }

    @Test
    void aFailureIsReportedWhenOnlyOneRevisionIsKept() {
        steps.deploy("web good:1 rolls-back");
        steps.accepted(new OperatorCommand.Deploy(
                file("a", "web broken:2 rolls-back"), true, 0, Optional.empty(), false, false, 1));
        scenario.comesToRest();
        assertThat(sent("deploy-failed")).containsExactly("firing a");
    }

    @Test
    void whatAnOperatorRequestsIsNoProblem() {
        steps.deploy("web good:1");
        steps.canary("web good:2");
        steps.accepted(new OperatorCommand.Abort("a"));
        scenario.comesToRest();
        steps.deploy("web good:3");
        steps.accepted(new OperatorCommand.Rollback("a", 0));
        scenario.comesToRest();
        steps.accepted(new OperatorCommand.Drain(0, true));
        scenario.finish();
        assertThat(webhook.queue()).isEmpty();
    }

    @Test
    void aRollbackMessageThatMentionsAFailureRaisesNoAlarm() {
        steps.deploy("web good:1");
        steps.deploy("web good:2");
        var context = new PlanContext(world.now, world.leader::newId, "user", "revision 2 failed QA", Optional.empty());
        var rollback = (Planned.Accepted) StackRollback.plan(world.state, "a", Optional.empty(), false, context);
        assertThat(Problems.of(world.state.with(rollback.plan().changes()), world.now)
                        .active())
                .isEmpty();
    }

    @Test
    void aFailedDeployIsReportedWithoutHealthCheckOutput() {
        steps.deploy("unhealthy good:1");
        steps.begin("unhealthy good:2");
        String start = "revision 2 failed: unhealthy: 1 task failed to start: ";
        String serving = "; serving: unhealthy 2 of 2, on good:1 (revision 1)";
        for (String output : List.of("password=hunter2", "a\nhunter2: dockerexec: unhealthy container")) {
            assertThat(problemsAfter(new TaskError.Unhealthy(output))).containsExactly(start + "unhealthy" + serving);
            assertThat(problemsAfter(new TaskError.StoppedUnhealthy(1, output)))
                    .containsExactly("revision 2 failed: unhealthy: 1 task failed: exit 1: unhealthy" + serving);
        }
        assertThat(problemsAfter(new TaskError.Other("pull unhealthy: denied")))
                .containsExactly(start + "pull unhealthy: denied" + serving);
    }

    /** The problem messages if the only service's rollout ends with a task that has this error. */
    private List<String> problemsAfter(TaskError error) {
        Service service = world.state.services().values().findFirst().orElseThrow();
        var cause = new RolloutCause.TasksNotStarted(1, Optional.of(error));
        Change pause =
                new Change.PutService(service.with(new Progress.Paused(Progress.Direction.FORWARD, cause, world.now)));
        return Problems.of(world.state.with(List.of(pause)), world.now).active().stream()
                .map(Problem::message)
                .toList();
    }

    @Test
    void aFailedUpdateOfOneServiceIsReportedUntilAnUpdateSucceeds() {
        steps.deploy("web good:1 rolls-back");
        steps.accepted(new OperatorCommand.Update("a", "web", "broken:2", 0));
        scenario.comesToRest();
        assertThat(sent("deploy-failed")).containsExactly("firing a_web");
        steps.accepted(new OperatorCommand.Update("a", "web", "good:3", 0));
        scenario.comesToRest();
        assertThat(sent("deploy-failed")).containsExactly("firing a_web", "resolved a_web");
    }

    @Test
    void aCrashLoopIsReportedOnceAndEndsWhenTheFixHasRunForAMinute() {
        put(SpecBuilder.service("loop").image("crashing:1").replicas(2).build());
        world.settle(Duration.ofMinutes(20));
        assertThat(sent("crash-loop")).containsExactly("firing loop");
        assertThat(sent("service-down")).doesNotContain("resolved loop");

        put(SpecBuilder.service("loop").image("good:2").replicas(2).build());
        world.settle(Duration.ofSeconds(40));
        assertThat(sent("crash-loop")).containsExactly("firing loop");
        world.settle(Duration.ofMinutes(2));
        assertThat(sent("crash-loop")).containsExactly("firing loop", "resolved loop");
    }

    @Test
    void aJobThatKeepsFailingIsReportedOnceAndEndsWithASuccessfulRun() {
        put(job("crashing:1"));
        world.settle(Duration.ofMinutes(6));
        assertThat(sent("job-failed")).containsExactly("firing backup");
        assertThat(lastMessage()).startsWith("run 1 failed: ");

        put(job("batch:2"));
        assertThat(sent("job-failed")).containsExactly("firing backup");
        world.settle(Duration.ofMinutes(2));
        assertThat(sent("job-failed")).containsExactly("firing backup", "resolved backup");
        assertThat(webhook.queue()).hasSize(2);
    }

    @Test
    void aHungRunIsReportedOnceAndEndsWithARunThatSucceedsInTime() {
        put(job("hanging:1"));
        world.settle(Duration.ofMinutes(3));
        world.leader.change();
        world.settle(Duration.ofMinutes(2));
        assertThat(sent("job-overdue")).containsExactly("firing backup");
        assertThat(lastMessage()).startsWith("run 1 is still active, so later runs are skipped");

        put(job("batch:2")
                .withSchedule(Optional.of(new Schedule(EveryMinute.CRON, "UTC", Schedule.Overlap.REPLACE, 1))));
        world.settle(Duration.ofMinutes(3));
        assertThat(sent("job-overdue")).containsExactly("firing backup", "resolved backup");
    }

    @Test
    void aServiceWithoutANodeIsReportedOnceAcrossALeaderChange() {

        put(SpecBuilder.service("agent").image("good:1").mode(new Mode.Global()).build());
        world.settle(Duration.ofHours(1));
        setAvailability(Node.Availability.DRAIN);
        world.settle(Duration.ofSeconds(1));
        put(SpecBuilder.service("web").image("good:1").replicas(2).build());
        world.settle(Duration.ofSeconds(30));
        assertThat(sent("service-down")).isEmpty();

        world.settle(Duration.ofMinutes(1));
        assertThat(sent("service-down")).containsExactlyInAnyOrder("firing web", "firing agent");
        world.leader.change();
        world.settle(Duration.ofMinutes(30));
        setAvailability(Node.Availability.ACTIVE);
        world.settle(Duration.ofSeconds(30));
        assertThat(sent("service-down")).hasSize(2);

        world.settle(Duration.ofMinutes(1));
        assertThat(sent("service-down")).hasSize(4).contains("resolved web", "resolved agent");
        assertThat(sent("service-degraded")).isEmpty();
    }

    @Test
    void aScheduledRunWithoutANodeIsReported() {
        put(job("batch:1"));
        setAvailability(Node.Availability.DRAIN);
        world.settle(Duration.ofMinutes(4));
        assertThat(sent("service-down")).containsExactly("firing backup");
    }

    @Test
    void updatingOrMovingOldTasksRaisesNoAlarm() {
        steps.deploy("web good:1 replicas=3");
        world.settle(Duration.ofHours(1));
        steps.deploy("web good:2 replicas=3");
        world.settle(Duration.ofHours(1));
        // The old tasks keep serving while their replacements find no node.
        setAvailability(Node.Availability.DRAIN);
        world.settle(Duration.ofHours(1));
        steps.accepted(new OperatorCommand.Drain(0, false));
        scenario.finish();
        assertThat(webhook.queue()).isEmpty();
    }

    @Test
    void anUnhealthyReplicaIsReportedWithoutTheOutputOfItsCheck() {
        steps.deploy("web good:1");
        Task task = world.tasks().getFirst();
        var status = new Status(
                Phase.RUNNING,
                world.now,
                TaskActivity.routine("started"),
                Optional.of(new TaskError.Unhealthy("password=hunter2")),
                Optional.empty(),
                Optional.empty(),
                Optional.of(world.now),
                List.of(),
                false,
                List.of(),
                new TreeMap<>());
        var state = world.state.with(new Change.PutTask(task.reporting(status)));

        assertThat(Problems.of(state, world.now.plusSeconds(60)).active())
                .map(problem -> problem.kind().label() + " " + problem.message())
                .containsExactly("service-degraded 1 of 2 tasks available: task "
                        + task.slot().suffix() + ": unhealthy");
    }

    private void setAvailability(Node.Availability availability) {
        world.state
                .nodes()
                .forEach(node -> world.leader.request(new Change.PutNode(node.with(availability, world.now))));
    }

    private static ServiceSpec job(String image) {
        return SpecBuilder.service("backup")
                .image(image)
                .mode(new Mode.ReplicatedJob(1, 1))
                .restart(new Restart(Restart.Condition.NONE, Duration.ZERO, 0, Duration.ZERO))
                .build()
                .withSchedule(Optional.of(new Schedule(EveryMinute.CRON, "UTC", Schedule.Overlap.SKIP, 1)));
    }

    /** Creates or updates a standalone service. */
    private void put(ServiceSpec spec) {
        var handlers = new Handlers(world);
        var live = world.service(spec.name());
        assertThat(handlers.query(
                        live.isPresent() ? handlers.update(live.get(), spec, false) : handlers.create(spec, false)))
                .as(handlers::refusal)
                .isPresent();
        world.settle(Duration.ofMillis(100));
    }
}
