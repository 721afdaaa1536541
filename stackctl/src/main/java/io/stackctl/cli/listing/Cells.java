package io.stackctl.cli.listing;

import io.stackctl.backup.SnapshotDates;
import io.stackctl.cli.output.Durations;
import io.stackctl.template.Value;
import io.stackctl.text.ImageName;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Cell formatting shared by several kinds of rows. */
public final class Cells {
    private static final int SHORT_ID_LENGTH = 12;

    private Cells() {}

    static Value id(String id, boolean truncate) {
        return Value.of(shortId(id, truncate));
    }

    static String shortId(String id, boolean truncate) {
        return truncate && id.length() > SHORT_ID_LENGTH ? id.substring(0, SHORT_ID_LENGTH) : id;
    }

    /** Formats an age, such as {@code About a minute ago}. */
    public static String ago(Instant then, Instant now) {
        return Durations.human(Duration.between(then, now)) + " ago";
    }

    /** The age of a backup. One that a wrong clock dated must not pass for a fresh one. */
    public static String backupAge(Instant then, Instant now) {
        return SnapshotDates.isClearlyAfter(then, now) ? "in the future" : ago(then, now);
    }

    public static String lowercaseAgo(Instant then, Instant now) {
        return ago(then, now).toLowerCase(Locale.ROOT);
    }

    /** Capitalizes a state's name as Docker does. */
    static String capitalize(Enum<?> state) {
        String name = state.name();
        return name.substring(0, 1) + name.substring(1).toLowerCase(Locale.ROOT);
    }

    /** Returns the image without its digest if it has a tag. */
    public static String withoutDigestIfTagged(String image) {
        var name = ImageName.parse(image);
        return name.tag().isPresent() ? name.withoutDigest() : image;
    }

    /** Formats labels as {@code key=value,other=value}. */
    public static Value labels(Map<String, String> labels) {
        return Value.of(String.join(
                ",",
                new TreeMap<>(labels)
                        .entrySet().stream()
                                .map(label -> label.getKey() + "=" + label.getValue())
                                .toList()));
    }

    public static Value labelLookup(Map<String, String> labels) {
        return new Value.Method(name -> Value.of(labels.getOrDefault(name, "")));
    }

    /** Returns the text on one line, with terminal control characters replaced by spaces. */
    static String oneLine(String text) {
        var clean = new StringBuilder();
        text.strip().codePoints().forEach(code -> clean.appendCodePoint(Character.isISOControl(code) ? ' ' : code));
        return clean.toString();
    }
}
