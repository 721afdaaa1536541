package io.stackctl.node.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockSkewTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** The first two columns are the other clock's offset and the round-trip time, in seconds. */
    @ParameterizedTest
    @CsvSource({
        "0,     0,  false, false",
        "4,     0,  false, false",
        "6,     0,  true,  false",
        "-6,    0,  true,  false",
        "14,    20, false, false",
        "1799,  0,  true,  false",
        "1801,  0,  true,  true",
        "-7200, 2,  true,  true"
    })
    void aDifferenceIsReportedWhenItMattersAndEndsTrustWhenItIsLarge(
            long off, long took, boolean reported, boolean breaks) {
        var skew = ClockSkew.between(NOW, NOW.plusSeconds(off), NOW.plusSeconds(took));
        assertThat(skew.warning().isPresent()).isEqualTo(reported);
        assertThat(skew.breaksTrust()).isEqualTo(breaks);
    }

    @Test
    void bothClocksAreNamed() {
        var skew = ClockSkew.between(NOW, NOW.plus(Duration.ofMinutes(10)), NOW);
        assertThat(skew.warning())
                .contains("this host's clock reads 2026-01-01T00:00:00Z, but the manager's reads 2026-01-01T00:10:00Z");
    }
}
