package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.http.EngineHttp;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeScheduleTest {
    /** Times are seconds since the container's start. The latest probe ended at 100, and the start period ends at 200. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            between probes,                healthy,   0, 20,   0, 105, freeze until 119750
            default interval,              healthy,   0,  0,   0, 105, freeze until 129750
            just before a probe,           healthy,   0, 20,   0, 119, wait
            during a probe,                healthy,   0, 20,   0, 121, wait
            early in a slow probe,         healthy,   0, 20,   0, 123, freeze until 135000
            late in a slow probe,          healthy,   0, 20,   0, 140, wait
            slow probe after a failure,    healthy,   1, 20,   0, 123, wait
            after an engine pause,         unhealthy, 0, 20, 110, 121, freeze until 129750
            no gap is long enough,         healthy,   0,  1,   0, 100, engine
            no probe since the last pause, unhealthy, 0,  1, 101, 101, wait
            a failure is being confirmed,  healthy,   1,  1,   0, 102, wait
            no gap in the start period,    starting,  0,  1,   0, 100, freeze until 199750
            possible start interval,       starting,  0, 20,   0, 101, freeze until 104750
            engine without start interval, starting,  0, 20,   0, 108, freeze until 119750
            """)
    void aPauseAvoidsProbes(
            String name, String status, int failures, long interval, long resumed, long now, String expected) {
        var inspect = EngineHttp.JSON.readTree(
                """
                {"Config": {"Healthcheck": {"Interval": %d, "StartPeriod": 200000000000}},
                 "State": {"StartedAt": "1970-01-01T00:00:00Z",
                   "Health": {"Status": "%s", "FailingStreak": %d, "Log": [{"End": "1970-01-01T01:01:40+01:00"}]}}}
                """.formatted(Duration.ofSeconds(interval).toNanos(), status, failures));
        var schedule =
                new ProbeSchedule(inspect, Optional.of(Instant.ofEpochSecond(resumed)), Instant.ofEpochSecond(now));

        String choice = switch (schedule.choose(Duration.ofSeconds(1), 1)) {
            case ProbeSchedule.Freeze(Instant until) -> "freeze until " + until.toEpochMilli();
            case ProbeSchedule.EnginePause _ -> "engine";
            case ProbeSchedule.Wait _ -> "wait";
        };

        assertThat(choice).as(name).isEqualTo(expected);
    }
}
