package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.store.transport.RaftLimits;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries in flight to other managers use little of the leader's memory, and are resent if memory runs out. */
@Tag("store")
class InFlightEntriesTest {
    private static final int ENTRIES = 60;
    private static final int ENTRY_BYTES = 1_000_000;

    @TempDir
    private Path directory;

    @Test
    void theLeaderSendsItNoMoreThanItTakes() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            var leader = group.awaitStableLeader();
            var slow = group.members().stream()
                    .filter(member -> !member.equals(leader))
                    .findFirst()
                    .orElseThrow();
            slow.disk().pace(() -> Duration.ofMillis(50));
            group.write(ENTRIES, new byte[ENTRY_BYTES]);
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(ENTRIES);
            // The limit is checked before sending, and a peer may always have a few messages in flight.
            assertThat(group.network.mostUnanswered())
                    .isBetween(2L * ENTRY_BYTES, RaftLimits.MAX_BYTES_IN_FLIGHT + 4L * ENTRY_BYTES);
        }
    }

    /**
     * The transfer takes longer than the timeout of a call between managers, and twice the election timeout.
     */
    @Test
    void aLargeEntryOnASlowLinkArrivesAndCausesNoLeaderChange() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(5);
            var leader = group.awaitStableLeader(Duration.ofSeconds(3));
            long term = leader.leads().orElseThrow();
            group.network.carry(1 << 20);
            var write = Writes.write(leader.store().state(), 6, new byte[6 << 20]);
            assertThat(leader.store().propose(write, term)).isInstanceOf(ProposalOutcome.Applied.class);
            assertThat(leader.leads()).hasValue(term);
        }
    }

    @Test
    void entriesThatFindNoMemoryAreSentAgain() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(5);
            group.network.runOutOfMemory(4);
            group.write(5);
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(10);
        }
    }
}
