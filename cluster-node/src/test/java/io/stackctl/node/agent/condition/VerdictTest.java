package io.stackctl.node.agent.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.reason.Advice;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VerdictTest {
    private static final Optional<Advice> HEALTHY = Optional.empty();
    private static final Optional<Advice> BROKEN = Optional.of(Advice.of("broken"));

    private final Verdict verdict = new Verdict();
    private Duration now = Duration.ZERO;

    @Test
    void theFirstResultsDecideNothing() {
        assertThat(observe(HEALTHY, 2)).isZero();
        assertThat(verdict.hasResult()).isFalse();

        assertThat(observe(HEALTHY, 100)).isOne();
        assertThat(verdict.hasResult()).isTrue();
    }

    @Test
    void aBriefProblemIsNoCondition() {
        observe(HEALTHY, 3);

        assertThat(observe(BROKEN, 2) + observe(HEALTHY, 1) + observe(BROKEN, 2))
                .isZero();
    }

    @Test
    void aLastingProblemBeginsOnceAndEndsOnce() {
        assertThat(observe(BROKEN, 100) + observe(HEALTHY, 2) + observe(BROKEN, 1))
                .isOne();
        assertThat(verdict.problem()).isEqualTo(BROKEN);

        assertThat(observe(HEALTHY, 3)).isOne();
        assertThat(verdict.problem()).isEmpty();
    }

    @Test
    void aCheckThatCannotDecideInterruptsAStreakButKeepsTheVerdict() {
        observe(BROKEN, 3);
        observe(HEALTHY, 2);
        verdict.recordInconclusive();

        assertThat(observe(HEALTHY, 2)).isZero();
        assertThat(verdict.problem()).isEqualTo(BROKEN);
    }

    @Test
    void aProblemThatComesAndGoesSettlesAsOneCondition() {
        int changes = 0;
        for (int round = 0; round < 100; round++) {
            changes += observe(BROKEN, 6) + observe(HEALTHY, 6);
        }

        assertThat(changes).isEqualTo(5);
        assertThat(verdict.problem()).isEqualTo(BROKEN);
    }

    @Test
    void aProblemThatReturnsMuchLaterEndsQuicklyAgain() {
        observe(BROKEN, 3);
        observe(HEALTHY, 3);
        observe(BROKEN, 3);
        observe(HEALTHY, 200);
        observe(BROKEN, 3);

        assertThat(observe(HEALTHY, 3)).isOne();
    }

    @Test
    void aMessageChangesAtMostOnceAMinute() {
        observe(BROKEN, 3);
        int changes = 0;
        for (int check = 0; check < 24; check++) {
            changes += observe(Optional.of(Advice.of("broken " + check)), 1);
        }

        assertThat(changes).isEqualTo(2);
    }

    /** Returns how often the verdict changed. */
    private int observe(Optional<Advice> result, int checks) {
        int changes = 0;
        for (int check = 0; check < checks; check++) {
            now = now.plus(ConditionLimits.CHECK_INTERVAL);
            changes += verdict.observe(result, now) ? 1 : 0;
        }
        return changes;
    }
}
