package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TableCheckTest {
    @Test
    void rulesThatTakeLongerToReadAreCheckedMoreSeldom() {
        assertThat(TableCheck.pauseAfter(Duration.ofMillis(10))).isEqualTo(Duration.ofSeconds(1));
        assertThat(TableCheck.pauseAfter(Duration.ofMillis(200))).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void oneCheckThatWasHeldUpDoesNotPutOffTheNextForMinutes() {
        assertThat(TableCheck.pauseAfter(Duration.ofSeconds(3))).isEqualTo(Duration.ofSeconds(25));
    }
}
