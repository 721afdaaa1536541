package io.stackctl.cli.commands.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EnterPauseTest {
    private static final class Keyboard extends ByteArrayInputStream {
        Keyboard() {
            super(new byte[8], 0, 0);
        }

        synchronized void pressEnter() {
            buf[count++] = '\n';
        }
    }

    private final Keyboard keyboard = new Keyboard();

    @Test
    void enterEndsThePauseAndIsConsumed() throws Exception {
        assertThat(EnterPause.await(keyboard, Duration.ofMinutes(1), keyboard::pressEnter))
                .isTrue();
        assertThat(keyboard.available()).isZero();
    }

    @Test
    void earlierInputNeitherEndsThePauseNorIsConsumed() throws Exception {
        keyboard.pressEnter();
        assertThat(EnterPause.await(keyboard, Duration.ofMillis(1), () -> {})).isFalse();
        assertThat(keyboard.available()).isEqualTo(1);

        assertThat(EnterPause.await(keyboard, Duration.ofMinutes(1), keyboard::pressEnter))
                .isTrue();
    }
}
