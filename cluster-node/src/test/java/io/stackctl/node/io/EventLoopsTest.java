package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EventLoopsTest {
    @Test
    void theDefaultTransportIsEpoll() {
        try (var loops = EventLoops.start(1)) {
            assertThat(loops.isEpoll()).isTrue();
        }
    }
}
