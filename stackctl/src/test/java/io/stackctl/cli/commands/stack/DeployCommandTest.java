package io.stackctl.cli.commands.stack;

import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.stackctl.cli.CommandRun;
import io.stackctl.cli.FakeCluster;
import io.stackctl.cli.Samples;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.report.ServiceState;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.PlanActionMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeployCommandTest {
    private static final ServiceState WHOLE =
            service("web").task(serving(1)).task(serving(2)).build();
    private static final ServiceState FAILING = service("web")
            .task(serving(1))
            .task(task(2, Phase.FAILED)
                    .desired(Desired.SHUTDOWN)
                    .failed("task: non-zero exit (1)", 1, Duration.ofMillis(2300)))
            .build();

    @TempDir
    private Path directory = Path.of("");

    private final FakeCluster cluster = new FakeCluster();
    private Path file = Path.of("");

    @BeforeEach
    void writeFile() throws IOException {
        file = directory.resolve("docker-compose.yml");
        Files.writeString(file, "services:\n  web:\n    image: app:1\n    deploy: {replicas: 2}\n");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private CommandRun deploy(String... options) {
        var words = new java.util.ArrayList<>(List.of("deploy", "-c", file.toString(), "--progress", "plain"));
        words.addAll(List.of(options));
        words.add("demo");
        return CommandRun.of(cluster, words.toArray(String[]::new));
    }

    @Test
    void aDeployThatConvergesEndsWithZeroAndPrintsDockersLines() {
        cluster.deployed = cluster.deployed.toBuilder()
                .addSteps(io.stackctl.wire.proto.PlanStepMessage.newBuilder()
                        .setAction(PlanActionMessage.PLAN_ACTION_CREATE)
                        .setKind("service")
                        .setName("demo_web"))
                .addSteps(io.stackctl.wire.proto.PlanStepMessage.newBuilder()
                        .setAction(PlanActionMessage.PLAN_ACTION_CREATE)
                        .setKind("network")
                        .setName("demo_default"))
                .addSteps(io.stackctl.wire.proto.PlanStepMessage.newBuilder()
                        .setAction(PlanActionMessage.PLAN_ACTION_CHANGE)
                        .setKind("service")
                        .setName("demo_api")
                        .setId("abc"))
                .build();
        cluster.states.add(status(100, StackPhase.ROLLING, service("web").build()));
        cluster.states.add(status(101, StackPhase.SETTLED, WHOLE));
        var run = deploy();
        assertThat(run.err()).contains("revision 42 -> 43", "task 1 node-b", "converged in ");
        assertThat(run.out().lines())
                .containsExactly(
                        "Creating network demo_default",
                        "Updating service demo_api (id: abc)",
                        "Creating service demo_web");
        assertThat(run.code()).isZero();
    }

    @Test
    void whatTheManagerWarnsOfStandsOnStderr() {
        cluster.deployed = cluster.deployed.toBuilder().addWarnings("mind this").build();
        var run = deploy("--detach");
        assertThat(run.err()).contains("WARNING: mind this\n");
        assertThat(run.out()).doesNotContain("mind this");
        assertThat(run.code()).isZero();
    }

    @Test
    void warningsComeBeforeWhatIsCreated() {
        cluster.deployed = cluster.deployed.toBuilder()
                .addWarnings("mind this")
                .addSteps(io.stackctl.wire.proto.PlanStepMessage.newBuilder()
                        .setAction(PlanActionMessage.PLAN_ACTION_CREATE)
                        .setKind("service")
                        .setName("demo_web"))
                .build();
        var run = CommandRun.together(cluster, "deploy", "--detach", "-c", file.toString(), "demo");
        assertThat(run.out().lines())
                .containsExactly(CommandRun.CLUSTER_LINE.strip(), "WARNING: mind this", "Creating service demo_web");
    }

    @Test
    void theSpecAndItsOptionsReachTheManager() {
        deploy("--detach", "--prune", "--resolve-image", "never");
        DeployRequest request = cluster.deploys.getFirst();
        assertThat(request.getStack().getServices(0).getName()).isEqualTo("demo_web");
        assertThat(request.getPrune()).isTrue();
        assertThat(request.getAllowPending()).isTrue();
        assertThat(request.getAuthor()).isEqualTo("tester");
        assertThat(request.getResolveImage().name()).isEqualTo("RESOLVE_IMAGE_NEVER");
    }

    @Test
    void aServiceThatFailsAndIsRolledBackEndsWithThreeAndShowsTheEndOfItsLog() {
        cluster.lines.add(FakeCluster.line("web-2-100", true, "panic: missing REDIS_URL\n"));
        cluster.states.add(status(101, StackPhase.ROLLING, FAILING));
        cluster.states.add(status(
                105,
                StackPhase.ROLLED_BACK,
                service("web")
                        .progress(new Progress.RolledBack(
                                new RolloutCause.TaskFailed(
                                        RolloutCause.TaskFailed.Action.ROLL_BACK_UPDATE, "web-2-100"),
                                Samples.START))
                        .build()));
        var run = deploy();
        assertThat(run.err())
                .contains("FAILED task 2 node-b: exit 1 after 2.3s", "| panic: missing REDIS_URL")
                .endsWith("""
                deploy of demo failed and was rolled back: web.2 (app:1) exited with code 1 on node-b
                  Cause:    web.2 (app:1) exited with code 1 on node-b
                            | panic: missing REDIS_URL
                  Serving:  web is DOWN: 0 of 2 replicas serve
                  Next:     stackctl service ps --no-trunc demo_web
                """);
        assertThat(run.code()).isEqualTo(3);
    }

    @Test
    void aServiceThatIsPausedEndsWithFour() {
        cluster.states.add(status(
                105,
                StackPhase.PAUSED,
                service("web")
                        .progress(new Progress.Paused(
                                Progress.Direction.FORWARD,
                                new RolloutCause.Unrecognized("update paused due to failure", false),
                                Samples.START,
                                false))
                        .build()));
        var run = deploy();
        assertThat(run.err())
                .contains(
                        "failed and was not rolled back: web: update paused due to failure\n",
                        "\n  Cause:    web: update paused due to failure");
        assertThat(run.code()).isEqualTo(4);
    }

    @Test
    void timeThatRunsOutExitsWithCode5AndReportsWhatIsMissing() {
        cluster.states.add(
                status(101, StackPhase.ROLLING, service("web").task(serving(1)).build()));
        var run = deploy("--timeout", "300ms");
        assertThat(run.err())
                .contains(
                        "timeout after 0.3s: demo has not converged",
                        "Waiting:  demo_web: starting",
                        "Serving:  web 1 of 2, on app:1",
                        "stackctl status --wait demo");
        assertThat(run.code()).isEqualTo(5);
    }

    @Test
    void whatNoNodeCanTakeEndsWithSixAndAReasonForEachNode() {
        cluster.unplaceable = List.of("node-a: needs 4 GiB, has 2 GiB", "node-b: drained");
        var run = deploy();
        assertThat(run.err().lines())
                .containsExactly(
                        "no node in the cluster can run service \"demo_web\"",
                        "  node-a: needs 4 GiB, has 2 GiB",
                        "  node-b: drained");
        assertThat(run.code()).isEqualTo(6);
    }

    @Test
    void aNewerDeployThatTookOverEndsWithSeven() {
        cluster.deployed =
                DeployReply.newBuilder().setRevision(100).setStackRevision(42).build();
        cluster.states.add(status(101, StackPhase.SETTLED, WHOLE));
        var run = deploy();
        assertThat(run.err()).contains("superseded by revision 43");
        assertThat(run.code()).isEqualTo(7);
    }

    @Test
    void withoutALeaderTheSameRequestIsSentAgain() {
        cluster.deployFailures.add(Status.UNAVAILABLE.withDescription("no leader"));
        cluster.deployFailures.add(Status.ABORTED.withDescription("outcome unknown"));
        var run = deploy("--detach");
        assertThat(run.code()).isZero();
        assertThat(cluster.deploys).hasSize(3);
        assertThat(cluster.deploys.stream().map(DeployRequest::getRequestId).distinct())
                .hasSize(1);
    }

    @Test
    void aRefusalIsReportedAsItCameAndIsNotTriedAgain() {
        cluster.deployFailures.add(Status.FAILED_PRECONDITION.withDescription("port 80 is in use"));
        var run = deploy();
        assertThat(run.err()).isEqualTo("port 80 is in use\n");
        assertThat(run.code()).isEqualTo(1);
        assertThat(cluster.deploys).hasSize(1);
    }

    @Test
    void aFileWithErrorsNeverReachesTheManager() throws IOException {
        Files.writeString(file, "services:\n  web:\n    image: app:1\n    replica: 3\n");
        var run = deploy();
        assertThat(run.err()).contains("docker-compose.yml:4:5", "1 error");
        assertThat(run.code()).isEqualTo(1);
        assertThat(cluster.deploys).isEmpty();
    }

    @Test
    void aQuietDeployPrintsNoProgress() {
        cluster.states.add(status(101, StackPhase.SETTLED, WHOLE));
        var run = deploy("-q");
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isZero();
    }

    @Test
    void aProjectSendsOnlyTheFilesThatChanged(@TempDir Path project) throws IOException {
        var compose = Files.writeString(
                project.resolve("compose.yml"), "services: {web: {image: app, volumes: ['./a:/a:ro', './b:/b:ro']}}");
        Files.writeString(project.resolve("a"), "1");

        for (var content : List.of("1", "1", "2")) {
            Files.writeString(project.resolve("b"), content);
            CommandRun.together(cluster, "deploy", "--project", "--detach", "-c", compose.toString(), "demo");
        }

        assertThat(cluster.deploys)
                .extracting(request -> request.getConfigContentsList().stream()
                        .map(content -> content.getName())
                        .toList())
                .containsExactly(List.of("demo_files.a", "demo_files.b"), List.of(), List.of("demo_files.b"));
    }
}
