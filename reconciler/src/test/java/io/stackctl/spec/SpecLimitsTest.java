package io.stackctl.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpecLimitsTest {
    private static ServiceSpec replicas(int count) {
        return NewService.of("web", "app:1").withMode(new Mode.Replicated(count));
    }

    @Test
    void theLimitItselfIsAllowed() {
        assertThat(SpecLimits.check(replicas(SpecLimits.REPLICAS), Optional.empty()))
                .isEmpty();
        assertThat(SpecLimits.check(replicas(SpecLimits.REPLICAS + 1), Optional.of(replicas(1))))
                .containsExactly(new SpecLimits.Violation(
                        "deploy.replicas", "service web has too many replicas: the limit is 50000"));
    }

    @Test
    void aServiceAboveTheLimitMayStayOrShrinkButNotGrow() {
        var stored = Optional.of(replicas(1_000_000));

        assertThat(SpecLimits.check(replicas(1_000_000), stored)).isEmpty();
        assertThat(SpecLimits.check(replicas(999_999), stored)).isEmpty();
        assertThat(SpecLimits.check(replicas(1_000_001), stored)).hasSize(1);
    }
}
