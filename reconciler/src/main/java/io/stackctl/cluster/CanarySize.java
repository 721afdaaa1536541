package io.stackctl.cluster;

import java.util.Optional;
import java.util.regex.Pattern;

/** How many tasks of each service get the new spec first, as a count or a percentage. */
public record CanarySize(int amount, boolean percent) {
    private static final Pattern PATTERN = Pattern.compile("([1-9]\\d{0,5})(%?)");
    private static final int MAX_PERCENT = 100;

    public CanarySize {
        if (amount < 1 || (percent && amount > MAX_PERCENT)) {
            throw new IllegalArgumentException(
                    "canary size must be at least 1 task, or between 1% and 100%: " + amount);
        }
    }

    /** Parses a value such as {@code 1} or {@code 10%}. Returns empty if the text is invalid. */
    public static Optional<CanarySize> parse(String text) {
        var match = PATTERN.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        int amount = Integer.parseInt(match.group(1));
        boolean percent = !match.group(2).isEmpty();
        return percent && amount > MAX_PERCENT ? Optional.empty() : Optional.of(new CanarySize(amount, percent));
    }

    /** Returns the number of canary slots, at least one, for a service with the given number of tasks. */
    public int slots(int tasks) {
        return percent ? Math.max(1, Math.ceilDiv(Math.multiplyExact(tasks, amount), MAX_PERCENT)) : amount;
    }
}
