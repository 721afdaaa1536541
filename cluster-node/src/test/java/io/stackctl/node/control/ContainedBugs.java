package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.metrics.Activity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** A manager survives its own bugs, so tests must check that it hit none. */
public final class ContainedBugs {
    private static final Pattern LOGGED = Pattern.compile("internal error while [^:(]*\\(");

    private ContainedBugs() {}

    public static void assertNone(Map<Activity, Long> counts) {
        // Not AssertJ: the simulator calls this after every step.
        if (counts.values().stream().anyMatch(count -> count > 0)) {
            throw new AssertionError("the manager contained bugs; its log has the stack traces: " + counts);
        }
    }

    /** For a daemon that runs as a process. */
    public static void assertNoneIn(Path log) {
        if (!Files.exists(log)) {
            return;
        }
        try (var lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            assertThat(lines.filter(LOGGED.asPredicate()).toList())
                    .as("bugs that the daemon contained")
                    .isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
