package io.stackctl.template;

/** A template's execution budget, counted in characters produced and steps taken. It bounds both time and memory. */
final class ExecutionBudget {
    /** The cost of a list element, which uses far more memory than a character. */
    private static final int PER_ITEM = 32;

    private long left;

    ExecutionBudget(long most) {
        left = most;
    }

    void spend(long units) {
        left -= units;
        if (left < 0) {
            throw TemplateException.executing("the template exceeds the limit on output size or execution steps");
        }
    }

    /** Charges for a value that was produced or used as an input. */
    Value spend(Value created) {
        spend(
                switch (created) {
                    case Value.Text(var text) -> 1 + text.length();
                    case Value.Items(var items) -> 1 + (long) PER_ITEM * items.size();
                    case Value.Whole _,
                            Value.Decimal _,
                            Value.Flag _,
                            Value.Struct _,
                            Value.Dictionary _,
                            Value.Method _,
                            Value.Absent _,
                            Value.Nothing _ -> 1;
                });
        return created;
    }
}
