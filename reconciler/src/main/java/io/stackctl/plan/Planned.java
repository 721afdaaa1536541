package io.stackctl.plan;

import java.util.List;

/** The result of planning: a plan, or all reasons for refusing it. */
public sealed interface Planned {
    record Accepted(StackPlan plan) implements Planned {}

    /** {@code reasons} is never empty. */
    record Refused(List<Refusal> reasons) implements Planned {
        public Refused {
            reasons = List.copyOf(reasons);
            if (reasons.isEmpty()) {
                throw new IllegalArgumentException("a refusal must have a reason");
            }
        }
    }
}
