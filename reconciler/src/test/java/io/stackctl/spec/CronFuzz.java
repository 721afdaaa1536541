package io.stackctl.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** A target of {@code packaging/fuzz}. A cron expression is rejected with our own message, or has a next run. */
public final class CronFuzz {
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    /** Just before each clock change, and at the start of the longest gap between leap days. */
    private static final List<Instant> TIMES = List.of(
            Instant.parse("2026-03-29T00:59:00Z"),
            Instant.parse("2026-10-25T00:59:00Z"),
            Instant.parse("2096-03-01T00:00:00Z"));

    private CronFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        CronExpression expression;
        try {
            expression = CronExpression.parse(new String(input, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException rejected) {
            assertThat(rejected).isExactlyInstanceOf(IllegalArgumentException.class);
            return;
        }
        for (var time : TIMES) {
            assertThat(expression.next(time, ZONE).orElseThrow()).isAfter(time);
        }
    }
}
