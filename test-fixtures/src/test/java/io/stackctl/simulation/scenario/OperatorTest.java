package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.OperatorScript;
import io.stackctl.simulation.operator.UndoScript;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A random operator issues every operation at any moment, on stacks that mix all features. It takes the same properties as {@link SimulationTest}.
 * The first seed of each kind of failure is printed with its shrunken script.
 */
@Tag("simulation")
@Tag("seeded")
class OperatorTest {
    private static final int SEEDS = 5_000;

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void everyOperationAtAnyMomentKeepsItsPromises() {
        Coverage coverage = new ScriptRunner<OperatorCommand>(OperatorScript::of, OperatorScenario::run)
                .assertAllPass(Seeds.selected(SEEDS));
        if (Seeds.selected(SEEDS).count() >= 1_000) {
            for (var command : OperatorCommand.class.getPermittedSubclasses()) {
                assertThat(coverage.counted()).containsKey(command.getSimpleName());
            }
            assertThat(coverage.counted())
                    .containsKeys("exit Converged", "exit Canary", "exit RolledBack", "exit Failed", "exit Superseded")
                    .containsKeys(
                            "record read",
                            "record read after a rename",
                            "loss announced",
                            "certain detach",
                            "certain split",
                            "certain overlap",
                            "automatic failover",
                            "manual failover",
                            "switchover",
                            "service skipped",
                            "plan compared");
        }
    }

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void theOperatorCanRecoverFromEveryState() {
        long seeds = Math.ceilDiv(Seeds.selected(SEEDS).count(), 5);
        Coverage coverage = new ScriptRunner<OperatorCommand>(
                        OperatorTest::interruptedScript, OperatorScenario::runAndEscape)
                .assertAllPass(Seeds.selected(SEEDS).limit(seeds));
        if (seeds >= 100) {
            assertThat(coverage.counted()).containsKeys("recovery: rollback", "recovery: deploy");
        }
    }

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void theFirstSuggestedCommandIsAcceptedAndKeepsTheData() {
        long seeds = Math.ceilDiv(Seeds.selected(SEEDS).count(), 20);
        Coverage coverage = new ScriptRunner<OperatorCommand>(OperatorScript::of, OperatorScenario::runAndObey)
                .assertAllPass(Seeds.selected(SEEDS).limit(seeds));
        if (seeds >= 200) {
            assertThat(coverage.counted())
                    .containsKeys("advice followed: node update", "advice followed: volume promote");
        }
    }

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void aRollbackWorksAndTakesNothingDown() {
        long seeds = Math.ceilDiv(Seeds.selected(SEEDS).count(), 10);
        Coverage coverage = new ScriptRunner<OperatorCommand>(UndoScript::of, OperatorScenario::run)
                .assertAllPass(Seeds.selected(SEEDS).limit(seeds));

        if (seeds >= 50) {
            assertThat(coverage.counted())
                    .containsKeys("served through the default rollback", "release undone", "Rollback refused");
        }
    }

    private static List<OperatorCommand> interruptedScript(long seed) {
        List<OperatorCommand> script = OperatorScript.of(seed);
        return script.subList(0, new SplittableRandom(seed * 107).nextInt(script.size() / 3, script.size()) + 1);
    }

    /** With this seed, the requested rollback of one service ends in the tick in which another service fails. */
    @Test
    void aRequestedRollbackIsNotNamedAsTheCauseOfAFailure() {
        var web = "web registry.test/%s replicas=1 port=8002 rolls-back";
        var first = ReleaseSteps.file("a", "db good:2 replicas=1", web.formatted("good:1"));
        var second = ReleaseSteps.file("a", "db good:2 replicas=1", web.formatted("broken:3"));
        var third = ReleaseSteps.file("a", "db good:4 replicas=1", web.formatted("broken:3"));

        var world = OperatorScenario.run(
                856_104,
                List.of(
                        ReleaseSteps.deploy(first, 0),
                        new OperatorCommand.Wait(25_000),
                        ReleaseSteps.deploy(second, 0),
                        new OperatorCommand.Wait(1175),
                        ReleaseSteps.deploy(third, 1),
                        new OperatorCommand.Wait(1146),
                        new OperatorCommand.Rollback("a", 2)),
                new Coverage());

        assertThat(world.coverage.counted()).containsKey("exit RolledBack");
    }

    /** With this seed, one slot of the rollback fails just as the other takes over from a task that never served. */
    @Test
    void aReplacementIsNotWithdrawnForATaskThatDoesNotServe() {
        var api = "api %s lifecycle one-shot no-restart start-first";
        var world = OperatorScenario.run(
                8343,
                List.of(
                        new OperatorCommand.Wait(4809),
                        ReleaseSteps.deploy(ReleaseSteps.file("a", api.formatted("late:3")), 0),
                        ReleaseSteps.deploy(ReleaseSteps.file("a", api.formatted("hanging:4")), 1),
                        new OperatorCommand.Operate(Operation.PROMOTE, "a", "")),
                new Coverage());

        assertThat(world.coverage.counted()).containsKey("exit Failed");
    }

    /** The seed decides only the number of nodes, the timing and the faults. */
    @ParameterizedTest
    @CsvSource({
        "replacement-awaits-dependency, 26164",
        "crash-reported-without-start, 46921",
        "leased-node-returns-after-forget, 51546"
    })
    void rareSequencesKeepThePromises(String name, long seed) throws IOException {
        List<OperatorCommand> script = StoredScripts.read(name);

        assertThatNoException().isThrownBy(() -> OperatorScenario.run(seed, script, new Coverage()));
    }

    @Test
    void everyPrintedCommandCanBeStored() {
        for (long seed = 0; seed < 200; seed++) {
            for (OperatorCommand command : OperatorScript.of(seed)) {
                assertThat(StoredScripts.parse(command.toString())).hasToString(command.toString());
            }
        }
    }

    @Test
    void theSameSeedGivesTheSameOutcomes() {
        for (long seed = 0; seed < 40; seed++) {
            var first = OperatorScenario.run(seed, OperatorScript.of(seed), new Coverage());
            var second = OperatorScenario.run(seed, OperatorScript.of(seed), new Coverage());

            assertThat(second.coverage.counted()).isEqualTo(first.coverage.counted());
            assertThat(second.state.revision()).isEqualTo(first.state.revision());
        }
    }

    @Test
    void aFailingScriptShrinksToTheCommandsThatMatter() {
        var abort = new OperatorCommand.Abort("c");
        var remove = new OperatorCommand.RemoveStack("c", false);
        var script = new ArrayList<>(OperatorScript.of(1));
        script.add(1, abort);
        script.add(4, remove);

        assertThat(Shrinker.shrink(script, shorter -> shorter.containsAll(List.of(abort, remove))))
                .containsExactly(abort, remove);
    }
}
