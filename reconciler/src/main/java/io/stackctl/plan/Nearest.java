package io.stackctl.plan;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Suggests the closest known name for a mistyped name. */
public final class Nearest {
    /** The edit distance at which two names are considered unrelated. */
    private static final int UNRELATED_DISTANCE = 3;

    private Nearest() {}

    /** Returns the closest name, if any is close enough. Ties are broken alphabetically. */
    public static Optional<String> to(String input, Stream<String> names) {
        int limit = input.length() < 4 ? UNRELATED_DISTANCE - 1 : UNRELATED_DISTANCE;
        return names.sorted()
                .distinct()
                .map(name -> new Candidate(name, distance(lower(input), lower(name))))
                .filter(candidate -> candidate.distance < limit)
                .min((a, b) -> Integer.compare(a.distance, b.distance))
                .map(Candidate::name);
    }

    private record Candidate(String name, int distance) {}

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** The Levenshtein distance. */
    private static int distance(String first, String second) {
        var row = new int[second.length() + 1];
        for (int j = 0; j <= second.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= first.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= second.length(); j++) {
                int replaced = diagonal + (first.charAt(i - 1) == second.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[second.length()];
    }
}
