package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.project.ProjectLifecycle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager and a real agent keep a project's container and its traffic while its health check fails. */
@Tag("slow")
class MaintenanceModeTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path root;

    private ProcessCluster cluster;

    @BeforeEach
    void startHealthyProject() throws Exception {
        cluster = new ProcessCluster(root);
        cluster.upgradeAgent();
        cluster.engine().addImage("app:1");
        deploy("restart: unless-stopped");
        Await.until(
                "the container was started",
                LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .anyMatch(task -> cluster.engine().starts(task.id().value()) == 1));
        setHealth(Health.HEALTHY);
        await("the task serves", Task::isHealthyInRotation);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theContainerOutlastsFailingChecksAndAnOverloadedEngine() {
        Serving before = task().serving();

        setHealth(Health.UNHEALTHY);
        await("the task is unhealthy", task -> task.status().unhealthy());
        Await.until(
                "status names the problem",
                LIMIT,
                () -> ProcessRun.of(cluster, "status").out().contains("unhealthy"));

        cluster.engine()
                .fail(FakeRuntime.Verb.INSPECT, new RuntimeFailure(RuntimeFailure.Kind.UNREACHABLE, "timed out"));
        setHealth(Health.UNHEALTHY);
        await("the engine fails", task -> task.status().message().contains("timed out"));
        assertThat(task().status().unhealthy()).isTrue();
        cluster.engine().succeed(FakeRuntime.Verb.INSPECT);

        setHealth(Health.HEALTHY);
        await("the task is healthy", task -> task.status().error().isEmpty());
        assertThat(task().serving()).isEqualTo(before);
        assertThat(cluster.engine().calls(FakeRuntime.Verb.STOP)).isZero();
    }

    @Test
    void anExplicitPolicyAppliesToTheRunningContainer() throws IOException {
        TaskId running = task().id();
        deploy("deploy: {restart_policy: {condition: any}}");

        // The deploy may reach the node after the first failed check.
        Await.until("the container is stopped", LIMIT, () -> {
            cluster.engine().health(running.value(), Health.UNHEALTHY, "maintenance");
            return cluster.state()
                    .tasks()
                    .values()
                    .anyMatch(task ->
                            task.id().equals(running) && task.status().hasError(TaskError.StoppedUnhealthy.class));
        });
    }

    @Test
    void theExportOfAProjectGainsNoPolicy() throws IOException {
        deploy("restart: on-failure");
        Path exported = Files.writeString(
                root.resolve("exported.yaml"),
                ProcessRun.of(cluster, "export", "site").out());

        deploy(exported);

        assertThat(exported).content().contains("restart_policy");
        assertThat(cluster.state().services().values())
                .allMatch(service ->
                        !ProjectLifecycle.stopsUnhealthy(cluster.state().spec(service), true));
    }

    private void deploy(String restart) throws IOException {
        deploy(Files.writeString(
                root.resolve("compose.yaml"),
                "services: {app: {image: 'app:1', healthcheck: {test: check}, " + restart + "}}"));
    }

    private void deploy(Path file) {
        var run = ProcessRun.of(
                cluster, "deploy", "--project", "-d", "--resolve-image=never", "-c", file.toString(), "site");
        assertThat(run.code()).as(run.err()).isZero();
    }

    private void setHealth(Health health) {
        cluster.engine().health(task().id().value(), health, "maintenance");
    }

    private void await(String what, Predicate<Task> condition) {
        Await.until(what, LIMIT, () -> condition.test(task()));
    }

    private Task task() {
        return cluster.state()
                .tasks()
                .values()
                .min(Comparator.comparing(Task::creationOrder))
                .orElseThrow();
    }
}
