package io.stackctl.corpus;

import io.stackctl.diagnostic.Diagnostic;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Parses {@code corpus/differences.txt}: cases known to differ from Docker, reasons why stackctl accepts files that
 * Docker refuses, and keys that stackctl keeps and Docker drops.
 */
final class Differences {
    private static final String WIDER = "wider";
    private static final String ADDED = "added";
    private static final int WORDS = 4;

    private final Map<String, String> cases = new TreeMap<>();
    private final List<Reason> reasons = new ArrayList<>();
    private final Set<String> added = new TreeSet<>();

    private Differences() {}

    /**
     * An error that is reported only with {@code --compat}.
     *
     * @param message a pattern that matches the start of the error's message
     */
    private record Reason(String code, Pattern message) {
        boolean explains(Diagnostic error) {
            return error.code().slug().equals(code)
                    && message.matcher(error.message()).lookingAt();
        }
    }

    /**
     * Reads the {@code list case reason} lines of the given lists, and all {@code wider code message} and {@code added
     * key} lines.
     */
    static Differences of(Set<String> lists) throws IOException {
        Differences differences = new Differences();
        try (InputStream in = Differences.class.getResourceAsStream("/corpus/differences.txt")) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            for (String line : text.lines().toList()) {
                String[] words = line.split("\\s+", WORDS);
                if (words.length == WORDS && words[0].equals(WIDER)) {
                    differences.reasons.add(new Reason(words[1], Pattern.compile(words[2])));
                } else if (words.length >= WORDS - 1 && words[0].equals(ADDED)) {
                    differences.added.add(words[1]);
                } else if (words.length >= WORDS - 1 && lists.contains(words[0])) {
                    differences.cases.put(words[1], line);
                }
            }
        }
        return differences;
    }

    boolean names(CorpusCase one) {
        return cases.containsKey(one.id());
    }

    /** Returns whether the only differences are keys that stackctl keeps and Docker drops. */
    boolean explainsKeys(List<String> details) {
        return details.stream()
                .allMatch(detail -> added.stream().anyMatch(key -> detail.endsWith(": unexpected key " + key)));
    }

    /** The errors that no listed reason explains. */
    List<String> unexplained(List<Diagnostic> errors) {
        return errors.stream()
                .filter(error -> reasons.stream().noneMatch(reason -> reason.explains(error)))
                .map(error -> error.code() + " " + error.message())
                .toList();
    }
}
