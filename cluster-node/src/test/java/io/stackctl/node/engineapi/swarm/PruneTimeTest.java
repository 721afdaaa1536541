package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PruneTimeTest {
    private static final Instant NOW = Instant.parse("2026-03-10T12:00:00Z");
    private static final ZoneOffset ZONE = ZoneOffset.ofHours(2);

    @ParameterizedTest
    @CsvSource({
        "1h30m, 2026-03-10T10:30:00Z",
        "1.5s, 2026-03-10T11:59:58.500Z",
        "100ms, 2026-03-10T11:59:59.900Z",
        "86400.5, 1970-01-02T00:00:00.500Z",
        "2026-01-02, 2026-01-01T22:00:00Z",
        "2026-01-02Z, 2026-01-02T00:00:00Z",
        "2026-01-02T03:04, 2026-01-02T01:04:00Z",
        "2026-01-02T03:04:05.25-01:00, 2026-01-02T04:04:05.250Z"
    })
    void agesUnixTimesAndDatesAreAccepted(String text, Instant expected) throws ApiException {
        assertThat(PruneTime.parse(text, NOW, ZONE)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "yesterday", "3d", "2026-13-01"})
    void anythingElseIsRefused(String text) {
        assertThatThrownBy(() -> PruneTime.parse(text, NOW, ZONE)).hasMessageContaining("use a duration such as 24h");
    }
}
