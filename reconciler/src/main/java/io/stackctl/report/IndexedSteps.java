package io.stackctl.report;

import io.stackctl.plan.PlanStep;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The immutable steps of a plan, which can be found by name, because progress looks them up for each service. */
final class IndexedSteps extends AbstractList<PlanStep> {
    private final List<PlanStep> steps;
    private final Map<String, List<PlanStep>> byName = new TreeMap<>();

    private IndexedSteps(List<PlanStep> steps) {
        this.steps = List.copyOf(steps);
        steps.forEach(step -> byName.computeIfAbsent(step.subject().name(), _ -> new ArrayList<>())
                .add(step));
    }

    static IndexedSteps of(List<PlanStep> steps) {
        return steps instanceof IndexedSteps indexed ? indexed : new IndexedSteps(steps);
    }

    List<PlanStep> named(String name) {
        return byName.getOrDefault(name, List.of());
    }

    @Override
    public PlanStep get(int index) {
        return steps.get(index);
    }

    @Override
    public int size() {
        return steps.size();
    }
}
