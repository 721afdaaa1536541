package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.release.ReleaseState;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.ReleaseReport;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node is lost while it runs a migration, or a first deploy's migration hangs. The progress deadline is 30 seconds. */
class LostMigrationTest {
    private static final String JOB = "a_web-pre-deploy";
    private static final int FOREVER = 1_000_000;

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));
    private final World world = steps.world;

    @ParameterizedTest
    @EnumSource(names = {"STARTING", "RUNNING"})
    void aLostCommandIsUnknownAndFailsTheDeployAtTheDeadline(Phase phaseAtLoss) {
        steps.deploy("web good:1");
        steps.begin("web good:2 pre-deploy=batch-long");
        NodeId lost = loseNodeOf(JOB, phaseAtLoss, FOREVER);

        pass(25);
        assertThat(steps.state()).isEqualTo(ReleaseState.PREPARING);
        assertThat(report().waits())
                .singleElement()
                .asString()
                .contains("node " + lost.value() + ", which is down", "may still be running", "the deploy fails in");
        assertThat(health(JOB)).isEqualTo("unknown");

        pass(10);
        assertThat(steps.scenario.operator.verdict("a")).containsInstanceOf(Verdict.RolledBack.class);
        assertThat(report().cause().orElseThrow().summary())
                .contains("outcome of the command is unknown", lost.value(), "x-progress-deadline of 30s");
        assertThat(steps.services()).containsExactly("a_web good:1 x2");
        assertThat(tasks(JOB)).hasSize(1);
    }

    @Test
    void aCommandMayOutlastTheDeadlineAndSurvivesAShortLoss() {
        steps.deploy("web good:1");
        steps.begin("web good:2 pre-deploy=batch-long");
        await(JOB, Phase.RUNNING);
        pass(40);
        loseNodeOf(JOB, Phase.RUNNING, 20);

        pass(120);

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(tasks(JOB)).extracting(Task::phase).containsExactly(Phase.COMPLETE);
    }

    enum Ending {
        DEADLINE,
        ABORT,
        REMOVE_JOB,
        REMOVE_STACK
    }

    @ParameterizedTest
    @EnumSource
    void aSecondCommandNeedsConsentOnce(Ending ending) {
        steps.deploy("web good:1");
        steps.begin("web good:2 pre-deploy=batch-long");
        loseNodeOf(JOB, Phase.RUNNING, FOREVER);
        steps.accepted(
                switch (ending) {
                    case DEADLINE -> new OperatorCommand.Wait(1);
                    case ABORT -> new OperatorCommand.Abort("a");
                    case REMOVE_JOB -> new OperatorCommand.RemoveService("a", "web-pre-deploy", false);
                    case REMOVE_STACK -> new OperatorCommand.RemoveStack("a", false);
                });
        if (ending == Ending.ABORT) {
            assertThat(steps.scenario.operator.warnings("a")).anyMatch(text -> text.contains("may still be running"));
        }
        pass(60);

        converge("web good:3");
        assertThat(acceptedTokens()).as("a fix without a command").isEmpty();
        converge("web good:4 pre-deploy=good");
        assertThat(acceptedTokens()).containsExactly("rerun:a_web");
        converge("web good:5 pre-deploy=good");
        assertThat(acceptedTokens()).containsExactly("rerun:a_web");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noConsentIsNeededOnceTheNodeHasReturnedOrIsRemoved(boolean returns) {
        steps.deploy("web good:1");
        steps.begin("web good:2 pre-deploy=batch-long");
        NodeId lost = loseNodeOf(JOB, Phase.RUNNING, returns ? 60 : FOREVER);
        pass(120);
        if (!returns) {
            world.leader.request(new Change.RemoveNode(lost));
            pass(5);
        }

        converge("web good:3 pre-deploy=good");

        assertThat(acceptedTokens()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JOB no-restart", "one-shot lifecycle"})
    void aLostMigrationServiceIsUnknownAndItsNextRunNeedsConsent(String shape) {
        String migrate = "migrate %s replicas=1 " + shape;
        String web = "web %s depends_on=migrate condition=COMPLETED" + (shape.contains("JOB") ? "" : " lifecycle");
        steps.begin(migrate.formatted("batch-long:1"), web.formatted("good:1"));
        loseNodeOf("a_migrate", Phase.RUNNING, FOREVER);
        pass(10);
        assertThat(health("a_migrate")).isEqualTo("unknown");

        steps.begin(migrate.formatted("batch-long:1"), web.formatted("good:2"));
        assertThat(acceptedTokens()).as("the migration is unchanged").isEmpty();
        converge(migrate.formatted("batch:2"), web.formatted("good:2"));
        assertThat(acceptedTokens()).containsExactly("rerun:a_migrate");
        converge(migrate.formatted("batch:3"), web.formatted("good:3"));
        assertThat(acceptedTokens()).containsExactly("rerun:a_migrate");
    }

    @Test
    void aLostServerWithoutRestartsIsReplacedWithoutConsent() {
        steps.deploy("web good:1 replicas=1 no-restart");
        loseNodeOf("a_web", Phase.RUNNING, FOREVER);

        converge("web good:2 replicas=1 no-restart");

        assertThat(acceptedTokens()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCommandOfAFirstDeployIsCanceledAndItsDependencyKeepsRunning(boolean abort) {
        steps.begin("db good:1", "web good:1 depends_on=db pre-deploy=batch-long");
        await(JOB, Phase.RUNNING);

        steps.accepted(abort ? new OperatorCommand.Abort("a") : new OperatorCommand.Rollback("a", 0));
        pass(20);

        assertThat(world.service(JOB)).isEmpty();
        assertThat(steps.state()).isEqualTo(ReleaseState.FAILED);
        assertThat(steps.services()).containsExactly("a_db good:1 x2");
        converge("db good:1", "web good:1 depends_on=db pre-deploy=good");
        steps.scenario.finish();
    }

    private void converge(String... services) {
        steps.begin(services);
        pass(90);
        assertThat(steps.scenario.operator.verdict("a")).containsInstanceOf(Verdict.Converged.class);
    }

    private NodeId loseNodeOf(String service, Phase phase, int seconds) {
        NodeId node = await(service, phase).node().orElseThrow();
        steps.accepted(
                new OperatorCommand.NodeDown(List.copyOf(world.agents.keySet()).indexOf(node), seconds));
        return node;
    }

    private Task await(String service, Phase phase) {
        Instant limit = world.now.plusSeconds(60);
        while (true) {
            Optional<Task> found = tasks(service).stream()
                    .filter(task -> task.phase() == phase)
                    .findFirst();
            if (found.isPresent()) {
                return found.get();
            }
            assertThat(world.now).as("%s reaches %s", service, phase).isBefore(limit);
            world.settle(Duration.ofMillis(50));
        }
    }

    private void pass(int seconds) {
        world.settle(Duration.ofSeconds(seconds));
    }

    private List<Task> tasks(String service) {
        return world.service(service).stream()
                .flatMap(found -> world.state.tasks().of(found.id()).values())
                .toList();
    }

    private Stack stack() {
        return StackPhase.find(world.state, "a", false).orElseThrow();
    }

    /** The simulated operator repeats a refused deploy with the printed tokens, which the stack records. */
    private List<String> acceptedTokens() {
        return stack().acceptances().stream()
                .flatMap(acceptance -> acceptance.tokens().stream())
                .toList();
    }

    private ReleaseReport report() {
        return ReleaseReport.of(ReleaseFacts.of(world.state, stack()));
    }

    private String health(String name) {
        ReleaseFacts facts = ReleaseFacts.of(world.state, stack());
        return facts.status().services().stream()
                .filter(service -> service.name().equals(name))
                .map(service -> facts.health(service).state().text())
                .findFirst()
                .orElseThrow();
    }
}
