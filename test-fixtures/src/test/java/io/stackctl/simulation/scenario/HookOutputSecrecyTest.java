package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.problem.Problems;
import io.stackctl.release.Release;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorScenario;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The error of a failed lifecycle hook quotes its output, which may contain passwords. */
class HookOutputSecrecyTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(1));
    private final World world = steps.world;

    @ParameterizedTest
    @ValueSource(strings = {"pre_start hook 1 exited with code 3", "post_start hook 12 exited with code 1"})
    void theRevisionAndTheProblemsNameTheHookWithoutItsOutput(String failure) {
        steps.deploy("web good:1 replicas=1");
        steps.begin("web hanging:2 replicas=1");

        failNewTask(failure + ": connecting\npassword=hunter2");

        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
        var revision = Release.of(world.state, world.service("a_web").orElseThrow())
                .orElseThrow()
                .revision();
        assertThat(revision.origin().taskFailure()).contains(failure);
        assertThat(revision.message()).doesNotContain("hunter2");
        assertThat(Problems.of(world.state, world.now).active().toString())
                .contains(failure, "serving")
                .doesNotContain("hunter2");
    }

    @Test
    void aCanceledReleaseOmitsTheOutputOfADependencyThatNeverStarts() {
        steps.deploy("web good:1 replicas=1");
        steps.begin("db hanging:1 replicas=1", "web good:2 replicas=1 depends_on=db pre-deploy=good");

        for (int step = 0; step < 3_000 && messages().size() < 3; step++) {
            world.settle(Duration.ofMillis(200));
            if (newTask().isPresent()) {
                failNewTask("post_start hook 1 exited with code 1: password=hunter2");
            }
        }

        assertThat(messages().getLast())
                .contains("post_start hook 1", "revision 1")
                .doesNotContain("hunter2");
    }

    private List<String> messages() {
        return Release.of(world.state, world.service("a_web").orElseThrow()).orElseThrow().stack().revisions().stream()
                .map(StackRevision::message)
                .toList();
    }

    private void failNewTask(String error) {
        for (int step = 0; step < 200 && newTask().isEmpty(); step++) {
            world.settle(Duration.ofMillis(100));
        }
        Task task = newTask().orElseThrow();
        var agent = Objects.requireNonNull(world.agents.get(task.node().orElseThrow()));
        Objects.requireNonNull(agent.containers.get(task.key())).phase = Phase.FAILED;
        world.leader.report(agent.node(), task.key(), Phase.FAILED, Optional.of(error));
    }

    private Optional<Task> newTask() {
        return world.state
                .tasks()
                .values()
                .filter(task -> task.phase() == Phase.STARTING)
                .filter(task ->
                        world.state.spec(task.spec()).container().image().contains("hanging"))
                .findFirst();
    }
}
