package io.stackctl.cli.binds;

import java.util.ArrayList;
import java.util.List;

/**
 * What a plan says about a project's binds.
 *
 * @param text the lines for people, which omit unchanged binds
 * @param json the lines for JSON, which name every bind in the released wording
 */
public record PlanNotes(List<String> text, List<String> json, int unchangedBinds) {
    static final PlanNotes NONE = new PlanNotes(List.of(), List.of(), 0);

    /** Appends lines that are the same in every format. */
    public PlanNotes and(List<String> lines) {
        var allText = new ArrayList<>(text);
        var allJson = new ArrayList<>(json);
        allText.addAll(lines);
        allJson.addAll(lines);
        return new PlanNotes(List.copyOf(allText), List.copyOf(allJson), unchangedBinds);
    }
}
