package io.stackctl.cli;

import static io.stackctl.cli.Samples.START;
import static io.stackctl.cli.Samples.completed;
import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.Samples.TaskBuilder;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.Effect;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Subject;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.PlanCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code up -d --project} for a deploy that takes its services from version 1 to version 2. */
@Tag("slow")
class DetachedUpTest {
    private static final Progress ROLLING = new Progress.Rolling(
            Progress.Direction.FORWARD, START, new CreationOrder(new Revision(100), 0), Optional.empty(), 2);
    private static final Effect REPLACED = new Effect.TasksReplaced(2, Rollout.Order.START_FIRST, 1, false);

    private final FakeCluster cluster = new FakeCluster();
    private Path file = Path.of("");

    @BeforeEach
    void createProject(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("compose.yml"), "name: demo\nservices: {web: {image: 'app:2'}}\n");
        deploys(REPLACED, "web");
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"up -d --project", "--color never up --project --detach", "stack up -d --project demo"})
    void waitsUntilEveryReplicaHasStartedButNotForItsHealth(String line) {
        shows(updating("web", old(1), old(2)));
        shows(updating("web", old(1), fresh(1, Phase.STARTING), old(2)));
        shows(updating("web", fresh(1, Phase.RUNNING), old(2), fresh(2, Phase.STARTING)));
        var run = run(line);
        assertThat(run.err()).contains("containers started in ").doesNotContain("WARNING");
        assertThat(run.out()).isEqualTo("Updating service demo_web\n");
        assertThat(run.code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy -d --project", "deploy -d --project -m up", "up -d -c FILE demo"})
    void otherDetachedDeploysDoNotWait(String line) {
        shows(updating("web", old(1), old(2)));
        var run = run(line.replace("FILE", file.toString()) + " --timeout 1s");
        assertThat(run.err()).isEqualTo(CommandRun.CLUSTER_LINE);
        assertThat(run.code()).isZero();
    }

    @Test
    void theReportSaysWhetherTheContainersHaveStarted() {
        Path report = file.resolveSibling("report.xml");
        shows(updating("web", old(1)));
        assertThat(run("up -d --project --timeout 1s --report junit=" + report).code())
                .isZero();
        assertThat(report).content().contains("name=\"web\"", "<failure");

        shows(updating("web", fresh(1, Phase.STARTING)));
        assertThat(run("up -d --project --report junit=" + report).code()).isZero();
        assertThat(report).content().contains("name=\"web\"").doesNotContain("<failure");
    }

    @Test
    void aReplicaOfTheOldVersionIsAwaited() {
        shows(updating("web", fresh(1, Phase.RUNNING), old(2), fresh(2, Phase.PREPARING)));
        assertKeepsWaiting();
    }

    @Test
    void aContainerThatTheEngineHasYetToStartIsAwaited() {
        shows(updating("web", task(1, Phase.STARTING).version(2)));
        assertKeepsWaiting();
        shows(updating("web", fresh(1, Phase.STARTING)));
        assertStarts();
    }

    @Test
    void aDependencyThatMustBeHealthyIsAwaitedEvenIfItsDependentIsUnchanged() {
        deploys(REPLACED, "db");
        ServiceState web = dependingOn("db", Condition.HEALTHY);
        shows(web, updating("db", fresh(1, Phase.STARTING)));
        assertKeepsWaiting();
        shows(web, updating("db", fresh(1, Phase.RUNNING)));
        assertStarts();
    }

    @Test
    void aOneOffServiceMustCompleteOnlyIfAnotherDependsOnThat() {
        deploys(REPLACED, "migrate");
        shows(oneOff(false, fresh(1, Phase.RUNNING)));
        assertStarts();
        cluster.states.clear();
        shows(oneOff(true, fresh(1, Phase.RUNNING)));
        assertKeepsWaiting();
        shows(oneOff(true, completed(1).version(2)));
        assertStarts();
    }

    @Test
    void theEarlierRunOfAOneOffServiceDoesNotCount() {
        deploys(new Effect.Scaled(0, 1), "migrate");
        shows(oneOff(true, completed(1).version(2).born(50).at(START.minusSeconds(60))));
        assertKeepsWaiting();
    }

    @Test
    void aServiceThatStillHasItsOldSpecAfterThePreDeployCommandIsAwaited() {
        shows(service("web").task(old(1)).task(old(2)).build());
        assertKeepsWaiting();
    }

    @Test
    void aServiceThatDoesNotExistYetIsAwaited() {
        shows();
        assertKeepsWaiting();
    }

    @Test
    void tasksThatTheDeployKeepsCountAsStarted() {
        deploys(new Effect.Scaled(1, 2), "web");
        shows(updating("web", old(1), fresh(2, Phase.STARTING)));
        assertStarts();
    }

    @Test
    void anUnchangedProjectReturnsAtOnceUnlessAnEarlierDeployIsStillStartingIt() {
        deploys(REPLACED);
        shows(updating("web", old(1), old(2)));
        assertKeepsWaiting();
        cluster.states.add(status(
                102,
                StackPhase.SETTLED,
                service("web").task(old(1)).task(old(2)).build()));
        assertThat(run("up -d --project").err()).contains("nothing to change").doesNotContain("WARNING");
    }

    @Test
    void aFailedReleaseEndsAsAWaitingDeployDoes() {
        var rolledBack = service("web")
                .progress(new Progress.RolledBack(new RolloutCause.Unrecognized("1 of 2 tasks failed", false), START));
        cluster.states.add(status(105, StackPhase.ROLLED_BACK, rolledBack.build()));

        var run = run("up -d --project --quiet");

        assertThat(run.err()).contains("failed and was rolled back").doesNotContain("stopped waiting");
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).isEqualTo(run("deploy --project --quiet").err());
    }

    @Test
    void theWarningIsPartOfTheJsonProgress() {
        shows(updating("web", old(1)));

        assertThat(run("up -d --project --timeout 1s --progress json").err().lines())
                .allMatch(line -> line.startsWith("{"))
                .anyMatch(line -> line.contains("WARNING: "));
    }

    @Test
    void aContainerThatStaysUnhealthyDoesNotHoldUpTheScriptUntilTheReleaseFails() {
        shows(updating("web", old(1), fresh(1, Phase.STARTING).at(START.minusSeconds(120)), old(2)));
        var run = run("up -d --project");
        assertThat(run.err()).contains("WARNING: ", "start once web is healthy");
        assertThat(run.code()).isZero();
        assertKeepsWaiting();
    }

    @Test
    void anUnhealthyContainerThatHoldsUpNothingDoesNotEndTheWait() {
        deploys(REPLACED, "search", "migrate");
        ServiceState search = updating("search", fresh(1, Phase.STARTING).at(START.minusSeconds(120)));
        shows(search, oneOff(true, fresh(1, Phase.RUNNING)));
        shows(search, oneOff(true, completed(1).version(2)));

        assertThat(run("up -d --project").err())
                .contains("containers started in ")
                .doesNotContain("WARNING");
    }

    @Test
    void anUnhealthyContainerEndsTheWaitForItsDependent() {
        deploys(REPLACED, "db", "web");
        ServiceState web = updating("web", old(1));
        var dependencies = new Dependencies(new TreeMap<>(Map.of("db", Condition.STARTED)));
        shows(
                updating("db", fresh(1, Phase.STARTING).at(START.minusSeconds(120))),
                withSpec(web, web.spec().withDependencies(Optional.of(dependencies))));

        assertThat(run("up -d --project").err()).contains("WARNING: ", "start once db is healthy");
    }

    @Test
    void aTaskWithoutANodeDoesNotHoldUpAScriptThatAddsTheNodeNext() {
        String reason = "no suitable node (scheduling constraints not satisfied on 2 nodes)";
        TaskBuilder pending = fresh(1, Phase.NEW).on(Optional.empty()).waiting(reason);
        shows(updating("web", pending.at(START.minusSeconds(120))));
        // Ends a wait that does not give up.
        cluster.states.add(status(
                105,
                StackPhase.SETTLED,
                service("web").task(old(1)).task(old(2)).build()));

        var run = run("up -d --project");

        assertThat(run.err()).contains("WARNING: ", "a task of web has had no suitable node for 2m");
        assertThat(run.code()).isZero();
    }

    private void assertStarts() {
        assertThat(run("up -d --project --timeout 30s").err())
                .contains("containers started in ")
                .doesNotContain("WARNING");
    }

    private void assertKeepsWaiting() {
        var run = run("up -d --project --timeout 1s");
        assertThat(run.err()).contains("WARNING: stopped waiting for the containers of demo to start: timeout after 1");
        assertThat(run.code()).isZero();
    }

    private CommandRun run(String line) {
        return CommandRun.inProject(cluster, file, "", line.split(" "));
    }

    private void deploys(Effect effect, String... services) {
        var reply = cluster.deployed.toBuilder().clearSteps().setChanged(services.length > 0);
        var specs = new TreeMap<String, SpecKey>();
        for (String name : services) {
            var subject = new Subject(ObjectKind.SERVICE, "demo_" + name, "sid-" + name);
            reply.addSteps(PlanCodec.toMessage(new PlanStep.Change(subject, List.of(), effect)));
            specs.put(name, new SpecKey(new ServiceId("sid-" + name), new SpecVersion(2)));
        }
        cluster.deployed = reply.build();
        cluster.revisions.clear();
        cluster.revisions.add(new StackRevision(
                43,
                START,
                "tester",
                "",
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(specs),
                List.of(),
                List.of(),
                List.of(),
                StackRevision.Result.ROLLING,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                new RevisionOrigin.Requested(),
                Immutable.emptyMap(),
                List.of()));
    }

    private void shows(ServiceState... services) {
        cluster.states.add(status(100 + cluster.states.size(), StackPhase.ROLLING, services));
    }

    private static TaskBuilder old(int slot) {
        return serving(slot).born(50);
    }

    private static TaskBuilder fresh(int slot, Phase phase) {
        TaskBuilder task = task(slot, phase).version(2);
        return phase == Phase.STARTING ? task.processStarted() : task;
    }

    /** One task stands for one replica, and more tasks for two replicas. */
    private static ServiceState updating(String name, TaskBuilder... tasks) {
        var service = service(name).version(2).progress(ROLLING).mode(new Mode.Replicated(Math.min(tasks.length, 2)));
        List.of(tasks).forEach(service::task);
        return service.build();
    }

    private static ServiceState oneOff(boolean awaited, TaskBuilder task) {
        var service = service("migrate")
                .version(2)
                .progress(ROLLING)
                .mode(new Mode.Replicated(1))
                .restart(Restart.Condition.NONE)
                .task(task)
                .build();
        return withSpec(service, ProjectLifecycle.withLifecycleLabel(service.spec(), awaited));
    }

    private static ServiceState dependingOn(String name, Condition condition) {
        var web = service("web").task(old(1)).task(old(2)).build();
        var dependencies = new Dependencies(new TreeMap<>(Map.of(name, condition)));
        return withSpec(web, web.spec().withDependencies(Optional.of(dependencies)));
    }

    private static ServiceState withSpec(ServiceState service, ServiceSpec spec) {
        return new ServiceState(
                service.service(),
                spec,
                service.tasks(),
                service.stackName(),
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                List.of());
    }
}
