package io.stackctl.cluster.reason;

import java.util.Optional;

/** A problem, and what the user can do about it, if anything. */
public record Advice(String problem, Optional<String> remedy) {
    private static final String SEPARATOR = "; ";

    public static Advice of(String problem) {
        return new Advice(problem, Optional.empty());
    }

    public static Advice of(String problem, String remedy) {
        return new Advice(problem, Optional.of(remedy));
    }

    /** The inverse of {@link #text}. If no remedy follows the problem, the whole text is the problem. */
    public static Advice split(String text, int problemLength) {
        return text.startsWith(SEPARATOR, problemLength)
                ? of(text.substring(0, problemLength), text.substring(problemLength + SEPARATOR.length()))
                : of(text);
    }

    /** Both parts in one sentence. */
    public String text() {
        return remedy.map(found -> problem + SEPARATOR + found).orElse(problem);
    }

    /** Returns what remains of this advice in {@code shortened}, which is its truncated {@link #text}. */
    public Advice truncatedTo(String shortened) {
        return split(shortened, problem.length());
    }

    /** Returns a copy whose text ends with {@code suffix}. */
    public Advice followedBy(String suffix) {
        return remedy.map(found -> of(problem, found + suffix)).orElseGet(() -> of(problem + suffix));
    }
}
