package io.stackctl.compose;

import io.stackctl.diagnostic.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The {@code x-} keys that the schema declares, with the places where they belong. */
final class ExtensionKeys {
    private static final String PREFIX = "x-";

    /** Describes each definition of the schema that has such keys. */
    private static final Map<String, String> PLACE_NAMES = Map.of(
            "service", "a service",
            "port", "a port in the long syntax",
            "mount", "a bind mount in the long syntax",
            "volume", "a top-level volume");

    /** From this length, a name may have several typos. Shorter names are too close to unrelated words. */
    private static final int LONG_NAME = 10;

    private static final Pattern NAME = Pattern.compile("\\p{L}[\\p{L}\\p{N} ._@/-]*+");

    /** The words that some key of stackctl accepts. */
    private static final Set<String> KEYWORDS =
            Set.of("true", "false", "null", "yes", "no", "upload", "sync", "data", "node", "cluster", "engine");

    private static final SortedMap<String, List<String>> PLACES = readPlaces();

    private ExtensionKeys() {}

    /** Returns the key of stackctl that this key is, or that it probably misspells. */
    static Optional<String> intended(String written) {
        if (!written.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String name = bareName(written);
        return PLACES.keySet().stream()
                .filter(key -> resembles(name, bareName(key)))
                .findFirst();
    }

    /** Says how to correct a key that is not among the keys of its mapping, if it seems to be meant for stackctl. */
    static Optional<String> correction(String written, List<String> keysOfMapping) {
        return intended(written).map(key -> {
            String places = String.join(" or ", Objects.requireNonNull(PLACES.get(key)));
            if (key.equals(written)) {
                return "it belongs on " + places;
            }
            String question = "did you mean `" + key + "`?";
            return keysOfMapping.contains(key) ? question : question + " It belongs on " + places;
        });
    }

    /** Whether the value is a name that the key of stackctl could not take, as in {@code x-owner: payments}. */
    static boolean isMetadata(String written, String value) {
        // Any name can be a command, and a job whose schedule is ignored runs at once.
        boolean mayBeMeant = written.equals("x-schedule") || intended(written).equals(Optional.of("x-pre-deploy"));
        return !mayBeMeant && NAME.matcher(value).matches() && !KEYWORDS.contains(value.toLowerCase(Locale.ROOT));
    }

    private static String bareName(String key) {
        return key.substring(PREFIX.length())
                .toLowerCase(Locale.ROOT)
                .replace("-", "")
                .replace("_", "");
    }

    /** Stricter than a suggestion for an error, because a key of another tool is valid and must stay quiet. */
    private static boolean resembles(String name, String known) {
        if (name.equals(known)) {
            return true;
        }
        if (known.length() >= LONG_NAME) {
            return Suggestion.nearest(name, List.of(known)).isPresent();
        }
        return name.startsWith(known.substring(0, 1)) && isOneTypoApart(name, known);
    }

    /** A typo adds, omits or replaces one letter, or swaps two adjacent letters. */
    private static boolean isOneTypoApart(String first, String second) {
        int same = 0;
        while (same < Math.min(first.length(), second.length()) && first.charAt(same) == second.charAt(same)) {
            same++;
        }
        String rest = first.substring(same);
        String other = second.substring(same);
        if (rest.isEmpty() || other.isEmpty()) {
            return rest.length() + other.length() == 1;
        }
        return rest.substring(1).equals(other)
                || rest.equals(other.substring(1))
                || rest.substring(1).equals(other.substring(1))
                || (rest.length() > 1 && other.equals(rest.substring(1, 2) + rest.charAt(0) + rest.substring(2)));
    }

    private static SortedMap<String, List<String>> readPlaces() {
        SortedMap<String, List<String>> places = new TreeMap<>();
        VersionedSchema.bundled()
                .path("$defs")
                .forEachEntry((place, definition) -> definition.path("properties").propertyNames().stream()
                        .filter(key -> key.startsWith(PREFIX))
                        .forEach(key -> places.computeIfAbsent(key, _ -> new ArrayList<>())
                                .add(Objects.requireNonNull(PLACE_NAMES.get(place), place))));
        VersionedSchema.bundled().path("properties").propertyNames().stream()
                .filter(key -> key.startsWith(PREFIX))
                .forEach(key -> places.put(key, List.of("a file's top level")));
        return places;
    }
}
