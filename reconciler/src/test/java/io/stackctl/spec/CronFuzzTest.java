package io.stackctl.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the fuzzer's seeds and findings, and inputs that are too large for it to find. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CronFuzzTest {
    @ParameterizedTest
    @MethodSource("inputs")
    void anInputIsReadOrRejected(Path input) throws IOException {
        CronFuzz.fuzzerTestOneInput(Files.readAllBytes(input));
    }

    static List<Path> inputs() throws IOException {
        try (var files = Files.list(Path.of("src/test/resources/fuzz/cron"))) {
            return files.sorted().toList();
        }
    }

    @Test
    void theLengthIsLimited() {
        assertThatThrownBy(() -> CronExpression.parseSubmitted("*,".repeat(100_000) + "* * * * *"))
                .hasMessageContaining("longer than 4096 characters");
    }

    @Test
    void aLongerStoredScheduleStillRuns() {
        assertThat(CronExpression.parse("5,".repeat(3_000) + "5 * * * *").next(Instant.EPOCH, ZoneOffset.UTC))
                .contains(Instant.ofEpochSecond(300));
    }
}
