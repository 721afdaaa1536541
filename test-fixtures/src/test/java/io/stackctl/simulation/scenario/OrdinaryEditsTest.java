package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.operator.DefaultOrderEdit;
import io.stackctl.simulation.operator.EditCase;
import io.stackctl.simulation.operator.EditGuarantees;
import io.stackctl.simulation.operator.ListenerEdit;
import io.stackctl.simulation.operator.ListenerGuarantees;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits a healthy service under requests, and rolls it back. It takes the same properties as {@link SimulationTest}. */
@Tag("simulation")
@Tag("seeded")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class OrdinaryEditsTest {
    private static final int PAIR_SEEDS = 800;
    private static final int LISTENER_SEEDS = 1_000;
    private static final int SEEDS_FOR_ALL_VERDICTS = 200;

    /** Each case has up to five rollouts, so the requested number of seeds is divided by this. */
    private static final int SHARE = 4;

    @Test
    void everySingleEditKeepsTheGuarantees() {
        List<EditCase> cases = EditCase.singles();
        Coverage coverage = assertAllPass(
                share((long) SHARE * cases.size()).limit(cases.size()),
                seed -> cases.get(Math.floorMod(seed, cases.size())));

        if (share((long) SHARE * cases.size()).count() >= cases.size()) {
            assertThat(coverage.counted())
                    .containsKeys("converged", "failed", "refused or unchanged")
                    .containsKeys("no request failed", "documented outage", "spread compared")
                    .containsKeys("whole plan compared", "nodes compared")
                    .containsKeys("downtime announced", "no downtime announced");
        }
    }

    @Test
    void pairsOfEditsKeepTheGuarantees() {
        assertAllPass(share(PAIR_SEEDS), EditCase::pair);
    }

    @Test
    void theVerdictOnChangedListenersIsRightInBothDirections() {
        Coverage coverage = assertAllPass(
                share(LISTENER_SEEDS),
                ListenerEdit::draw,
                (seed, counts) -> new ListenerGuarantees(seed, counts)::check);

        if (share(LISTENER_SEEDS).count() >= SEEDS_FOR_ALL_VERDICTS) {
            assertThat(coverage.counted())
                    .containsKeys("correct", "correct with a lost node", "correct with a sidecar")
                    .containsKeys("cut off and failed", "cut off and warned");
        }
    }

    @Test
    void theDefaultOrderIsRightInBothDirections() {
        List<DefaultOrderEdit> cases = DefaultOrderEdit.all();
        long seeds = (long) SHARE * cases.size();

        Coverage coverage = assertAllPass(
                share(seeds).limit(cases.size()),
                seed -> cases.get(Math.floorMod(seed, cases.size())),
                (seed, counts) -> edit -> edit.check(seed, counts));

        if (share(seeds).count() >= cases.size()) {
            assertThat(coverage.counted()).containsKeys("started first", "stopped first");
        }
    }

    /** These cases run whatever the number of seeds. The outcome shows that they are not simply refused. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            START_FIRST | container.image good:2                        | converged
            START_FIRST | container.image listens-late:1                | converged
            START_FIRST | container.image listens-on:81; ports.target 81 | converged
            START_FIRST | ports.target 81                               | failed
            ONE_REPLICA | container.image exits-at-once:1               | failed
            GLOBAL      | placement.constraints.key node.labels.rack    | refused or unchanged
            GLOBAL      | placement.constraints.value west; container.image good:2 | converged
            GLOBAL      | placement.constraints.value west; container.image broken:1 | failed
            STOP_FIRST  | container.image good:2; mode.Replicated.replicas 1 | converged
            START_FIRST | networks.network two                          | downtime announced
            START_FIRST | ports none; endpointMode DNSRR                | converged
            ONE_REPLICA | container.image good:2; update.order STOP_FIRST | advice followed
            """)
    void commonEditsKeepTheGuarantees(EditCase.Baseline baseline, String edits, String outcome) {
        Coverage coverage = assertAllPass(LongStream.of(0), _ -> new EditCase(baseline, EditCase.parse(edits)));

        assertThat(coverage.counted()).containsKey(outcome);
    }

    private static LongStream share(long usual) {
        return Seeds.selected(usual).limit(Math.ceilDiv(Seeds.selected(usual).count(), SHARE));
    }

    private static Coverage assertAllPass(LongStream seeds, LongFunction<EditCase> cases) {
        return assertAllPass(seeds, cases, (seed, coverage) -> new EditGuarantees(seed, coverage)::check);
    }

    private static <T> Coverage assertAllPass(
            LongStream seeds, LongFunction<T> cases, BiFunction<Long, Coverage, Consumer<T>> guarantees) {
        var coverage = new Coverage();
        var failures = new ConcurrentSkipListMap<Long, String>();
        Seeds.runAll(seeds, seed -> {
            T edit = cases.apply(seed);
            try {
                guarantees.apply(seed, coverage).accept(edit);
            } catch (RuntimeException e) {
                failures.put(seed, edit + ": " + e);
            }
        });
        System.out.println("edits: " + coverage.counted());
        failures.forEach((seed, failure) -> System.out.println("seed " + seed + ": " + failure));
        assertThat(failures.keySet())
                .as("failing seeds, each replays with -Dsimulation.seed=N")
                .isEmpty();
        return coverage;
    }
}
