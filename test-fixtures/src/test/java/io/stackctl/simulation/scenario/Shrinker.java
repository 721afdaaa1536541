package io.stackctl.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reduces a failing script to one from which no command can be left out. */
final class Shrinker {
    private Shrinker() {}

    /** {@code fails}: whether a script still shows the failure. */
    static <C> List<C> shrink(List<C> script, Predicate<List<C>> fails) {
        var shortest = script;
        int before;
        do {
            before = shortest.size();
            for (int i = shortest.size() - 1; i >= 0; i--) {
                var shorter = new ArrayList<>(shortest);
                shorter.remove(i);
                if (fails.test(shorter)) {
                    shortest = shorter;
                }
            }
        } while (shortest.size() < before);
        return shortest;
    }
}
