package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.io.Strings;
import io.stackctl.simulation.engine.Coverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs generated scripts, and prints the first seed of each kind of failure with its shrunken script. */
record ScriptRunner<C>(Function<Long, List<C>> scripts, Interpreter<C> interpreter) {
    private static final int SHOWN = 30;
    private static final int MESSAGE_LENGTH = 2_000;

    interface Interpreter<C> {
        void run(long seed, List<C> script, Coverage coverage);
    }

    Coverage assertAllPass(LongStream seeds) {
        var coverage = new Coverage();
        var failures = new ConcurrentSkipListMap<Long, String>();
        Seeds.runAll(
                seeds,
                seed -> failure(seed, scripts.apply(seed), coverage).ifPresent(e -> failures.put(seed, kind(e))));

        System.out.println("operations and outcomes: " + coverage.counted());
        report(failures);
        assertThat(failures.keySet().stream().limit(SHOWN))
                .as("failing seeds, each replays with -Dsimulation.seed=N")
                .isEmpty();
        return coverage;
    }

    private Optional<RuntimeException> failure(long seed, List<C> script, Coverage coverage) {
        try {
            interpreter.run(seed, script, coverage);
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

    private void report(SortedMap<Long, String> failures) {
        var seedsByKind = new TreeMap<String, List<Long>>();
        failures.forEach((seed, kind) ->
                seedsByKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(seed));
        seedsByKind.entrySet().stream().limit(SHOWN).forEach(entry -> {
            long seed = entry.getValue().getFirst();
            var script = Shrinker.shrink(
                    scripts.apply(seed),
                    shorter -> failure(seed, shorter, new Coverage())
                            .map(ScriptRunner::kind)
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
