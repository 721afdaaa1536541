package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.problem.Problems;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.DesiredNodeStates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A project's unhealthy container keeps running, gets the traffic that no healthy one can take, and is reported. */
@Tag("slow")
class UnhealthyContainerTest {
    private static final String PROJECT = "--project";
    private static final String RESTART = "restart: unless-stopped";
    private static final String POLICY = "deploy: {restart_policy: {condition: any}}";

    private SimulatedStack stack;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        stack = new SimulatedStack(directory);
    }

    @AfterEach
    void stop() {
        stack.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restart: unless-stopped                           | false
            restart: on-failure                               | false
            init: true                                        | false
            deploy: {restart_policy: {condition: any}}        | true
            deploy: {restart_policy: {condition: on-failure}} | true
            deploy: {restart_policy: {delay: 1s}}             | true
            deploy: {restart_policy: {max_attempts: 3}}       | false
            """)
    void onlyAnExplicitPolicyStopsTheContainer(String settings, boolean stopped) throws IOException {
        stack.deploy(0, PROJECT, app(1, "good", settings));

        assertThat(isStoppedWhenUnhealthy()).isEqualTo(stopped);
    }

    /** A service with {@code restart} has the spec that 2.0.0 stored for both forms. */
    @Test
    void addingOrRemovingThePolicyReachesTheNodeAndReplacesNoTask() throws IOException {
        stack.deploy(0, PROJECT, app(1, "good", RESTART));
        List<Task> tasks = stack.tasks("app");

        stack.deploy(0, PROJECT, app(1, "good", POLICY));
        assertThat(isStoppedWhenUnhealthy()).isTrue();
        assertThat(stack.deploy(0, PROJECT, app(1, "good", POLICY))).contains("nothing to change");
        stack.deploy(0, PROJECT, app(1, "good", RESTART));

        assertThat(isStoppedWhenUnhealthy()).isFalse();
        assertThat(stack.tasks("app")).isEqualTo(tasks);
    }

    @Test
    void theOnlyTaskKeepsItsTrafficAndIsReported() throws IOException {
        stack.deploy(0, PROJECT, app(1, "good", RESTART));

        setHealthy(0, false);

        assertThat(traffic()).containsExactly(true);
        assertThat(problems()).containsExactly("unhealthy: task 1 fails its health check");
        stack.pass(Duration.ofSeconds(10));
        assertThat(stack.run(4, "status")).contains("degraded", "unhealthy");
        assertThat(stack.run(4, "status shop")).contains("unhealthy");
        stack.run(4, "status --wait shop");

        setHealthy(0, true);
        assertThat(problems()).isEmpty();
        stack.run(0, "status");
    }

    @Test
    void unhealthyReplicasGetTrafficOnlyWhileNoneIsHealthy() throws IOException {
        stack.deploy(0, PROJECT, app(1, "good", RESTART + ", deploy: {replicas: 2}"));

        setHealthy(0, false);
        assertThat(traffic()).containsExactly(false, true);
        setHealthy(1, false);
        assertThat(traffic()).containsExactly(true, true);
        setHealthy(0, true);
        assertThat(traffic()).containsExactly(true, false);
        stack.end(stack.tasks("app").getFirst(), Phase.FAILED);
        stack.pass(Duration.ofSeconds(1));
        assertThat(traffic()).containsExactly(true, false);
    }

    @Test
    void aNewTaskThatNeverBecomesHealthyFailsItsRelease() throws IOException {
        stack.deploy(0, PROJECT, app(1, "good", RESTART));

        stack.deploy(3, PROJECT, app(2, "hanging", RESTART));
    }

    @Test
    void trafficDoesNotMakeANewUnhealthyTaskCountAsUp() throws IOException {
        String settings = RESTART + ", deploy: {update_config: {order: stop-first}}";
        stack.deploy(0, PROJECT, app(1, "good", settings));
        stack.deploy(0, "--project -d", app(2, "good", settings));
        stack.await("app", Phase.RUNNING);

        setHealthy(0, false);

        assertThat(traffic()).containsExactly(true);
        assertThat(stack.run(3, "status --wait shop")).contains("unhealthy");
    }

    @Test
    void aFixReplacesAnUnhealthyTask() throws IOException {
        stack.deploy(0, PROJECT, app(1, "good", RESTART));
        setHealthy(0, false);

        stack.deploy(0, PROJECT, app(2, "good", RESTART));

        assertThat(problems()).isEmpty();
    }

    @Test
    void trafficDoesNotSatisfyADependencyOnHealth() throws IOException {
        String web = "web: {image: 'web:%d', command: [behave, good], depends_on: {app: {condition: service_healthy}}}";
        stack.deploy(0, PROJECT, app(1, "good", RESTART), web.formatted(1));
        List<Task> old = stack.tasks("web");
        setHealthy(0, false);

        stack.deploy(0, "--project -d", app(1, "good", RESTART), web.formatted(2));
        stack.pass(Duration.ofMinutes(1));

        assertThat(stack.tasks("web")).isEqualTo(old);
    }

    private boolean isStoppedWhenUnhealthy() {
        Task task = stack.tasks("app").getFirst();
        var assigned = DesiredNodeStates.of(stack.world.state)
                .desiredState(task.node().orElseThrow())
                .tasks()
                .get(task.key());
        return ProjectLifecycle.stopsUnhealthy(Objects.requireNonNull(assigned).spec(), true);
    }

    private void setHealthy(int index, boolean healthy) {
        Task task = stack.tasks("app").get(index);
        stack.world.leader.report(
                task.node().orElseThrow(),
                task.key(),
                Phase.RUNNING,
                Optional.of(Status.UNHEALTHY).filter(_ -> !healthy));
        stack.pass(Duration.ofSeconds(2));
    }

    private List<Boolean> traffic() {
        return stack.tasks("app").stream()
                .map(task -> task.serving() instanceof Serving.InRotation)
                .toList();
    }

    private List<String> problems() {
        return Problems.of(stack.world.state, stack.world.now).active().stream()
                .map(problem -> problem.kind().label() + ": " + problem.message())
                .toList();
    }

    private static String app(int version, String behavior, String settings) {
        return "app: {image: 'app:%d', command: [behave, %s], healthcheck: {test: check}, %s}"
                .formatted(version, behavior, settings);
    }
}
