package io.stackctl.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TableLookTest {
    @Test
    void rulesThatTakeLongerToReadAreLookedAtMoreSeldom() {
        assertThat(TableLook.pauseAfter(Duration.ofMillis(10))).isEqualTo(Duration.ofSeconds(1));
        assertThat(TableLook.pauseAfter(Duration.ofMillis(200))).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void oneLookThatWasHeldUpDoesNotPutOffTheNextForMinutes() {
        assertThat(TableLook.pauseAfter(Duration.ofSeconds(3))).isEqualTo(Duration.ofSeconds(25));
    }
}
