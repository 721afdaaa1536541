package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ElectionBackoffTest {
    private final ElectionBackoff backoff = new ElectionBackoff(0, 0);

    @Test
    void shortTermsDoubleTheTimeoutUpToALimitUntilATermLasts() {
        assertThat(factors(12, 3)).containsExactly(1, 1, 1, 2, 2, 2, 2, 4, 4, 4, 4, 4);

        assertThat(backoff.observe(12, seconds(36 + 119))).isEqualTo(4);
        assertThat(backoff.observe(12, seconds(36 + 120))).isOne();
    }

    @Test
    void occasionalElectionsChangeNothing() {
        assertThat(factors(12, 10)).containsOnly(1);
    }

    @Test
    void catchingUpWithManyTermsChangesNothing() {
        assertThat(backoff.observe(100, seconds(1))).isOne();
    }

    @Test
    @Tag("slow")
    void managersThatAreTooSlowForTheNormalTimeoutKeepALeader(@TempDir Path directory) throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(1);
            group.network.delay(() -> Duration.ofMillis(400));

            var firstSeen = new HashMap<Long, Long>();
            Await.until(
                    "a term lasts",
                    RaftGroup.TIMEOUT,
                    () -> group.members().stream()
                            .flatMap(member -> member.leads().stream())
                            .anyMatch(
                                    term -> System.nanoTime() - firstSeen.computeIfAbsent(term, _ -> System.nanoTime())
                                            > seconds(6)));

            group.write(1);
            group.heal();
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(2);
        }
    }

    private List<Integer> factors(int terms, int secondsPerTerm) {
        return LongStream.rangeClosed(1, terms)
                .mapToObj(term -> backoff.observe(term, seconds(term * secondsPerTerm)))
                .toList();
    }

    private static long seconds(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
