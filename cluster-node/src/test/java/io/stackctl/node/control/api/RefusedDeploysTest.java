package io.stackctl.node.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class RefusedDeploysTest {
    private Instant now = Instant.EPOCH;

    @Test
    void aRefusalConcernsOneClientAndOneStackForALimitedTime() {
        var refusals = new RefusedDeploys(() -> now);
        refusals.remember("cert:ci", "shop");
        refusals.forget("cert:alice", "shop");

        assertThat(refusals.isRecent("cert:ci", "shop")).isTrue();
        assertThat(refusals.isRecent("cert:alice", "shop")).isFalse();
        assertThat(refusals.isRecent("cert:ci", "blog")).isFalse();
        now = now.plus(RefusedDeploys.REMEMBERED_FOR);
        assertThat(refusals.isRecent("cert:ci", "shop")).isFalse();
    }
}
