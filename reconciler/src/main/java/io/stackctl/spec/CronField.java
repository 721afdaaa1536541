package io.stackctl.spec;

import java.util.List;
import java.util.Locale;

/** One of the five fields of a cron expression. */
enum CronField {
    MINUTE("minute", 0, 59, ""),
    HOUR("hour", 0, 23, ""),
    DAY_OF_MONTH("day of month", 1, 31, ""),
    MONTH("month", 1, 12, "january february march april may june july august september october november december"),
    /** Both 0 and 7 are Sunday. */
    DAY_OF_WEEK("day of week", 0, 7, "sunday monday tuesday wednesday thursday friday saturday");

    private static final int ABBREVIATION_LENGTH = 3;

    private final String label;
    private final int first;
    private final int last;
    private final String names;

    CronField(String label, int first, int last, String names) {
        this.label = label;
        this.first = first;
        this.last = last;
        this.names = names;
    }

    /**
     * Parses the field into a bit set of the values that it selects.
     *
     * @throws IllegalArgumentException with a message that names this field
     */
    long parse(String text) {
        long values = 0;
        for (var item : text.split(",", -1)) {
            values |= parseItem(item);
        }
        return values;
    }

    private long parseItem(String item) {
        int slash = item.indexOf('/');
        var range = slash < 0 ? item : item.substring(0, slash);
        int step = slash < 0 ? 1 : parseStep(item.substring(slash + 1));
        if (range.equals("*") || slash == 0) {
            return values(first, last, step);
        }
        int dash = range.indexOf('-');
        if (dash > 0) {
            return values(parseValue(range.substring(0, dash)), parseValue(range.substring(dash + 1)), step);
        }
        int start = parseValue(range);
        return values(start, slash < 0 ? start : last, step);
    }

    /** A range such as {@code 22-2} or {@code FRI-MON} wraps around. */
    private long values(int start, int end, int step) {
        int period = this == DAY_OF_WEEK ? 7 : last - first + 1;
        long values = 0;
        for (int value = start; value <= (end < start ? end + period : end); value += step) {
            values |= 1L << (first + (value - first) % period);
        }
        return values;
    }

    private int parseStep(String text) {
        if (!text.matches("[0-9]{1,6}") || Integer.parseInt(text) == 0) {
            throw new IllegalArgumentException(
                    "the " + label + " field has the step `" + text + "`: use a whole number, 1 or more");
        }
        return Integer.parseInt(text);
    }

    private int parseValue(String text) {
        if (text.matches("[0-9]{1,6}") && Integer.parseInt(text) >= first && Integer.parseInt(text) <= last) {
            return Integer.parseInt(text);
        }
        var lower = text.toLowerCase(Locale.ROOT);
        var known = List.of(names.split(" ", -1));
        for (int i = 0; i < known.size(); i++) {
            if (lower.length() >= ABBREVIATION_LENGTH && known.get(i).startsWith(lower)) {
                return first + i;
            }
        }
        throw new IllegalArgumentException("the " + label + " field has "
                + (text.isEmpty() ? "an empty value" : "`" + text + "`")
                + ": use " + first + " to " + last
                + (names.isEmpty()
                        ? ""
                        : ", or a name such as "
                                + names.substring(0, ABBREVIATION_LENGTH).toUpperCase(Locale.ROOT)));
    }
}
