package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UptimesTest {
    @ParameterizedTest
    @CsvSource({
        "5, false, 255, false",
        "50, false, 0, true",
        "50, true, 0, false",
        "50, true, 1, false",
        "50, true, 255, true",
        "500, true, 0, true",
        "-500, true, 0, true"
    })
    void onlyARestartThatTheContainerCannotSurviveInterruptsIt(
            int secondsSinceAlive, boolean liveRestore, int exitCode, boolean interrupted) {
        var uptimes = new Uptimes(Duration.ofSeconds(100), Duration.ofSeconds(10));

        assertThat(uptimes.interrupted(Duration.ofSeconds(secondsSinceAlive), liveRestore, exitCode))
                .isEqualTo(interrupted);
    }

    @ParameterizedTest
    @CsvSource({
        "-100, -10, false, 0, false",
        "-100, -10, false, 1, false",
        "-100, -10, true, 255, true",
        "-100, 10, true, 0, false",
        "-100, 10, false, 0, true"
    })
    void aNegativeUptimeIsNoEvidenceOfARestart(
            int host, int engine, boolean liveRestore, int exitCode, boolean interrupted) {
        var uptimes = new Uptimes(Duration.ofSeconds(host), Duration.ofSeconds(engine));

        assertThat(uptimes.interrupted(Duration.ofSeconds(50), liveRestore, exitCode))
                .isEqualTo(interrupted);
    }
}
