package io.stackctl.cli;

import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.outage.Downtime;
import io.stackctl.outage.Outage;
import io.stackctl.plan.Drift;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.Subject;
import io.stackctl.rehearsal.Forecast;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Rollout;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.DowntimeCodec;
import io.stackctl.wire.ForecastCodec;
import io.stackctl.wire.LegacyText;
import io.stackctl.wire.PlanCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the diff, history and rollback commands. */
class RevisionCommandsTest {
    private static final String COMMIT = "0123456789abcdef0123456789abcdef01234567";

    @TempDir
    private Path directory = Path.of("");

    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void writeFile() throws IOException {
        Files.writeString(file(), "services:\n  web:\n    image: app:1\n");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Path file() {
        return directory.resolve("docker-compose.yml");
    }

    private CommandRun diff(String... options) {
        var words = new java.util.ArrayList<>(List.of("diff", "-c", file().toString()));
        words.addAll(List.of(options));
        words.add("demo");
        return CommandRun.of(cluster, words.toArray(String[]::new));
    }

    private void plan(PlanStep... steps) {
        cluster.plan = PlanCodec.toMessage(new StackPlan(
                "demo",
                "7d1c0a52b1e94f30",
                42,
                steps.length == 0 ? 42 : 43,
                List.of(steps),
                List.of(
                        new Drift("worker", Optional.of(changed("deploy.replicas", "4", "6"))),
                        new Drift("mail", Optional.empty())),
                new PlacementPreview(List.of(new PlacementPreview.NodeCount("node-a", 2)), List.of()),
                List.of()));
    }

    private static FieldChange changed(String path, String before, String after) {
        return new FieldChange(path, Optional.of(before), Optional.of(after), false, true);
    }

    private static Subject subject(ObjectKind kind, String name) {
        return new Subject(kind, name);
    }

    private void examplePlan() {
        plan(
                new PlanStep.NewVersion(
                        subject(ObjectKind.CONFIG, "demo_nginx.conf"), "91bc", "3f2a", List.of("web"), List.of()),
                new PlanStep.Remove(subject(ObjectKind.SERVICE, "demo_cron"), 2, PlanStep.Remove.Reason.PRUNED),
                new PlanStep.Change(
                        subject(ObjectKind.SERVICE, "demo_web"),
                        List.of(
                                new FieldChange(
                                        "environment DB_PASSWORD", Optional.of("***"), Optional.of("***"), true, true),
                                changed("image", "web:1", "web:2")),
                        new Effect.TasksReplaced(6, Rollout.Order.START_FIRST, 2, false)));
    }

    @Test
    void aDiffReportsFieldsEffectsVersionsDriftAndPlacement() {
        examplePlan();
        var run = diff();
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isZero();
        assertThat(run.out().lines())
                .containsExactly(
                        "demo  revision 42 -> 43 (not applied)",
                        "~ config nginx.conf      content changed; used by web",
                        "    (to see the changed lines, add --show-contents)",
                        "- service cron           2 tasks stopped (no longer in the compose file; --prune)",
                        "~ service web            6 tasks replaced, start-first, 2 at a time",
                        "    environment DB_PASSWORD  (value changed, hidden)",
                        "    image        web:1 -> web:2",
                        "! drift: worker deploy.replicas is 6 in the cluster, 4 in revision 42",
                        "! drift: mail was removed manually, but is part of revision 42",
                        "Placement: estimated (node-a 2)",
                        "! not checked: the order, nodes, pending tasks and downtime of this rollout, because the manager is older than version 1.4",
                        "Plan: 0 to create, 2 to change (6 tasks restart), 1 to remove.   plan 7d1c0a52b1e94f30");
    }

    private void forecast(Forecast.Extent extent, boolean nodesMayDiffer, Forecast.TaskChanges... services) {
        cluster.plan = cluster.plan.toBuilder()
                .setForecast(ForecastCodec.toMessage(new Forecast(extent, List.of(services), nodesMayDiffer)))
                .build();
    }

    private static PlanStep change(String service, Effect effect) {
        return new PlanStep.Change(subject(ObjectKind.SERVICE, service), List.of(changed("image", "a", "b")), effect);
    }

    @Test
    void headlinesAndTotalsIncludeScalingAndTheEffectiveOrder() {
        plan(
                change("demo_api", new Effect.TasksReplaced(3, Rollout.Order.START_FIRST, 1, true)),
                change("demo_web", new Effect.TasksReplaced(2, Rollout.Order.STOP_FIRST, 2, false)));
        forecast(
                Forecast.Extent.COMPLETE,
                true,
                new Forecast.TaskChanges("demo_api", 0, 3, 0, 1, false),
                new Forecast.TaskChanges("demo_web", 0, 2, 3, 2, false));

        assertThat(diff().out())
                .contains(
                        "3 tasks replaced, start-first (1 stops first for lack of room), 1 at a time\n",
                        "3 tasks removed, 2 replaced together, stop-first\n",
                        "Placement: ok (node-a 2); the nodes may differ",
                        "2 to change (5 tasks restart, 3 removed)");
        assertThat(diff("-o", "json").out()).contains("\"result\": \"complete\"", "\"stopped_first\": 1");
    }

    @Test
    void aGlobalServiceThatLosesAllNodesIsNotPlacedOk() {
        plan(change("demo_edge", new Effect.Scaled(3, 0)));
        forecast(Forecast.Extent.COMPLETE, false, new Forecast.TaskChanges("demo_edge", 0, 0, 3, 0, true));

        assertThat(diff().out())
                .contains("no available node matches the constraints of edge; its 3 tasks would stop")
                .doesNotContain("Placement: ok");
    }

    @Test
    void aPlanThatWasNotRehearsedSaysSo() {
        examplePlan();
        forecast(Forecast.Extent.TOO_LARGE, false, new Forecast.TaskChanges("demo_web", 0, 6, 0, 0, false));

        assertThat(diff().out()).contains("Placement: estimated (node-a 2)", "! not checked: the order, nodes");
        assertThat(diff("-o", "json").out()).contains("\"checked\": false");
    }

    @Test
    void aRolloutThatStallsIsNotPlacedOk() {
        examplePlan();
        forecast(Forecast.Extent.STALLED, false);

        assertThat(diff().out()).contains("Placement: incomplete (node-a 2)\n! the rollout would not finish");
    }

    @Test
    void aPlanWithoutARevisionHasTheWarningsOfItsForecast() {
        var placement = new PlacementPreview(List.of(), List.of(new PlacementPreview.Waiting("web", 1, "no node")));
        cluster.plan =
                PlanCodec.toMessage(new StackPlan("demo", "7d1c", 42, 42, List.of(), List.of(), placement, List.of()));
        forecast(Forecast.Extent.BUSY, false);

        assertThat(diff().out()).contains("! placement: 1 task of web would stay pending: no node", "! not checked:");
    }

    @Test
    void everyFormatAnnouncesDowntime() {
        examplePlan();
        var outage = new Outage(
                "web",
                Outage.Kind.DOWN,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Outage.Remedy.START_FIRST),
                Optional.empty());
        cluster.plan = cluster.plan.toBuilder()
                .setDowntime(DowntimeCodec.toMessage(new Downtime(true, List.of(outage))))
                .build();

        String line = "! downtime: web is down until its new task is ready; order: start-first avoids that\n";
        assertThat(diff().out()).contains(line);
        assertThat(diff("-o", "markdown").out()).contains(line);
        assertThat(diff("-o", "json").out())
                .contains(
                        "\"checked\": true", "\"kind\": \"down\"", "\"remedy\": \"start-first\"", "\"network\": null");
    }

