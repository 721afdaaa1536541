package io.stackctl.diagnostic;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the known word closest to an unknown word, for "did you mean" hints. */
public final class Suggestion {
    private static final int LETTERS_PER_TYPO = 3;

    private Suggestion() {}

    /** Returns the candidate with the smallest edit distance, if that is at most a third of the word's length. */
    public static Optional<String> nearest(String word, Collection<String> candidates) {
        if (word.length() > Limits.MAX_SUGGESTION_LENGTH) {
            return Optional.empty();
        }
        String lower = word.toLowerCase(Locale.ROOT);
        int maxDistance = Math.max(1, word.length() / LETTERS_PER_TYPO);
        return candidates.stream()
                .limit(Limits.MAX_SUGGESTION_CANDIDATES)
                .filter(candidate -> !candidate.equals(word))
                .filter(candidate -> Math.abs(candidate.length() - word.length()) <= maxDistance)
                .map(candidate -> new Scored(candidate, distance(lower, candidate.toLowerCase(Locale.ROOT))))
                .filter(scored -> scored.distance() <= maxDistance)
                .min(Comparator.comparingInt(Scored::distance).thenComparing(Scored::word))
                .map(Scored::word);
    }

    /** Returns the hint {@code did you mean `x`?} if a candidate is similar enough. */
    public static Optional<String> didYouMean(String word, Collection<String> candidates) {
        return nearest(word, candidates).map(match -> "did you mean `" + match + "`?");
    }

    private record Scored(String word, int distance) {}

    /** Returns the edit distance, counting insertions, deletions, substitutions and adjacent transpositions. */
    static int distance(String a, String b) {
        int[] beforeLast = new int[b.length() + 1];
        int[] last = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            last[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replace = last[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replace, Math.min(last[j], row[j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
                }
            }
            int[] free = beforeLast;
            beforeLast = last;
            last = row;
            row = free;
        }
        return last[b.length()];
    }
}
