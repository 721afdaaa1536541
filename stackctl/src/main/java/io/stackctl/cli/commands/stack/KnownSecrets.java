package io.stackctl.cli.commands.stack;

import io.stackctl.cluster.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Recognizes the values of a stack's secrets in its other files, such as a bound directory that holds a secret's file. */
final class KnownSecrets {
    /** Shorter lines, such as the brackets of a JSON document, occur in every file. */
    private static final int MIN_LINE_LENGTH = 4;

    private static final int MAX_LINE_LENGTH = 64;

    private final List<String> values;
    private final List<String> lineStarts;

    KnownSecrets(List<Bytes> secrets) {
        values = secrets.stream()
                .map(secret -> new String(secret.toArray(), StandardCharsets.UTF_8).strip())
                .toList();
        lineStarts = values.stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> line.length() >= MIN_LINE_LENGTH)
                .map(line -> line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)))
                .distinct()
                .toList();
    }

    boolean include(String content) {
        return values.contains(content.strip());
    }

    boolean occurIn(String line) {
        return lineStarts.stream().anyMatch(line::contains);
    }
}
