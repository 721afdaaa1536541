package io.stackctl.node.engineapi.swarm;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;

/**
 * A filter value that matches as an exact text or as an unanchored regular expression in Go's syntax. As in Docker, an
 * invalid expression matches only exactly.
 */
final class FilterPattern {
    /** Captures the upper bound of a repetition. */
    private static final Pattern REPEAT = Pattern.compile("(?:([)}])|.)?\\{(?:\\d{1,9},)?(\\d{1,9})");

    private final String text;
    private final Optional<Pattern> pattern;

    FilterPattern(String text) {
        this.text = text;
        this.pattern = compile(text);
    }

    private static Optional<Pattern> compile(String text) {
        // Unlike Go, RE2/J expands nested repetitions without a limit, so estimate their count and refuse to compile
        // too many.
        double repeats = 0;
        for (var repeat = REPEAT.matcher(text); repeat.find(); ) {
            double count = Math.max(1, Double.parseDouble(repeat.group(2)));
            repeats = repeat.group(1) == null ? repeats + count : Math.max(1, repeats) * count;
        }
        try {
            return repeats > ApiLimits.MAX_REGEX_REPEATS || text.length() > ApiLimits.MAX_REGEX_LENGTH
                    ? Optional.empty()
                    : Optional.of(Pattern.compile(text));
        } catch (PatternSyntaxException invalid) {
            return Optional.empty();
        }
    }

    boolean matches(String value) {
        return value.equals(text)
                || pattern.filter(found -> found.matcher(value).find()).isPresent();
    }
}
