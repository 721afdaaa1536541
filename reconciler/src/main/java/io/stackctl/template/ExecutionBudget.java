package io.stackctl.template;

/** A template's execution budget, counted in characters produced and steps taken. It bounds both time and memory. */
final class ExecutionBudget {
    /** The cost of a list element, which uses far more memory than a character. */
    private static final int ITEM_COST = 32;

    /** A small limit on the output still allows this many steps, because their number depends on the data. */
    private static final long MIN_STEPS = 1 << 20;

    private long remaining;
    private long remainingSteps;

    ExecutionBudget(long limit) {
        remaining = limit;
        remainingSteps = Math.max(limit, MIN_STEPS);
    }

    void spend(long units) {
        remaining -= units;
        check();
    }

    /** Charges for work that may produce nothing, such as a condition or a lookup. */
    void step(long steps) {
        remainingSteps -= steps;
        check();
    }

    private void check() {
        if (remaining < 0 || remainingSteps < 0) {
            throw TemplateException.executing("the template exceeds the limit on output size or execution steps");
        }
    }

    /** Charges for a value that was produced or used as an input. */
    Value spend(Value value) {
        spend(
                switch (value) {
                    case Value.Text(var text) -> 1 + text.length();
                    case Value.Items(var items) -> 1 + (long) ITEM_COST * items.size();
                    case Value.IntegerValue _,
                            Value.Decimal _,
                            Value.Flag _,
                            Value.Struct _,
                            Value.Dictionary _,
                            Value.Method _,
                            Value.Absent _,
                            Value.Nothing _ -> 1;
                });
        return value;
    }
}
