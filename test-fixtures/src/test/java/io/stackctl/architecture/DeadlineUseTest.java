package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps time limits in one type. Measuring elapsed time and reading an injected clock are allowed. */
class DeadlineUseTest {
    private static final Pattern COMPUTES_DEADLINE =
            Pattern.compile("System\\.nanoTime\\(\\)\\s*[+<>]|[-+]\\s*System\\.nanoTime\\(\\)");

    @Test
    void productionCodeComputesNoDeadlineByHand() throws IOException {
        Path fixtures = SourceTree.ROOT.resolve("test-fixtures");
        var found = new ArrayList<Path>();
        for (Path file : SourceTree.files("java")) {
            boolean production = file.toString().contains("/src/main/") && !file.startsWith(fixtures);
            if (production && COMPUTES_DEADLINE.matcher(Files.readString(file)).find()) {
                found.add(file.getFileName());
            }
        }
        assertThat(found).as("use io.stackctl.wire.retry.Deadline instead").isEmpty();
    }

    @Test
    void theCheckRecognizesDeadlines() {
        assertThat(List.of("System.nanoTime()\n+ timeout", "end - System.nanoTime()", "System.nanoTime() < end"))
                .allMatch(COMPUTES_DEADLINE.asPredicate());
    }

    @Test
    void measurementsAndInjectedClocksAreAllowed() {
        assertThat(List.of("total += System.nanoTime() - startedAt", "nanoTime.getAsLong() + timeout"))
                .noneMatch(COMPUTES_DEADLINE.asPredicate());
    }
}