    @Test
    void theExitCodeReportsChangesOnlyWhenRequested() {
        examplePlan();
        assertThat(diff("--exit-code").code()).isEqualTo(2);
        plan();
        assertThat(diff("--exit-code").code()).isZero();
        assertThat(diff().out()).startsWith("demo  revision 42, nothing to change\n");
    }

    @Test
    void otherFormatsReportTheSame() {
        examplePlan();
        assertThat(diff("-o", "json").out())
                .contains(
                        "\"plan\": \"7d1c0a52b1e94f30\"",
                        "\"tasks_replaced\": 6",
                        "\"action\": \"new-version\"",
                        "\"removed\": true");
        assertThat(diff("-o", "markdown").out())
                .contains("```diff", "! service web", "- service cron", "content changed; used by web")
                .doesNotContain("3f2a", "91bc");
    }

    @Test
    void whatWasReviewedAndHowItShallGoReachTheManager() throws IOException {
        Files.createDirectories(directory.resolve(".git/refs/heads"));
        Files.writeString(directory.resolve(".git/HEAD"), "ref: refs/heads/main\n");
        Files.writeString(directory.resolve(".git/refs/heads/main"), COMMIT + "\n");
        CommandRun.of(
                cluster,
                "deploy",
                "-d",
                "-c",
                file().toString(),
                "--plan",
                "7d1c",
                "-m",
                "release",
                "--on-failure",
                "pause",
                "--keep",
                "3",
                "demo");
        var request = cluster.deploys.getFirst();
        assertThat(request.getPlanId()).isEqualTo("7d1c");
        assertThat(request.getMessage()).isEqualTo("release");
        assertThat(request.getOnFailure().name()).isEqualTo("STACK_ON_FAILURE_PAUSE");
        assertThat(request.getKeep()).isEqualTo(3);
        assertThat(request.getGitRevision()).isEqualTo(COMMIT);
    }

