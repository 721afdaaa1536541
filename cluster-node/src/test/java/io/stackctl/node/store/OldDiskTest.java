package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager returns with an earlier copy of its disk. */
@Tag("store")
class OldDiskTest {
    private static final Duration LIMIT = RaftGroup.TIMEOUT;

    @TempDir
    private Path directory;

    @Test
    void oneOfThreeCatchesUp() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(20);
            group.awaitAgreement();
            var old = group.members().stream()
                    .filter(member -> member.leads().isEmpty())
                    .findFirst()
                    .orElseThrow();
            var copy = old.disk().copied(directory.resolve("copy"));
            group.write(20);
            group.stopSilently(old);
            group.write(20);
            group.network.heal();

            group.back(old.peer(), copy);

            var state = group.awaitAgreement();
            assertThat(Writes.last(state)).isEqualTo(60);
            assertThat(Writes.wrong(state)).isEmpty();
        }
    }

    /**
     * According to its disk it is the only manager. It commits alone until the others contact it, and must then discard
     * those entries.
     */
    @Test
    void theFounderWithADiskFromTheTimeBeforeTheOthersGivesUpWhatItDecidedAlone() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            group.write(10);
            var founder = group.awaitStableLeader();
            var copy = founder.disk().copied(directory.resolve("copy"));
            for (int number = 1; number <= 2; number++) {
                var joined = group.join(group.peer(number, 1));
                assertThat(founder.quorum().add(joined.peer(), LIMIT)).isEqualTo(new Quorum.ChangeResult.Done());
            }
            group.write(10);
            group.awaitAgreement();
            group.stopSilently(founder);
            group.write(10);

            var old = group.back(founder.peer(), copy);
            long term = old.recorder().awaitTerm();
            for (int number = 0; number < 5; number++) {
                assertThat(old.store().propose(Writes.next(old.store().state()), term))
                        .isInstanceOf(ProposalOutcome.Applied.class);
            }
            group.network.heal();
            assertThat(old.recorder().awaitFatal()).hasMessageContaining("outdated copy");
            group.stopSilently(old);
            group.network.heal();
            group.back(old.peer(), old.disk());

            var state = group.awaitAgreement();
            assertThat(Writes.last(state)).isEqualTo(30);
            assertThat(Writes.wrong(state)).isEmpty();
            Await.until(
                    "the founder is a voter again",
                    LIMIT,
                    () -> group.members().getFirst().quorum().voters().size() == 3);
        }
    }
}
