package io.stackctl.policy;

import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A superset of the texts that a template can expand to, on any node and in any slot. Plain placeholders are modeled.
 * From the first template action of any other kind, the pattern matches any text.
 *
 * @param fixedPrefix the text that every expansion starts with
 * @param opaque whether the template has an action that is not modeled
 */
record NamePattern(String fixedPrefix, List<Step> steps, boolean opaque) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ *\\.([A-Za-z.]+) *}}");
    private static final String ANY = "";
    private static final String DIGITS = "0123456789";
    private static final String ID = DIGITS + "abcdefghijklmnopqrstuvwxyz";

    /** Bounds the cost of {@link #overlaps}. No file system accepts a longer volume name. */
    private static final int MAX_LENGTH = 255;

    /**
     * One of the {@code characters}, or any number of them if it {@code repeats}. An empty {@code characters} string
     * matches any character.
     */
    record Step(String characters, boolean repeats) {
        boolean intersects(Step other) {
            return characters.isEmpty()
                    || other.characters.isEmpty()
                    || characters.chars().anyMatch(character -> other.characters.indexOf(character) >= 0);
        }
    }

    static NamePattern of(String template, ServiceSpec spec) {
        var builder = new Builder();
        var placeholder = PLACEHOLDER.matcher(template);
        int position = 0;
        for (int action = template.indexOf(HostAccess.PLACEHOLDER);
                action >= 0;
                action = template.indexOf(HostAccess.PLACEHOLDER, position)) {
            var before = template.substring(position, action);
            if (!placeholder.region(action, template.length()).lookingAt()) {
                // An action that starts with "{{-" removes the white space before it.
                return builder.text(before.stripTrailing()).buildPrefix();
            }
            builder.text(before);
            var slot = spec.mode().onEachNode() ? ID : DIGITS;
            switch (placeholder.group(1)) {
                case "Service.Name" -> builder.text(spec.name());
                case "Task.Slot" -> builder.oneOrMore(slot);
                case "Task.Name" ->
                    builder.text(spec.name() + ".").oneOrMore(slot).text(".").oneOrMore(ID);
                case "Task.ID", "Service.ID", "Node.ID" -> builder.oneOrMore(ID);
                default -> {
                    return builder.buildPrefix();
                }
            }
            position = placeholder.end();
        }
        return builder.text(template.substring(position)).build();
    }

    static NamePattern literal(String name) {
        return new Builder().text(name).build();
    }

    static NamePattern startingWith(String prefix) {
        return new Builder().text(prefix).buildPrefix();
    }

    NamePattern lowerCase() {
        var lower = steps.stream()
                .map(step -> new Step(step.characters().toLowerCase(Locale.ROOT), step.repeats()))
                .toList();
        return new NamePattern(fixedPrefix.toLowerCase(Locale.ROOT), lower, opaque);
    }

    /** Whether some text matches both patterns. */
    boolean overlaps(NamePattern other) {
        if (!fixedPrefix.startsWith(other.fixedPrefix) && !other.fixedPrefix.startsWith(fixedPrefix)) {
            return false;
        }
        int length = steps.size();
        int otherLength = other.steps.size();
        // reached[i][j]: some text matches the first i steps of this pattern and the first j steps of the other.
        var reached = new boolean[length + 2][otherLength + 2];
        reached[0][0] = true;
        for (int i = 0; i <= length; i++) {
            for (int j = 0; j <= otherLength; j++) {
                if (reached[i][j]) {
                    boolean repeats = i < length && steps.get(i).repeats();
                    boolean otherRepeats = j < otherLength && other.steps.get(j).repeats();
                    reached[i + 1][j] |= repeats;
                    reached[i][j + 1] |= otherRepeats;
                    if (i < length && j < otherLength && steps.get(i).intersects(other.steps.get(j))) {
                        reached[repeats ? i : i + 1][otherRepeats ? j : j + 1] = true;
                    }
                }
            }
        }
        return reached[length][otherLength];
    }

    private static final class Builder {
        private final StringBuilder fixedPrefix = new StringBuilder();
        private final List<Step> steps = new ArrayList<>();
        private boolean varies;

        Builder text(String text) {
            for (int i = 0; i < text.length() && steps.size() <= MAX_LENGTH; i++) {
                steps.add(new Step(String.valueOf(text.charAt(i)), false));
                if (!varies) {
                    fixedPrefix.append(text.charAt(i));
                }
            }
            return this;
        }

        Builder oneOrMore(String characters) {
            varies = true;
            steps.add(new Step(characters, false));
            steps.add(new Step(characters, true));
            return this;
        }

        NamePattern build() {
            return steps.size() > MAX_LENGTH
                    ? buildPrefix()
                    : new NamePattern(fixedPrefix.toString(), List.copyOf(steps), false);
        }

        NamePattern buildPrefix() {
            var all = new ArrayList<>(steps.subList(0, Math.min(steps.size(), MAX_LENGTH)));
            all.add(new Step(ANY, true));
            return new NamePattern(fixedPrefix.toString(), List.copyOf(all), true);
        }
    }
}