    @Test
    void historyListsTheRevisionsNewestFirst() {
        cluster.revisions.add(revision(42, Optional.empty(), StackRevision.Result.SETTLED));
        cluster.revisions.add(revision(43, Optional.of(41L), StackRevision.Result.ROLLING));
        var run = CommandRun.of(cluster, "history", "demo");
        assertThat(run.code()).isZero();
        assertThat(run.out().lines().toList().get(0)).matches("REVISION +WHEN +WHO +GIT +RESULT +MESSAGE +CALLER");
        assertThat(run.out().lines().toList().get(1)).startsWith("43 ").contains("rolling (restores 41)");
        assertThat(run.out().lines().toList().get(2))
                .startsWith("42 ")
                .contains("2 minutes ago", "alice", "0123456789ab ", "settled", "a message");
        assertThat(CommandRun.of(cluster, "history", "dmo").err()).contains("nothing found in stack: dmo");
    }

    private static StackRevision revision(long number, Optional<Long> restores, StackRevision.Result result) {
        return revision(number, restores, result, "a message");
    }

    private static StackRevision revision(
            long number, Optional<Long> restores, StackRevision.Result result, String message) {
        return new StackRevision(
                number,
                Samples.START,
                "alice",
                message,
                Optional.of(COMMIT),
                restores,
                RevisionServices.of(new TreeMap<>()),
                List.of(),
                List.of(),
                List.of(),
                result,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                LegacyText.revisionOrigin(number, message, restores.isPresent()),
                Immutable.emptyMap(),
                List.of());
    }

    @Test
    void aRollbackNamesItsRevisionAndTheBackupOfTheUndoneDeploy() {
        cluster.revisions.add(revision(41, Optional.empty(), StackRevision.Result.SETTLED, "(backup 11111111)"));
        cluster.revisions.add(revision(42, Optional.empty(), StackRevision.Result.SETTLED, "v2 (backup 0a1b2c3d)"));
        cluster.revisions.add(revision(43, Optional.of(41L), StackRevision.Result.ROLLING));
        var run = CommandRun.of(cluster, "rollback", "--detach", "demo");
        assertThat(run.code()).isZero();
        assertThat(run.err())
                .contains(
                        "restoring revision 41 as revision 43; data in volumes stays as it is",
                        "stackctl backup restore --id 0a1b2c3d demo")
                .doesNotContain("11111111");
    }

    @Test
    void aRollbackThatWasNotRehearsedSaysSoAndNeverAdvisesAnotherTry() {
        cluster.revisions.add(revision(43, Optional.of(41L), StackRevision.Result.ROLLING));
        plan(newImage("demo_web", 2), newImage("demo_report", 0));
        cluster.deployed = cluster.deployed.toBuilder()
                .addAllSteps(cluster.plan.getStepsList())
                .build();

        assertThat(CommandRun.of(cluster, "rollback", "--detach", "demo").err())
                .contains("2 tasks replaced, stop-first", "no task replaced", "too old to rehearse a rollback")
                .doesNotContain("0 tasks");

        forecast(Forecast.Extent.BUSY, false);
        cluster.deployed =
                cluster.deployed.toBuilder().setRollbackPlan(cluster.plan).build();

        assertThat(CommandRun.of(cluster, "rollback", "--detach", "demo").err())
                .contains("the manager is busy with other plans")
                .doesNotContain("try again");
    }

    private static PlanStep newImage(String service, int tasks) {
        return new PlanStep.Change(
                subject(ObjectKind.SERVICE, service),
                List.of(changed("image", "web:2", "web:1")),
                new Effect.TasksReplaced(tasks, Rollout.Order.STOP_FIRST, 1, false));
    }

    @Test
    void aRollbackThatWasRequestedIsASuccessWhenEverythingIsBack() {
        cluster.states.add(status(
                101,
                StackPhase.ROLLED_BACK,
                service("web")
                        .progress(new Progress.RolledBack(
                                new RolloutCause.Unrecognized("on request", false), Samples.START))
                        .task(serving(1))
                        .task(serving(2))
                        .build()));
        var run = CommandRun.of(cluster, "rollback", "--progress", "plain", "--to", "41", "-m", "slow", "demo");
        assertThat(run.code()).isZero();
        var request = cluster.rollbacks.getFirst();
        assertThat(request.getTo()).isEqualTo(41);
        assertThat(request.getMessage()).isEqualTo("slow");
        assertThat(request.getAuthor()).isEqualTo("tester");
    }

    @Test
    void onlyJsonRepeatsHonoredKeysAndTheImageLabelForAnUpdate() throws IOException {
        Files.writeString(file(), "services: {web: {image: app, privileged: true}}");
        var web = subject(ObjectKind.SERVICE, "demo_web");
        plan(new PlanStep.Create(web, 1));
        assertThat(diff().out()).contains("Note: applied here, but ignored by docker stack: privileged of web");

        plan(new PlanStep.Change(
                web,
                List.of(changed("deploy.labels com.docker.stack.image", "a", "b"), changed("image", "a", "b")),
                new Effect.InPlace()));
        assertThat(diff().out())
                .containsOnlyOnce("a -> b")
                .doesNotContain("ignored by docker stack", "com.docker.stack.image");
        assertThat(diff("-o", "json").out()).contains("now honoured", "com.docker.stack.image");
    }
}
