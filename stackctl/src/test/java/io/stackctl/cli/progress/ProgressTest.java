package io.stackctl.cli.progress;

import static io.stackctl.cli.Samples.START;
import static io.stackctl.cli.Samples.completed;
import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Subject;
import io.stackctl.report.Expectation;
import io.stackctl.report.StackStatus;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.view.StackPhase;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final String IMAGES = "image hub.example/web:v1.4.1 -> hub.example/web:v1.4.2";
    private static final Expectation EXPECTED = new Expectation(
            new Revision(100),
            43,
            true,
            List.of(
                    new PlanStep.Change(
                            new Subject(ObjectKind.SERVICE, "demo_web", "sid-web"),
                            List.of(new FieldChange(
                                    "image",
                                    Optional.of("hub.example/web:v1.4.1@sha256:9f"),
                                    Optional.of("hub.example/web:v1.4.2"),
                                    false,
                                    true)),
                            new Effect.TasksReplaced(2, Rollout.Order.START_FIRST, 1, false)),
                    new PlanStep.Keep(
                            new Subject(ObjectKind.SERVICE, "demo_redis", "sid-redis"),
                            PlanStep.Keep.Reason.UNCHANGED)));
    private static final Progress FORWARD = new Progress.Rolling(
            Progress.Direction.FORWARD, START, new CreationOrder(new Revision(100), 0), Optional.empty(), 2);

    private static final StackStatus STARTING = status(
            101,
            StackPhase.ROLLING,
            service("web")
                    .checked()
                    .version(2)
                    .progress(FORWARD)
                    .task(serving(1).version(2))
                    .task(task(2, Phase.STARTING).version(2))
                    .build(),
            service("redis").mode(new Mode.Replicated(1)).task(serving(1)).build(),
            service("api")
                    .mode(new Mode.Replicated(3))
                    .task(task(1, Phase.NEW).on(Optional.empty()).waiting("no suitable node (2 nodes: no memory)"))
                    .build(),
            service("old").removing().task(serving(1)).build());

    private static final StackStatus LATER = status(
            105,
            StackPhase.ROLLING,
            service("web")
                    .checked()
                    .version(2)
                    .progress(FORWARD)
                    .task(serving(1).version(2))
                    .task(serving(2).version(2))
                    .build(),
            service("redis").mode(new Mode.Replicated(1)).task(serving(1)).build(),
            service("api")
                    .mode(new Mode.Replicated(3))
                    .task(task(1, Phase.FAILED)
                            .desired(Desired.SHUTDOWN)
                            .failed("task: non-zero exit (1)", 1, Duration.ofMillis(2300)))
                    .build(),
            service("init")
                    .mode(new Mode.Replicated(1))
                    .restart(Restart.Condition.NONE)
                    .task(completed(1))
                    .build());

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(bytes, true, StandardCharsets.UTF_8);

    private List<String> printed() {
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void aViewHasOneLineForEachServiceWithItsCountsAndWhatIsMissing() {
        assertThat(StackView.of(STARTING, EXPECTED).lines(Optional.of(Duration.ofSeconds(591))))
                .containsExactly(
                        "demo  revision 42 -> 43   timeout 9m51s",
                        " ⏸ api    0/3 waiting                     task 1: pending (no suitable node (2 nodes: no memory))",
                        " ⠹ old    1/2 removing                    1 task left",
                        " · redis  unchanged",
                        " ⠹ web    1/2 starting (1 of 2 updated)   " + IMAGES
                                + "   task 2 on node-b: starting (its node has not reported what it waits for)");
    }

    @Test
    void aServiceThatIsDoneShowsItsChangesAndHowLongTheyTook() {
        assertThat(StackView.of(LATER, EXPECTED).lines(Optional.empty()))
                .contains(" ✔ web    2/2 healthy     " + IMAGES + "   start-first   7.1s")
                .contains(" ✔ init   1/1 completed   10s");
    }

    @Test
    void aTaskThatRunsWithSomethingWrongReportsIt() {
        var wrong = "nothing in the container is listening on port 80";
        var status = status(
                101,
                StackPhase.SETTLED,
                service("web").task(serving(1)).task(serving(2).error(wrong)).build());
        assertThat(StackView.of(status, EXPECTED).lines(Optional.empty()))
                .anySatisfy(line -> assertThat(line).endsWith("task 2 on node-b: " + wrong));
        assertThat(ProgressEvents.between(Optional.of(STARTING), status, EXPECTED))
                .extracting(ProgressEvent::text)
                .anySatisfy(text -> assertThat(text).endsWith(", but " + wrong));
    }

    @Test
    void aWarningThatAServingTaskGetsLaterIsReportedOnce() {
        var lost = "not listening on port 9100, which the previous task served";
        var serves =
                status(100, StackPhase.SETTLED, service("web").task(serving(1)).build());
        var warned = status(
                101,
                StackPhase.SETTLED,
                service("web").task(serving(1).warning(lost)).build());

        assertThat(ProgressEvents.between(Optional.of(serves), warned, EXPECTED))
                .extracting(ProgressEvent::plainText)
                .singleElement()
                .asString()
                .startsWith("task 1 ")
                .endsWith("  warning: " + lost);
        assertThat(ProgressEvents.between(Optional.of(warned), warned, EXPECTED))
                .isEmpty();
    }

    @Test
    void whatTheEngineDroppedStandsBesideTheTask() {
        var dropped = "Your kernel does not support memory limit capabilities. Limitation discarded.";
        var status = status(
                101,
                StackPhase.SETTLED,
                service("web")
                        .task(serving(1))
                        .task(serving(2).warning(dropped))
                        .build());
        assertThat(StackView.of(status, EXPECTED).lines(Optional.empty()))
                .anySatisfy(line -> assertThat(line).endsWith("task 2 on node-b: " + dropped));
        assertThat(ProgressEvents.between(Optional.of(STARTING), status, EXPECTED))
                .extracting(ProgressEvent::text)
                .anySatisfy(text -> assertThat(text).endsWith(", but " + dropped));
    }

    @Test
    void whatHappenedBetweenTwoStatesIsReportedOnceInTheOrderOfServicesAndSlots() {
        assertThat(ProgressEvents.between(Optional.of(STARTING), LATER, EXPECTED))
                .extracting(event -> event.service() + ": " + event.plainText())
                .containsExactly(
                        "api: FAILED task 1 node-b: exit 1 after 2.3s",
                        "init: task 1 node-b  completed (10s)",
                        "web: task 2 node-b  starting -> healthy (7.1s)",
                        "web: 2 of 2 updated");
        assertThat(ProgressEvents.between(Optional.of(LATER), LATER, EXPECTED)).isEmpty();
    }

    @Test
    void failuresFromBeforeTheDeployAreNotReported() {
        var old = status(
                101,
                StackPhase.ROLLING,
                service("web")
                        .task(task(1, Phase.FAILED)
                                .desired(Desired.SHUTDOWN)
                                .error("boom")
                                .born(50))
                        .task(task(2, Phase.FAILED).desired(Desired.SHUTDOWN).error("bang"))
                        .build());
        assertThat(ProgressEvents.between(Optional.empty(), old, EXPECTED))
                .extracting(ProgressEvent::plainText)
                .containsExactly(IMAGES, "FAILED task 2 node-b: bang");
    }

    @Test
    void aRollbackIsReportedWithItsReason() {
        var back = new Progress.Rolling(
                Progress.Direction.BACK,
                START,
                new CreationOrder(new Revision(110), 0),
                Optional.of(new RolloutCause.Unrecognized("1 of 2 tasks failed", false)),
                2);
        var status =
                status(110, StackPhase.ROLLING, service("web").progress(back).build());
        assertThat(ProgressEvents.between(Optional.of(STARTING), status, EXPECTED))
                .extracting(ProgressEvent::text)
                .containsOnlyOnce("rolling back: 1 of 2 tasks failed");
    }

    @Test
    void plainProgressPrintsWholeLinesAndAHeartbeat() {
        var plain = new PlainProgress(err, "demo", TimeZone.getTimeZone("UTC"), false);
        plain.show(StackView.of(STARTING, EXPECTED), List.of(), START, Optional.of(Duration.ofMinutes(10)));
        plain.tick(START.plusSeconds(29), Optional.empty());
        plain.tick(START.plusSeconds(30), Optional.empty());
        var events = ProgressEvents.between(Optional.of(STARTING), LATER, EXPECTED);
        plain.show(StackView.of(LATER, EXPECTED), events, START.plusSeconds(31), Optional.empty());
        plain.showFailure(events.getFirst(), List.of("  | panic: missing REDIS_URL"), START.plusSeconds(31));
        plain.showMessage("converged in 38.2s", START.plusSeconds(38));
        assertThat(printed())
                .containsExactly(
                        "12:00:00 demo           revision 42 -> 43   timeout 10m",
                        "12:00:30 demo           still waiting: api 0/3, task 1: pending (no suitable node (2 nodes: no"
                                + " memory)); old 1/2, 1 task left; web 1/2 (1 of 2 updated), task 2 on node-b: starting (its node has not reported what it waits for)"
                                + " (30s since last change)",
                        "12:00:31 demo/init      task 1 node-b  completed (10s)",
                        "12:00:31 demo/web       task 2 node-b  starting -> healthy (7.1s)",
                        "12:00:31 demo/web       2 of 2 updated",
                        "12:00:31 demo/api       FAILED task 1 node-b: exit 1 after 2.3s",
                        "12:00:31 demo/api         | panic: missing REDIS_URL",
                        "12:00:38 demo           converged in 38.2s");
    }

    @Test
    void liveProgressDrawsInPlaceAndCutsLinesToTheWidth() {
        var live = new LiveProgress(err, "demo", false, () -> 30);
        live.show(StackView.of(STARTING, EXPECTED), List.of(), START, Optional.empty());
        live.tick(START, Optional.empty());
        live.end();
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .contains(" · redis  unchanged\n")
                .contains(" ⏸ api    0/3 waiting\n     task 1: pending (no\n     suitable node (2 nodes:…\n")
                .contains("\u001b[12A\r\u001b[J");
    }

    @Test
    void jsonProgressPrintsAnObjectALineAndNoStateTwice() {
        var json = new JsonProgress(err, "demo");
        var view = StackView.of(LATER, EXPECTED);
        json.show(view, List.of(), START, Optional.empty());
        json.show(view, List.of(), START, Optional.empty());
        json.showMessage("converged", START);
        assertThat(printed()).hasSize(2);
        assertThat(printed().getFirst())
                .startsWith("{\"time\":\"2026-11-21T12:00:00Z\",\"stack\":\"demo\",\"kind\":\"state\",\"services\":[{")
                .contains("{\"name\":\"web\",\"mark\":\"done\",\"done\":2,\"wanted\":2,\"state\":\"healthy\"");
    }

    @Test
    void quietProgressReportsOnlyFailures() {
        var quiet = new QuietProgress(err, "demo");
        var events = ProgressEvents.between(Optional.of(STARTING), LATER, EXPECTED);
        quiet.show(StackView.of(LATER, EXPECTED), events, START, Optional.empty());
        quiet.showMessage("converged", START);
        quiet.showFailure(events.getFirst(), List.of("  | panic"), START);
        assertThat(printed()).containsExactly("api: FAILED task 1 node-b: exit 1 after 2.3s", "  | panic");
    }

    @Test
    void onlyTheTerminalSaysThatASurplusTaskIsStopping() {
        var web =
                service("web").task(serving(1)).task(serving(2)).task(serving(3).desired(Desired.REMOVE));
        var view = StackView.of(status(101, StackPhase.SETTLED, web.build()), EXPECTED);

        new JsonProgress(err, "demo").show(view, List.of(), START, Optional.empty());
        assertThat(printed().getLast()).contains("3/2").doesNotContain("stopping");
        assertThat(view.waitingFor()).isEmpty();

        var live = new LiveProgress(err, "demo", false, () -> 200);
        live.show(view, List.of(), START, Optional.empty());
        live.end();
        assertThat(printed().getLast()).startsWith(" ✔ web  3/2 running (1 stopping)");
    }

    @Test
    void theLastFrameHasNoRestartCountdown() {
        var web =
                service("web").task(task(1, Phase.READY).desired(Desired.READY).restart(2, START.plusSeconds(64)));
        var view = StackView.of(status(101, StackPhase.ROLLING, web.build()), EXPECTED);
        var live = new LiveProgress(err, "demo", false, () -> 200);

        live.show(view, List.of(), START, Optional.empty());
        assertThat(printed().getLast()).contains("(restart 2 in 4");

        live.end();
        assertThat(printed().getLast()).endsWith("(waiting for restart 2)");
    }
}
