package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes in an upgrade from before the minimum format. The groups' states have format 1. */
@Tag("slow")
class OlderManagersTest {
    @TempDir
    private Path directory;

    @Test
    void oneNewManagerRefusesLeadershipAndKeepsTheOthersQuorum() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            var leader = group.awaitStableLeader(Duration.ofSeconds(3));
            var followers = group.members().stream()
                    .filter(member -> !member.equals(leader))
                    .toList();
            var upgraded = followers.getFirst();
            seesOnlyOlderManagers(group, upgraded);
            group.write(1);

            assertThat(leader.quorum().transferLeadership(upgraded.peer(), Duration.ofMillis(500)))
                    .isFalse();
            assertThat(upgraded.store().upgradeProblem().orElseThrow()).contains("Install 2.0.0", "bc34167");
            group.restoreElectionTimeout();
            group.write(1);
            group.awaitAgreement();
            group.stopSilently(leader);
            group.write(1);

            assertThat(group.awaitLeader()).isEqualTo(followers.getLast());
        }
    }

    @Test
    void anOlderManagersVoteElectsNobodyUntilItIsUpgradedEvenIfTheThirdStaysDead() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            loseLeaderAndIgnoreVotes(group);

            group.network.upgradeAll();
            group.write(1);

            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(2);
        }
    }

    @Test
    void aManagerThatCannotBeElectedCanRecoverTheCluster() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            loseLeaderAndIgnoreVotes(group);
            group.stopSilently(group.members().getLast());

            assertThat(group.members().getFirst().quorum().forceSingleVoter())
                    .isEqualTo(new Quorum.ChangeResult.Done());
            group.write(1);

            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(2);
        }
    }

    /** A restarted manager has no state until there is a leader. */
    @Test
    void aLogInTheMinimumFormatMakesEveryVoteCount() throws Exception {
        try (var group = new RaftGroup(directory, 2, SnapshotRule.DEFAULT)) {
            group.write(1);
            group.awaitAgreement();
            group.members().forEach(member -> seesOnlyOlderManagers(group, member));
            group.members().forEach(group::stop);

            group.start(0);
            group.start(1);
            group.write(1);

            assertThat(group.members())
                    .allMatch(member -> member.store().upgradeProblem().isEmpty());
        }
    }

    private static void loseLeaderAndIgnoreVotes(RaftGroup group) throws InterruptedException {
        group.write(1);
        group.awaitAgreement();
        var leader = group.awaitLeader();
        group.members().forEach(member -> seesOnlyOlderManagers(group, member));
        group.stopSilently(leader);
        Await.until(
                "both have ignored a vote",
                RaftGroup.TIMEOUT,
                () -> group.members().stream()
                        .allMatch(member -> member.store().upgradeProblem().isPresent()));
        assertThat(group.members()).allMatch(member -> member.leads().isEmpty());
    }

    private static void seesOnlyOlderManagers(RaftGroup group, RaftGroup.Member observer) {
        group.members()
                .forEach(other -> group.network.seemOlder(
                        other.peer().node(), observer.peer().node()));
    }
}
