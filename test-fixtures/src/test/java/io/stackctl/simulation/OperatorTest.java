package io.stackctl.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.io.Strings;
import io.stackctl.plan.ServiceOperations.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A random operator issues every operation at any moment, on stacks that mix all features. It takes the same properties as {@link SimulationTest}.
 * The first seed of each kind of failure is printed with its shrunken script.
 */
@Tag("simulation")
@Tag("seeded")
class OperatorTest {
    private static final int SEEDS = 5_000;
    private static final int SHOWN = 30;
    private static final int MESSAGE_LENGTH = 2_000;

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void everyOperationAtAnyMomentKeepsItsPromises() {
        var coverage = new Coverage();
        var failures = new ConcurrentSkipListMap<Long, String>();
        SimulationTest.seeds(SEEDS)
                .parallel()
                .forEach(seed ->
                        failure(seed, OperatorScript.of(seed), coverage).ifPresent(e -> failures.put(seed, kind(e))));

        System.out.println("operations and outcomes: " + coverage.counted());
        report(failures);
        assertThat(failures.keySet().stream().limit(SHOWN))
                .as("failing seeds, each replays with -Dsimulation.seed=N")
                .isEmpty();
        if (SimulationTest.seeds(SEEDS).count() >= 1_000) {
            for (var command : OperatorCommand.class.getPermittedSubclasses()) {
                assertThat(coverage.counted()).containsKey(command.getSimpleName());
            }
            assertThat(coverage.counted())
                    .containsKeys("exit Converged", "exit Canary", "exit RolledBack", "exit Failed", "exit Superseded")
                    .containsKeys(
                            "record read",
                            "record read after a rename",
                            "loss announced",
                            "automatic failover",
                            "manual failover",
                            "switchover",
                            "service skipped",
                            "plan compared");
        }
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

    /**
     * 26164: a replacement waits for a dependency beside its old task. 46921: a crash is reported without the start before it.
     * 51546: a leased task's node returns after {@code volume forget}.
     */
    @ParameterizedTest
    @ValueSource(longs = {26_164, 46_921, 51_546})
    void rareSequencesKeepThePromises(long seed) {
        assertThat(failure(seed, OperatorScript.of(seed), new Coverage())).isEmpty();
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

    private static Optional<RuntimeException> failure(long seed, List<OperatorCommand> script, Coverage coverage) {
        try {
            OperatorScenario.run(seed, script, coverage);
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e);
        }
    }

    /** Returns the source location that threw the exception. */
    private static String kind(RuntimeException e) {
        return Stream.of(e.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.stackctl")
                        && !frame.getMethodName().equals("unless"))
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .orElse(e.toString());
    }

    private static void report(SortedMap<Long, String> failures) {
        var seedsByKind = new TreeMap<String, List<Long>>();
        failures.forEach((seed, kind) ->
                seedsByKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(seed));
        seedsByKind.entrySet().stream().limit(SHOWN).forEach(entry -> {
            long seed = entry.getValue().getFirst();
            var script = Shrinker.shrink(
                    OperatorScript.of(seed),
                    shorter -> failure(seed, shorter, new Coverage())
                            .map(OperatorTest::kind)
                            .equals(Optional.of(entry.getKey())));
            System.out.printf(
                    "%d seeds fail at %s; seed %d: %s%n",
                    entry.getValue().size(),
                    entry.getKey(),
                    seed,
                    failure(seed, script, new Coverage())
                            .map(e -> Strings.truncate(String.valueOf(e.getMessage()), MESSAGE_LENGTH))
                            .orElse(""));
            script.forEach(command -> System.out.println("    " + command));
        });
    }
}
