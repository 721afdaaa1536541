package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SuccessorsTest {
    private static final String FIRST = "a".repeat(64);

    private final Successors successors = new Successors();

    @Test
    void anIdLeadsToTheLatestRun() {
        successors.record(FIRST, "b".repeat(64));
        successors.record("b".repeat(64), "job.3");

        assertThat(successors.of(FIRST)).contains("job.3");
        assertThat(successors.of(FIRST.substring(0, 12))).contains("job.3");
        assertThat(successors.of("a")).as("a name that resembles an ID").isEmpty();
    }

    @Test
    void theOldestIdIsForgotten() {
        successors.record(FIRST, "job.2");
        for (int i = 0; i < ApiLimits.MAX_SUCCESSORS; i++) {
            successors.record("%064d".formatted(i), "next." + i);
        }

        assertThat(successors.of(FIRST)).isEmpty();
        assertThat(successors.of("0".repeat(64))).contains("next.0");
    }
}
