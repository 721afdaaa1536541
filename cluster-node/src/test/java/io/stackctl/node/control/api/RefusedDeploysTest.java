package io.stackctl.node.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefusedDeploysTest {
    private Instant now = Instant.EPOCH;

    @Test
    void aRefusalConcernsOneClientAndOneStackForALimitedTime() {
        var refusals = new RefusedDeploys(() -> now);
        refusals.remember("cert:ci", "shop", "");
        refusals.forget("cert:alice", "shop");

        assertThat(refusals.isRecent("cert:ci", "shop", Optional.empty())).isTrue();
        assertThat(refusals.isRecent("cert:alice", "shop", Optional.empty())).isFalse();
        assertThat(refusals.isRecent("cert:ci", "blog", Optional.empty())).isFalse();
        now = now.plus(RefusedDeploys.REMEMBERED_FOR);
        assertThat(refusals.isRecent("cert:ci", "shop", Optional.empty())).isFalse();
    }

    @Test
    void aRefusalOfAnotherCommitDoesNotConcernAJobThatKnowsItsOwn() {
        var refusals = new RefusedDeploys(() -> now);
        refusals.remember("rule:main", "shop", "aaa");

        assertThat(refusals.isRecent("rule:main", "shop", Optional.of("bbb"))).isFalse();
        assertThat(refusals.isRecent("rule:main", "shop", Optional.of("aaa"))).isTrue();
        assertThat(refusals.isRecent("rule:main", "shop", Optional.empty())).isTrue();
    }
}
