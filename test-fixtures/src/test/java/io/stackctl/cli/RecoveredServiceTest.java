package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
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

/** A release is not failed by earlier crashes of a service that it did not change, and that serves again. */
@Tag("slow")
class RecoveredServiceTest {
    private static final String AGENT = "agent: {image: 'agent:1', command: [behave, good], restart: always}";
    private static final String WARNING = "warning: service agent, which was not changed, failed 4 times in a row";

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
    @ValueSource(strings = {"", "--project"})
    void theDeployNamesTheServiceAndSucceeds(String options) throws IOException {
        stack.deploy(0, options, web(1), AGENT);
        kill(4, 30);
        stack.await("agent", Phase.RUNNING);

        assertThat(stack.deploy(0, options, web(2), AGENT)).contains("converged", WARNING);
    }

    @Test
    void aLaterWaitAgrees() throws IOException {
        stack.deploy(0, "", web(1), AGENT);
        kill(4, 30);
        stack.await("agent", Phase.RUNNING);

        deployAndSettle(web(2), AGENT);

        assertThat(stack.run(0, "status --wait shop")).contains(WARNING);
    }

    @Test
    void aReleaseThatOnlyRemovesAServiceSucceedsToo() throws IOException {
        stack.deploy(0, "", web(1), AGENT);
        kill(4, 30);
        stack.await("agent", Phase.RUNNING);

        assertThat(stack.deploy(0, "--prune", AGENT)).contains(WARNING);
    }

    @Test
    void crashesThatBeganAfterTheReleaseCount() throws IOException {
        stack.deploy(0, "", web(1), AGENT);
        deployAndSettle(web(2), AGENT);
        kill(4, 30);
        stack.await("agent", Phase.RUNNING);
        stack.pass(Duration.ofSeconds(40));

        assertThat(stack.run(4, "status --wait shop")).contains("crash-looping");
    }

    @ParameterizedTest
    @CsvSource({"2, 4", "40, 0"})
    void aServiceThatCrashesAgainMustOutliveThatCrash(int uptime, int code) throws IOException {
        stack.deploy(0, "", web(1), AGENT);
        kill(3, 30);
        deployAndSettle(web(2), AGENT);
        kill(1, 20);
        stack.await("agent", Phase.RUNNING);
        stack.pass(Duration.ofSeconds(uptime));

        assertThat(stack.run(code, "status --wait shop")).contains(code == 0 ? WARNING : "crash-looping");
    }

    @Test
    void aServiceThatStaysDownStillFailsTheDeploy() throws IOException {
        String pinned = "agent: {image: 'agent:1', command: [behave, good], deploy: {mode: global}}";
        stack.deploy(0, "", web(1), pinned);
        stack.world.slotBehaviors.put(stack.tasks("agent").getFirst().slot(), "broken");
        kill(1, 30);
        stack.pass(Duration.ofSeconds(20));

        assertThat(stack.deploy(4, "", web(2), pinned)).contains("agent").doesNotContain("serves again");
    }

    private void deployAndSettle(String... services) throws IOException {
        stack.deploy(0, "-d", services);
        stack.runUntil(() -> stack.service("web").progress() instanceof Progress.Settled);
    }

    /** Kills that many of the agent's containers, each after it has run for the given seconds. */
    private void kill(int times, int seconds) {
        for (int i = 0; i < times; i++) {
            Task task = stack.await("agent", Phase.RUNNING);
            stack.runUntil(() -> stack.world.now.isAfter(
                    task.status().runningSince().orElseThrow().plusSeconds(seconds)));
            stack.end(task, Phase.FAILED);
        }
    }

    private static String web(int version) {
        return "web: {image: 'web:%d', command: [behave, good], restart: always}".formatted(version);
    }
}
