package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.Schedule;
import io.stackctl.spec.Schedule.Overlap;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronEvaluatorTest {
    private static Schedule schedule(String cron, String zone) {
        return new Schedule(cron, zone, Overlap.SKIP, 3);
    }

    /**
     * In the last two rows, 03:00 also exists on the night when daylight saving time begins, and occurs once when it
     * ends.
     */
    @ParameterizedTest
    @CsvSource({
        "0 3 * * *, UTC, 2026-01-05T03:00:00Z, 2026-01-06T03:00:00Z",
        "0 3 * * *, UTC, 2026-01-05T02:59:59.999Z, 2026-01-05T03:00:00Z",
        "*/15 8-18 * * 1-5, UTC, 2026-01-09T18:50:00Z, 2026-01-12T08:00:00Z",
        "0 3 * * 0, UTC, 2026-01-05T00:00:00Z, 2026-01-11T03:00:00Z",
        "0 3 * * *, Europe/Berlin, 2026-03-28T03:00:00Z, 2026-03-29T01:00:00Z",
        "0 3 * * *, Europe/Berlin, 2026-10-25T00:00:00Z, 2026-10-25T02:00:00Z"
    })
    void theNextTimeIsAfterThatOneInTheZoneOfTheSchedule(String cron, String zone, Instant after, Instant next) {
        assertThat(new CronEvaluator().next(schedule(cron, zone), after)).contains(next);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @daily              | 2026-01-06T00:00:00Z
            @hourly             | 2026-01-05T13:00:00Z
            @weekly             | 2026-01-11T00:00:00Z
            @monthly            | 2026-02-01T00:00:00Z
            @annually           | 2027-01-01T00:00:00Z
            0 0 * * SUN-THU     | 2026-01-06T00:00:00Z
            0 0 * * sat-sun     | 2026-01-10T00:00:00Z
            0 0 * * FRI-MON     | 2026-01-09T00:00:00Z
            0 0 * * 7           | 2026-01-11T00:00:00Z
            0 0 * * Wednesday   | 2026-01-07T00:00:00Z
            */60 * * * *        | 2026-01-05T13:00:00Z
            0 */24 * * *        | 2026-01-06T00:00:00Z
            5,10-50/20 22-2 * * * | 2026-01-05T22:05:00Z
            0 0 1 mar-MAY *     | 2026-03-01T00:00:00Z
            0 0 29 2 *          | 2028-02-29T00:00:00Z
            0 0 31 * *          | 2026-01-31T00:00:00Z
            0 0 13 * FRI        | 2026-01-09T00:00:00Z
            0 0 30 2 MON        | 2026-02-02T00:00:00Z
            """)
    void crontabFormsAreAccepted(String cron, Instant next) {
        var monday = Instant.parse("2026-01-05T12:00:00Z");

        assertThat(new CronEvaluator().next(schedule(cron, "UTC"), monday)).contains(next);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 2 * * *    | Europe/Berlin       | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z | 2026-03-30T00:30:00Z
            0,30 2 * * *  | Europe/Berlin       | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z | 2026-03-30T00:00:00Z
            30 * * * *    | Europe/Berlin       | 2026-03-29T00:00:00Z | 2026-03-29T00:30:00Z | 2026-03-29T01:30:00Z
            30 2 * * *    | Europe/Berlin       | 2026-10-24T12:00:00Z | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z
            30 * * * *    | Europe/Berlin       | 2026-10-25T00:00:00Z | 2026-10-25T00:30:00Z | 2026-10-25T01:30:00Z
            @daily        | America/Santiago    | 2026-09-05T12:00:00Z | 2026-09-06T04:00:00Z | 2026-09-07T03:00:00Z
            15 2 * * *    | Australia/Lord_Howe | 2026-10-03T00:00:00Z | 2026-10-03T15:30:00Z | 2026-10-04T15:15:00Z
            """)
    void aClockChangeNeitherSkipsNorRepeatsAFixedTime(
            String cron, String zone, Instant after, Instant first, Instant second) {
        assertThat(new CronEvaluator().next(schedule(cron, zone), after)).contains(first);
        assertThat(new CronEvaluator().next(schedule(cron, zone), first)).contains(second);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            60 * * * *       | the minute field has `60`: use 0 to 59
            0 24 * * *       | the hour field has `24`
            0 0 0 * *        | the day of month field has `0`
            0 0 * 13 *       | the month field has `13`
            0 0 * * MOM      | the day of week field has `MOM`
            */0 * * * *      | the minute field has the step `0`
            1,,2 * * * *     | the minute field has an empty value
            0 0 3 * * *      | found 6
            0 0 30 2 *       | it would never run
            0 0 31 4,6,sep * | it would never run
            @reboot          | no boot time
            @often           | use @hourly
            """)
    void anErrorNamesTheField(String cron, String message) {
        assertThat(CronEvaluator.problem(schedule(cron, "UTC")).orElseThrow()).contains(message);
    }

    @Test
    void anUnknownCommandIsReportedAndNeverRuns() {
        assertThat(CronEvaluator.problem(schedule("every night", "UTC"))).isPresent();
        assertThat(CronEvaluator.problem(schedule("0 3 * * *", "Europe/Berln"))).isPresent();
        assertThat(CronEvaluator.problem(schedule("0 3 * * *", "Europe/Berlin")))
                .isEmpty();
        assertThat(new CronEvaluator().next(schedule("every night", "UTC"), Instant.EPOCH))
                .isEmpty();
    }
}
