package io.stackctl.cli.progress;

import static io.stackctl.cli.Samples.START;
import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.Samples.ServiceBuilder;
import io.stackctl.cli.Samples.TaskBuilder;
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
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.ReleaseReport;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.StackStatus;
import io.stackctl.report.WaitAdvice;
import io.stackctl.spec.Rollout;
import io.stackctl.view.StackPhase;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UpdateProgressTest {
    private static final Expectation UPDATE = plan("demo/web:7@sha256:" + "a".repeat(64), "demo/web:2");
    private static final StackStatus FAILING_CHECK =
            updating(task(2, Phase.STARTING).failedCheck("/bin/sh: curl: not found"));

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    private final PlainProgress plain = new PlainProgress(err, "demo", TimeZone.getTimeZone("UTC"), false);

    private static Expectation plan(String from, String to) {
        var image = new FieldChange("image", Optional.of(from), Optional.of(to), false, true);
        var step = new PlanStep.Change(
                new Subject(ObjectKind.SERVICE, "demo_web", "sid-web"),
                List.of(image),
                new Effect.TasksReplaced(2, Rollout.Order.START_FIRST, 1, false));
        return new Expectation(new Revision(100), 43, true, List.of(step));
    }

    private static ServiceBuilder web(Progress.Direction direction) {
        return service("web")
                .checked()
                .version(2)
                .progress(new Progress.Rolling(
                        direction, START, new CreationOrder(new Revision(100), 0), Optional.empty(), 2))
                .task(serving(1).version(2));
    }

    private static StackStatus rolling(ServiceBuilder service) {
        return status(101, StackPhase.ROLLING, service.build());
    }

    private static StackStatus updating(TaskBuilder second) {
        return rolling(web(Progress.Direction.FORWARD).task(second.version(2)));
    }

    private List<String> show(ProgressPrinter printer, StackStatus... statuses) {
        Optional<StackStatus> before = Optional.empty();
        for (StackStatus status : statuses) {
            printer.show(
                    StackView.of(status, UPDATE),
                    ProgressEvents.between(before, status, UPDATE),
                    START,
                    Optional.empty());
            before = Optional.of(status);
        }
        return printed();
    }

    private List<String> printed() {
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void aPipedUpdateShowsItsChangeItsCountAndAFailingCheck() {
        StackStatus notServing = updating(task(2, Phase.RUNNING));

        assertThat(show(
                        plain,
                        updating(task(2, Phase.STARTING)),
                        FAILING_CHECK,
                        FAILING_CHECK,
                        notServing,
                        updating(serving(2))))
                .containsExactly(
                        "12:00:00 demo           revision 42 -> 43",
                        "12:00:00 demo/web       image demo/web:7 -> demo/web:2",
                        "12:00:00 demo/web       task 1 node-b  healthy (7.1s)",
                        "12:00:00 demo/web       1 of 2 updated",
                        "12:00:00 demo/web       task 2 node-b  health check fails: /bin/sh: curl: not found",
                        "12:00:00 demo/web       task 2 node-b  starting -> healthy (7.1s)",
                        "12:00:00 demo/web       2 of 2 updated");
    }

    @Test
    void theWaitForAnOldTaskIsNotShownAsTheNewTasksStart() {
        StackStatus replaced = rolling(web(Progress.Direction.FORWARD)
                .task(task(2, Phase.SHUTDOWN)
                        .desired(Desired.SHUTDOWN)
                        .born(50)
                        .id("old")
                        .at(START.plusSeconds(5)))
                .task(serving(2).version(2).after("old")));

        assertThat(ProgressEvents.between(Optional.of(FAILING_CHECK), replaced, UPDATE))
                .filteredOn(event -> event.text().startsWith("task 2"))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.plainText()).endsWith("healthy (2.1s)");
                    assertThat(event.text()).endsWith("healthy (7.1s)");
                });
    }

    @Test
    void adviceIsShownToPeopleButNotToScripts() {
        var advice = new WaitAdvice("web", WaitAdvice.Topic.DRAIN, "shorten x-drain");

        plain.showAdvice(advice, START);
        new LiveProgress(err, "demo", false, () -> 80).showAdvice(advice, START);
        new JsonProgress(err, "demo").showAdvice(advice, START);
        new QuietProgress(err, "demo").showAdvice(advice, START);

        assertThat(printed())
                .containsExactly("12:00:00 demo/web       note: shorten x-drain", "web  note: shorten x-drain");
    }

    @Test
    void jsonKeepsItsWords() {
        show(new JsonProgress(err, "demo"), FAILING_CHECK, updating(task(2, Phase.RUNNING)), updating(serving(2)));

        assertThat(String.join("\n", printed()))
                .contains("running, not serving yet -> healthy", "\"detail\":\"7 -> 2   start-first   7.1s\"")
                .doesNotContain("updated", "curl", "\"text\":\"\"");
    }

    @Test
    void theLiveViewFitsEightyColumnsWithTheWholeReason() {
        assertThat(show(new LiveProgress(err, "demo", false, () -> 80), FAILING_CHECK))
                .endsWith(
                        " ⠋ web  1/2 starting (1 of 2 updated)   image demo/web:7 -> demo/web:2",
                        "     task 2 on node-b: starting (health check fails: /bin/sh: curl: not found)");
    }

    @Test
    void theExplanationOfAWaitHasTheOutputOfTheCheck() {
        assertThat(new RolloutWaits(FAILING_CHECK, Optional.empty()).lines())
                .singleElement()
                .asString()
                .contains("health check fails: /bin/sh: curl: not found");
    }

    @Test
    void anAnnotationLacksTheOutputOfTheCheck() {
        var report = ReleaseReport.afterTimeout(ReleaseFacts.of(FAILING_CHECK, Optional.empty(), new TreeMap<>()));

        assertThat(String.join("\n", ReportBlock.lines(report, List.of()))).contains("health check fails: /bin/sh");
        assertThat(String.join("\n", ReportBlock.withoutOutput(report)))
                .contains("has not passed its health check")
                .doesNotContain("curl");
    }

    @Test
    void aLongWaitForAnOldTaskIsRepeatedWithItsReasonAtGrowingIntervals() {
        StackStatus status = rolling(web(Progress.Direction.FORWARD)
                .task(task(2, Phase.RUNNING).desired(Desired.SHUTDOWN).born(50).id("old"))
                .task(task(2, Phase.READY).desired(Desired.READY).version(2)));
        show(plain, status.after(Duration.between(status.at(), START.plusSeconds(1))));

        for (int second = 0; second < 600; second++) {
            plain.tick(START.plusSeconds(second), Optional.empty());
        }

        assertThat(printed())
                .filteredOn(line -> line.contains("still waiting"))
                .hasSize(4)
                .allMatch(line -> line.contains("task 2 on node-b: ready (waiting for task old to stop)"));
    }

    @Test
    void theMonitoringPeriodIsAReasonToWait() {
        assertThat(StackView.of(updating(serving(2)), UPDATE).waitingFor())
                .isEqualTo("web 2/2, monitoring the new tasks");
    }

    @Test
    void anAutomaticRollbackShowsTheWayBack() {
        StackStatus back = rolling(web(Progress.Direction.BACK).image("demo/web:7"));

        assertThat(ProgressEvents.between(Optional.of(FAILING_CHECK), back, UPDATE))
                .extracting(ProgressEvent::plainText)
                .containsExactly("rolling back", "image demo/web:2 -> demo/web:7", "1 of 2 rolled back");
    }

    @Test
    void aRolloutThatEndsBeforeTheFirstStatusStillShowsItsCount() {
        var done = new Progress.RolledBack(new RolloutCause.RollbackRequested(Optional.empty()), START);
        StackStatus updated = status(
                101,
                StackPhase.SETTLED,
                service("web").task(serving(1)).task(serving(2)).build());
        StackStatus back = status(
                101,
                StackPhase.SETTLED,
                service("web").progress(done).task(serving(1)).task(serving(2)).build());

        assertThat(ProgressEvents.between(Optional.empty(), updated, UPDATE))
                .extracting(ProgressEvent::plainText)
                .endsWith("2 of 2 updated");
        assertThat(ProgressEvents.between(Optional.empty(), back, UPDATE.forRollback()))
                .extracting(ProgressEvent::plainText)
                .endsWith("2 of 2 rolled back");
        assertThat(ProgressEvents.between(Optional.of(updated), updated, UPDATE))
                .isEmpty();
    }

    @Test
    void aServiceThatTheReleaseHasNotReachedShowsNoCount() {
        StackStatus waiting =
                rolling(service("web").task(serving(1).born(50)).task(serving(2).born(50)));

        assertThat(ProgressEvents.between(Optional.empty(), waiting, UPDATE))
                .extracting(ProgressEvent::plainText)
                .containsExactly("image demo/web:7 -> demo/web:2");
    }

    @Test
    void aRequestedRollbackHasNoFailureMarkWhileOtherServicesAreBusy() {
        var done = new Progress.RolledBack(new RolloutCause.RollbackRequested(Optional.empty()), START);
        StackStatus status =
                rolling(service("web").progress(done).task(serving(1)).task(serving(2)));

        assertThat(StackView.of(status, UPDATE.forRollback()).services())
                .extracting(ServiceView::mark)
                .containsExactly(ServiceView.Mark.DONE);
    }

    @Test
    void aStoredImageHasTheNameThatTheUserWrote() {
        Expectation built = plan(
                "stackctl.internal/web:1@sha256:" + "a".repeat(64), "stackctl.internal/web:2@sha256:" + "b".repeat(64));

        assertThat(PlannedChanges.describe(
                        FAILING_CHECK, FAILING_CHECK.services().getFirst(), built))
                .isEqualTo("image web:1 -> web:2");
    }

    @Test
    void aReportNamesAStoredImageAsTheUserWroteIt() {
        StackStatus status =
                rolling(web(Progress.Direction.FORWARD).image("stackctl.internal/web:2@sha256:" + "b".repeat(64)));
        var report = ReleaseReport.afterTimeout(ReleaseFacts.of(status, Optional.empty(), new TreeMap<>()));

        assertThat(String.join("\n", ReportBlock.lines(report, List.of())))
                .contains("on web:2@bbbbbbbbbbbb")
                .doesNotContain("stackctl.internal");
    }

    @Test
    void digestsAreShortAndAppearOnlyIfTheNamesAreEqual() {
        Expectation repushed = plan("web:1@sha256:" + "a".repeat(64), "web:1@sha256:" + "b".repeat(64));

        assertThat(PlannedChanges.describe(
                        FAILING_CHECK, FAILING_CHECK.services().getFirst(), repushed))
                .isEqualTo("image web:1@sha256:aaaaaaaaaaaa -> web:1@sha256:bbbbbbbbbbbb");
    }

    @Test
    void aDependencyIsMentionedOnceUnlessDetailsAreWanted() {
        String database = "depends_on db: service_healthy";
        StackStatus status = status(
                101,
                StackPhase.ROLLING,
                service("web")
                        .task(task(1, Phase.READY).waiting(database))
                        .task(task(2, Phase.READY).waiting(database))
                        .build(),
                service("worker")
                        .task(task(1, Phase.READY).waiting(database))
                        .task(task(2, Phase.READY).waiting("depends_on cache: service_started"))
                        .build());

        assertThat(show(plain, status))
                .filteredOn(line -> line.contains("pending"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("demo/web", "db"),
                        line -> assertThat(line).contains("demo/worker", "cache"));
        bytes.reset();
        var detailed = new PlainProgress(err, "demo", TimeZone.getTimeZone("UTC"), true);
        assertThat(show(detailed, status))
                .filteredOn(line -> line.contains("pending"))
                .hasSize(4);
    }
}
