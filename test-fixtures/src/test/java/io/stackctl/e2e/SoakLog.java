package io.stackctl.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/** Prints the soak test's progress. A file also gets every command and its output. Times are in UTC. */
record SoakLog(Path file) {
    void print(String line) {
        System.out.println(stamp(line));
        detail(line);
    }

    void detail(String text) {
        try {
            Files.writeString(file, stamp(text) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String stamp(String text) {
        return Instant.now().toString().substring(11, 19) + " " + text;
    }
}
