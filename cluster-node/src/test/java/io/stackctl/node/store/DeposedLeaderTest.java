package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.node.control.leader.LeaderLimits;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader and a worker are partitioned together. They still trust each other, while the rest of the cluster continues
 * without them.
 */
@Tag("store")
class DeposedLeaderTest {
    @TempDir
    Path directory;

    @Test
    void aLeaderThatDoesNotKnowThatItWasDeposedRenewsNoLeases() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            var leader = group.awaitStableLeader();
            try (var worker = new StaleLeaderSession(leader)) {
                worker.beat(1);
                Await.until(
                        "an acknowledged heartbeat",
                        RaftGroup.TIMEOUT,
                        () -> worker.acknowledged().contains(1L));

                group.restoreElectionTimeout();
                group.isolate(leader);
                Await.until(
                        "another manager is the leader",
                        RaftGroup.TIMEOUT,
                        () -> group.members().stream()
                                .anyMatch(other ->
                                        !other.equals(leader) && other.leads().isPresent()));
                worker.beat(2);

                assertThat(leader.quorum().confirmLeadership(LeaderLimits.READ_INDEX_TIMEOUT))
                        .isFalse();
                // Once two more heartbeats arrive, any earlier message has arrived too.
                int seen = worker.signsOfLife();
                Await.until(
                        "two heartbeats from the manager", RaftGroup.TIMEOUT, () -> worker.signsOfLife() >= seen + 2);
                assertThat(worker.acknowledged()).containsExactly(1L);
            }
        }
    }
}
