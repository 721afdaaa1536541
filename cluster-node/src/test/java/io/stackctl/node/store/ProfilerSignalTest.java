package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProfilerSignalTest {
    @Test
    void jraftDoesNotTakeTheSignalOfTheFlightRecorder() throws Exception {
        ProfilerSignal.preserve();
        var handler = ProfilerSignal.install(ProfilerSignal.ignoreHandler());
        ProfilerSignal.install(handler);
        assertThat(handler.getClass().getName()).doesNotContain("jraft");
    }
}
