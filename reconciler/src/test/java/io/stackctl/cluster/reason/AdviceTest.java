package io.stackctl.cluster.reason;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdviceTest {
    @Test
    void theRemedyOfAConditionFollowsTheFirstSemicolon() {
        assertThat(LegacyText.nodeCondition("disk is full; free space; then wait"))
                .isEqualTo(new Advice("disk is full", Optional.of("free space; then wait")));
    }

    @Test
    void theRemedyOfAVolumeWaitFollowsTheLastSemicolon() {
        assertThat(LegacyText.volumeWait("volume a is on node n (no memory; no port); move it"))
                .isEqualTo(new Advice("volume a is on node n (no memory; no port)", Optional.of("move it")));
    }

    @Test
    void aMessageWithoutASemicolonHasNoRemedy() {
        assertThat(LegacyText.nodeCondition("disk is full")).isEqualTo(new Advice("disk is full", Optional.empty()));
        assertThat(LegacyText.volumeWait("volume a is being imported to node n").remedy())
                .isEmpty();
    }
}
