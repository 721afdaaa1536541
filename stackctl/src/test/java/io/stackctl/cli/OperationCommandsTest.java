package io.stackctl.cli;

import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.proto.ServiceOperationMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests commands that act on services without changing their specs. */
class OperationCommandsTest {
    @TempDir
    private Path directory = Path.of("");

    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aStackIsStoppedWhenItsLastTaskHasEnded() {
        cluster.services.add(service("web").task(serving(1)).build());
        cluster.services.add(service("mail").stopped().build());
        cluster.states.add(status(
                100,
                StackPhase.SETTLED,
                service("web").stopped().task(serving(1)).build()));
        cluster.states.add(
                status(101, StackPhase.SETTLED, service("web").stopped().build()));
        var run = CommandRun.of(cluster, "stop", "demo");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).isEqualTo("Stopping service demo_web\n");
        assertThat(run.err()).contains("service demo_mail is already stopped");
        assertThat(cluster.operations.requested)
                .singleElement()
                .satisfies(request ->
                        assertThat(request.getOperation()).isEqualTo(ServiceOperationMessage.SERVICE_OPERATION_STOP));
    }

    @Test
    void aStackIsStartedWhenAllOfItsTasksServe() {
        cluster.services.add(service("web").build());
        cluster.states.add(status(100, StackPhase.SETTLED, service("web").build()));
        cluster.states.add(status(
                101,
                StackPhase.SETTLED,
                service("web").task(serving(1)).task(serving(2)).build()));
        var run = CommandRun.of(cluster, "service", "start", "demo");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).isEqualTo("Starting service demo_web\n");
        assertThat(run.err()).contains("converged in");
    }

    @Test
    void detachedItReturnsAtOnce() {
        cluster.services.add(service("web").task(serving(1)).build());
        assertThat(CommandRun.of(cluster, "stop", "-d", "demo_web").code()).isZero();
    }

    @Test
    void listsReportThatAServiceIsStopped() {
        cluster.services.add(service("web").stopped().build());
        assertThat(CommandRun.of(cluster, "services", "demo").out()).contains("0/0 (stopped)");
        var tasks = CommandRun.of(cluster, "ps", "demo");
        assertThat(tasks.code()).isZero();
        assertThat(tasks.err()).contains("stack demo is stopped; start it with: stackctl start demo");
    }

    @Test
    void aDeployEndsWellWhenItsCanaryServes() throws IOException {
        var file = Files.writeString(directory.resolve("stack.yml"), "services:\n  web:\n    image: app:2\n");
        cluster.states.add(status(
                100,
                StackPhase.PAUSED,
                canary().task(serving(1)).task(serving(2)).build()));
        var run = CommandRun.of(cluster, "deploy", "-c", file.toString(), "--canary", "10%", "demo");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err())
                .contains("canary of demo is serving: web: 1 of 2 tasks have the new version")
                .contains("stackctl promote demo", "stackctl abort demo");
        assertThat(cluster.deploys).singleElement().satisfies(deploy -> {
            assertThat(deploy.getCanary()).isEqualTo(10);
            assertThat(deploy.getCanaryPercent()).isTrue();
        });
        assertThat(CommandRun.of(cluster, "deploy", "-c", file.toString(), "--canary", "many", "demo")
                        .err())
                .contains("expected a number of tasks, such as 1, or a percentage, such as 10%");
    }

    @Test
    void listsReportThatAnUpdateIsHeld() {
        cluster.services.add(canary().task(serving(1)).build());
        assertThat(CommandRun.of(cluster, "ps", "demo").err())
                .contains("demo_web: canary, 1 of 2 tasks have the new version; continue with: stackctl promote demo");
    }

    @Test
    void onlyADeployThatHasNotEndedIsAborted() {
        cluster.revisions.add(Samples.revision(43, StackRevision.Result.SETTLED));
        assertThat(CommandRun.of(cluster, "abort", "demo").err())
                .contains("nothing to abort: revision 43 of demo has already finished");
        cluster.revisions.add(Samples.revision(44, StackRevision.Result.PAUSED));
        assertThat(CommandRun.of(cluster, "abort", "-d", "demo").code()).isZero();
        assertThat(cluster.rollbacks)
                .singleElement()
                .satisfies(request -> assertThat(request.getMessage()).isEqualTo("aborted revision 44"));
    }

    private static Samples.ServiceBuilder canary() {
        return service("web")
                .canary(1)
                .progress(new Progress.Paused(
                        Progress.Direction.FORWARD,
                        new RolloutCause.Unrecognized("1 of 2 tasks have the new version", false),
                        Samples.START,
                        true));
    }

    @Test
    void scalingAServiceStartsIt() {
        cluster.services.add(service("web").stopped().build());
        CommandRun.of(cluster, "service", "scale", "-d", "demo_web=3");
        assertThat(cluster.updates)
                .singleElement()
                .satisfies(update -> assertThat(update.getOptions().getStart()).isTrue());
    }

    @Test
    void aBareNameThatIsNearlyAServicesIsNoImage() {
        cluster.services.add(service("web").build());
        var run = CommandRun.of(cluster, "run", "demo_wep", "./migrate");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err())
                .contains(
                        "no such service: demo_wep (did you mean demo_web?); to run an image with that name, specify demo_wep:latest");
    }

    @Test
    void aRebalanceWithAZeroTimeoutChecksOnce() {
        cluster.services.add(service("web").task(serving(1)).build());
        var run = CommandRun.of(cluster, "rebalance", "--timeout", "0");
        assertThat(run.code()).as(run.err()).isEqualTo(5);
    }
}
