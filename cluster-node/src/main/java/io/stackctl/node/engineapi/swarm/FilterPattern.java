package io.stackctl.node.engineapi.swarm;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A filter value that matches as an exact text or as an unanchored regular expression. As in Docker, an invalid
 * expression matches only exactly. Go's expressions run in linear time and Java's do not, so the work is limited.
 */
final class FilterPattern {
    private static final Pattern POSIX_CLASS =
            Pattern.compile("\\[:(alnum|alpha|blank|cntrl|digit|graph|lower|print|punct|space|upper):]");
    private static final Pattern GROUP_REPEAT = Pattern.compile("[)}]\\{(\\d{1,9})");

    private final String text;
    private final Optional<Pattern> pattern;

    FilterPattern(String text) {
        this.text = text;
        this.pattern = compile(text);
    }

    private static Optional<Pattern> compile(String text) {
        // A repeated empty group reads no characters, so the step limit would not stop it.
        double repeats = GROUP_REPEAT
                .matcher(text)
                .results()
                .mapToDouble(count -> Math.max(1, Double.parseDouble(count.group(1))))
                .reduce(1, (product, count) -> product * count);
        if (repeats > ApiLimits.REGEX_REPEATS) {
            return Optional.empty();
        }
        var translated = POSIX_CLASS
                .matcher(text.replace("(?P<", "(?<"))
                .replaceAll(name -> "\\\\p{" + name.group(1).substring(0, 1).toUpperCase(Locale.ROOT)
                        + name.group(1).substring(1) + "}");
        try {
            return Optional.of(Pattern.compile(translated));
        } catch (PatternSyntaxException invalid) {
            return Optional.empty();
        }
    }

    boolean matches(String value) throws ApiException {
        try {
            return value.equals(text)
                    || (pattern.isPresent()
                            && pattern.get().matcher(new Metered(value)).find());
        } catch (Exhausted | StackOverflowError tooComplex) {
            throw ApiException.invalid(
                    "invalid filter: the regular expression is too complex; avoid nested repetitions");
        }
    }

    private static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Counts the characters that a matcher reads. */
    private static final class Metered implements CharSequence {
        private final String text;
        private int steps;

        Metered(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++steps > ApiLimits.REGEX_STEPS) {
                throw new Exhausted();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
