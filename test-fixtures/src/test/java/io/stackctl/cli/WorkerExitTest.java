package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.problem.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In a project, a worker may exit with code 0 at any time, but a server has to serve. */
@Tag("slow")
class WorkerExitTest {
    private static final String PROJECT = "--project";
    private static final String CHECK = "healthcheck: {test: check}";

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
    @CsvSource({"RUNNING, init: true", "STARTING, init: true", "STARTING, " + CHECK})
    void aWorkerThatIsToldToRestartUndoesNoRelease(Phase phase, String settings) throws IOException {
        stack.deploy(0, PROJECT, web(1), service(1, "good", settings));
        stack.deploy(0, "--project -d", web(2), service(2, "good", settings));

        stack.end(stack.await("app", phase), Phase.COMPLETE);

        stack.run(0, "status --wait shop");
        assertThat(stack.spec("web").container().image()).isEqualTo("web:2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ending | init: true
            ending | deploy: {replicas: 4}
            quits  | init: true
            quits  | healthcheck: {test: check}
            quits  | deploy: {replicas: 3, update_config: {order: stop-first}}
            quits  | deploy: {restart_policy: {delay: 0s}}
            """)
    void aWorkerThatKeepsExitingFailsNeitherADeployNorItsRollback(String behavior, String settings) throws IOException {
        stack.deploy(0, PROJECT, web(1), service(1, "good", settings));

        stack.deploy(0, PROJECT, web(2), service(2, behavior, settings));
        stack.deploy(0, PROJECT, web(3), service(3, behavior, settings));
        stack.run(0, "rollback shop");

        stack.pass(Duration.ofMinutes(10));
        stack.run(0, "status --wait shop");
        assertThat(stack.tasks("app"))
                .allMatch(task -> task.version().equals(stack.service("app").version()));
        assertThat(Problems.of(stack.world.state, stack.world.now).active()).isEmpty();
    }

    @Test
    void aWorkerWithoutARestartDelayDoesNotSpin() throws IOException {
        stack.deploy(0, PROJECT, service(1, "quits", "deploy: {restart_policy: {delay: 0s}}"));

        stack.end(stack.await("app", Phase.STARTING), Phase.COMPLETE);
        stack.pass(Duration.ofMillis(300));

        assertThat(stack.tasks("app")).singleElement().matches(task -> task.awaitsNextRun(stack.world.now));
    }

    @ParameterizedTest
    @ValueSource(strings = {"broken", "hanging"})
    void theRunAfterAnEarlyExitIsStillMonitored(String next) throws IOException {
        stack.deploy(0, PROJECT, service(1, "good", "init: true"));
        stack.deploy(0, "--project -d", service(2, "good", "init: true"));
        stack.end(stack.await("app", Phase.STARTING), Phase.COMPLETE);
        stack.world.slotBehaviors.put(new Slot.Replica(1), next);

        stack.runUntil(() -> !stack.spec("app").container().image().equals("app:2")
                || stack.service("app").progress() instanceof Progress.Paused);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ports: ['8080:80']", "init: true", CHECK})
    void aServerThatNeverServesFailsItsRelease(String settings) throws IOException {
        stack.world.observePorts();
        stack.deploy(0, PROJECT, service(1, "good", settings));

        assertThat(stack.deploy(3, PROJECT, service(2, "quits", settings))).contains("rolled back");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ports: ['8080:80']", "expose: [80]", CHECK})
    void aNewServerThatNeverServesFailsTheFirstDeploy(String settings) throws IOException {
        stack.deploy(4, PROJECT, service(1, "quits", settings));
    }

    @Test
    void aWorkerThatHasListenedMayExit() throws IOException {
        stack.world.observePorts();
        String metrics = "ports: ['9100:80']";
        stack.deploy(0, PROJECT, service(1, "good", metrics));
        stack.deploy(0, "--project -d", service(2, "good", metrics));
        Task task = stack.await("app", Phase.RUNNING);
        stack.pass(Duration.ofSeconds(2));

        stack.end(task, Phase.COMPLETE);

        stack.run(0, "status --wait shop");
    }

    @Test
    void anEarlyExitStillFailsTheReleaseOfAStack() throws IOException {
        stack.deploy(0, "", service(1, "good", "init: true"));

        stack.deploy(3, "", service(2, "quits", "init: true"));
    }

    private static String web(int version) {
        return "web: {image: 'web:%d', command: [behave, good], restart: always}".formatted(version);
    }

    private static String service(int version, String behavior, String settings) {
        return "app: {image: 'app:%d', command: [behave, %s], restart: unless-stopped, %s}"
                .formatted(version, behavior, settings);
    }
}
