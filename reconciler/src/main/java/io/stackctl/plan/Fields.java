package io.stackctl.plan;

import io.stackctl.spec.Decimals;
import io.stackctl.text.ByteSizes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Flattens an object into paths and text values for comparison. Empty and absent values are omitted. */
final class Fields {
    /**
     * One value. {@code name} is the last part of its path, such as a variable name, and is used to guess whether the
     * value is a secret.
     */
    record Field(String name, String text, boolean replacesTasks, FieldId id) {}

    private final TreeMap<String, Field> fields = new TreeMap<>();

    Map<String, Field> all() {
        return fields;
    }

    Fields addInPlace(String path, String text) {
        return put(path, path, text, false);
    }

    Fields addReplacingTasks(String path, String text) {
        return put(path, path, text, true);
    }

    Fields addReplacingTasks(String path, Optional<?> value) {
        return put(path, path, value.map(Object::toString).orElse(""), true);
    }

    Fields addReplacingTasks(String path, boolean set) {
        return put(path, path, set ? "true" : "", true);
    }

    /** Adds one entry of a map. */
    Fields addReplacingTasks(String path, String name, String text) {
        return put(path + " " + name, name, quoted(text), true);
    }

    Fields addInPlace(String path, Map<String, String> entries) {
        entries.forEach((name, text) -> put(path + " " + name, name, quoted(text), false));
        return this;
    }

    Fields addReplacingTasks(String path, Map<String, String> entries) {
        entries.forEach((name, text) -> addReplacingTasks(path, name, text));
        return this;
    }

    Fields addReplacingTasks(FieldId id, String path, String text) {
        return put(path, path, text, true, id);
    }

    private Fields put(String path, String name, String text, boolean replacesTasks) {
        return put(path, name, text, replacesTasks, FieldId.OTHER);
    }

    private Fields put(String path, String name, String text, boolean replacesTasks, FieldId id) {
        if (!text.isEmpty()) {
            fields.merge(path, new Field(name, text, replacesTasks, id), Fields::merge);
        }
        return this;
    }

    private static Field merge(Field first, Field second) {
        return new Field(first.name(), first.text() + ", " + second.text(), first.replacesTasks(), first.id());
    }

    /** Quotes an empty value so that the entry is not omitted. */
    private static String quoted(String text) {
        return text.isEmpty() ? "\"\"" : text;
    }

    static String list(List<?> items) {
        return items.stream().map(Fields::item).collect(Collectors.joining(" "));
    }

    private static String item(Object item) {
        var text = item.toString();
        return text.isEmpty() || text.contains(" ") ? "\"" + text + "\"" : text;
    }

    /** Formats a duration in compose file syntax, such as {@code 1m30s}. */
    static String duration(Duration duration) {
        if (duration.isZero()) {
            return "0s";
        }
        var text = new StringBuilder();
        append(text, duration.toHours(), "h");
        append(text, duration.toMinutesPart(), "m");
        append(text, duration.toSecondsPart(), "s");
        append(text, duration.toMillisPart(), "ms");
        append(text, duration.toNanosPart() % 1_000_000, "ns");
        return text.toString();
    }

    private static void append(StringBuilder text, long count, String unit) {
        if (count != 0) {
            text.append(count).append(unit);
        }
    }

    /** Formats an exact size in the largest unit that divides it. Zero becomes an empty string. */
    static String bytes(long bytes) {
        return bytes == 0 ? "" : ByteSizes.exact(bytes);
    }

    static String cpus(long nano) {
        return nano == 0 ? "" : Decimals.print(nano, 9);
    }

    static String count(long number) {
        return number == 0 ? "" : Long.toString(number);
    }
}
