package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ForwardingDetectorTest {
    /** Each check finds the next of {@code rules}; the last value repeats. */
    private static Forwarding found(Optional<Forwarding> before, Forwarding... rules) {
        var next = new ArrayDeque<>(List.of(rules));
        return new ForwardingDetector(() -> next.size() > 1 ? next.remove() : next.element(), Duration.ZERO)
                .detect(before);
    }

    @Test
    void rulesThatAnEnginePutsBackWereNeverGone() {
        assertThat(found(Optional.of(Forwarding.ALL), Forwarding.NONE, Forwarding.NONE, Forwarding.ALL))
                .isEqualTo(Forwarding.ALL);
        assertThat(found(Optional.empty(), Forwarding.NONE, Forwarding.ALL)).isEqualTo(Forwarding.ALL);
    }

    @Test
    void whatStaysUnreachableIsGone() {
        assertThat(found(Optional.of(Forwarding.ALL), Forwarding.NONE)).isEqualTo(Forwarding.NONE);
    }

    /** The check runs repeatedly, and must not pause every time. */
    @Test
    void anEngineThatNeverLetAnythingPassIsQueriedOnce() {
        assertThat(found(Optional.of(Forwarding.NONE), Forwarding.NONE, Forwarding.ALL))
                .isEqualTo(Forwarding.NONE);
    }
}
