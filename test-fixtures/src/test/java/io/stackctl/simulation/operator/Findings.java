package io.stackctl.simulation.operator;

import java.util.SortedMap;
import java.util.TreeMap;

/** The broken guarantees of one sequence, each with its first evidence. One defect thus does not hide another. */
public final class Findings {
    private final SortedMap<String, String> evidence = new TreeMap<>();
    private String step = "";

    void beginStep(String description) {
        step = description;
    }

    void unless(boolean holds, String finding, String text) {
        if (!holds) {
            evidence.putIfAbsent(finding, text + " [" + step + "]");
        }
    }

    public SortedMap<String, String> all() {
        return new TreeMap<>(evidence);
    }
}
