package io.stackctl.simulation.scenario;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Selects the seeds of a simulation, and runs them on all cores. */
final class Seeds {
    private Seeds() {}

    /** {@code usual} is the number of seeds if no system property overrides it. */
    static LongStream selected(long usual) {
        var one = Optional.ofNullable(Long.getLong("simulation.seed"));
        long first = Long.getLong("simulation.first", 0);
        return one.map(LongStream::of)
                .orElseGet(() -> LongStream.range(first, first + Long.getLong("simulation.seeds", usual)));
    }

    /** Hands out one seed at a time. A parallel stream would hand out quarters, and leave a core idle for minutes at the end. */
    static void runAll(LongStream seeds, LongConsumer simulation) {
        PrimitiveIterator.OfLong remaining = seeds.iterator();
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(_ -> {
                    for (var seed = next(remaining); seed.isPresent(); seed = next(remaining)) {
                        simulation.accept(seed.getAsLong());
                    }
                });
    }

    private static OptionalLong next(PrimitiveIterator.OfLong remaining) {
        synchronized (remaining) {
            return remaining.hasNext() ? OptionalLong.of(remaining.nextLong()) : OptionalLong.empty();
        }
    }
}
