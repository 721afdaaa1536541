package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProfilerSignalTest {
    @Test
    void jraftDoesNotTakeTheSignalOfTheFlightRecorder() throws Exception {
        ProfilerSignal.keep();
        var handler = ProfilerSignal.handle(ProfilerSignal.ignoreHandler());
        ProfilerSignal.handle(handler);
        assertThat(handler.getClass().getName()).doesNotContain("jraft");
    }
}
