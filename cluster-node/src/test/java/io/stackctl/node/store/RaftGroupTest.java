package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With several managers, an acknowledged write reaches all of them despite crashes, downtime and partitions. */
@Tag("store")
class RaftGroupTest {
    private static final SnapshotRule OFTEN = new SnapshotRule(20, Long.MAX_VALUE);
    private static final Duration LIMIT = RaftGroup.TIMEOUT;

    @TempDir
    private Path directory;

    @Test
    void whatOneAcknowledgesAllHave() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(50);
            assertThat(Writes.wrong(group.awaitAgreement())).isEmpty();
        }
    }

    @Test
    void anotherLeadsWhenTheLeaderDiesAndNothingAcknowledgedIsLost() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(20);
            group.stopSilently(group.awaitLeader());
            group.write(20);
            var state = group.awaitAgreement();
            assertThat(Writes.last(state)).isEqualTo(40);
            assertThat(Writes.wrong(state)).isEmpty();
        }
    }

    @Test
    void aLeaderThatStopsHandsTheLeadOver() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(5);
            var leader = group.awaitStableLeader();
            long term = leader.leads().orElseThrow();

            assertThat(leader.quorum().transferLeadership(LIMIT)).isTrue();

            var next = group.awaitLeader();
            assertThat(next.peer()).isNotEqualTo(leader.peer());
            // No other election happened in between, so this is exactly the next term.
            assertThat(next.leads()).contains(term + 1);
        }
    }

    @Test
    void aLeaderThatIsCutOffStopsLeadingAndCatchesUpWhenItIsBack() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(10);
            var old = group.awaitLeader();
            group.isolate(old);
            Await.until("the old leader has noticed", LIMIT, () -> old.leads().isEmpty());
            group.write(10);
            group.network.heal();
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(20);
        }
    }

    @Test
    void aLeaderWhoseMessagesAreLostIsReplaced() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(10);
            var mute = group.awaitLeader();
            for (var other : group.members()) {
                if (!other.equals(mute)) {
                    group.network.cut(mute.peer().node(), other.peer().node());
                }
            }
            Await.until(
                    "the old leader has stepped down", LIMIT, () -> mute.leads().isEmpty());
            group.write(10);
            group.network.heal();
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(20);
        }
    }

    @Test
    void aLeaderThatReceivesNothingIsReplaced() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(10);
            var deaf = group.awaitLeader();
            for (var other : group.members()) {
                if (!other.equals(deaf)) {
                    group.network.cut(other.peer().node(), deaf.peer().node());
                }
            }
            Await.until(
                    "the old leader has stepped down", LIMIT, () -> deaf.leads().isEmpty());
            group.write(10);
            group.network.heal();
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(20);
        }
    }

    @Test
    void theLeaderNoticesAFollowerThatStopsResponding() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            var leader = group.awaitStableLeader();
            var follower = group.members().stream()
                    .filter(member -> !member.equals(leader))
                    .findFirst()
                    .orElseThrow();
            Await.until(
                    "all managers respond",
                    LIMIT,
                    () -> leader.quorum().responsiveVoters().size() == 3);
            assertThat(follower.quorum().responsiveVoters()).isEmpty();
            group.restoreElectionTimeout();
            group.stopSilently(follower);
            // After a pause of the whole process the leader may have changed, and for a moment no manager counts as
            // responding.
            Await.until(
                    "only the stopped manager is unreachable",
                    LIMIT,
                    () -> Set.copyOf(group.awaitLeader().quorum().responsiveVoters())
                            .equals(group.members().stream()
                                    .map(RaftGroup.Member::peer)
                                    .collect(Collectors.toSet())));
        }
    }

    @Test
    void withoutAMajorityNothingIsAcknowledgedOrFresh() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(10);
            var leader = group.awaitLeader();
            var state = leader.store().state();
            group.members().forEach(group::isolate);
            Await.until(
                    "there is no leader",
                    LIMIT,
                    () -> group.members().stream()
                            .allMatch(member -> member.leads().isEmpty()));
            for (var member : group.members()) {
                assertThat(member.store().propose(Writes.next(state), 1)).isEqualTo(new ProposalOutcome.NotLeader());
                assertThat(member.quorum().awaitFresh(Duration.ofMillis(300))).isFalse();
            }
            group.network.heal();
            group.write(1);
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(11);
        }
    }

    @Test
    void aFollowerThatWasUnreachableGetsASnapshotInPlaceOfTheLogAndReadsItAfterARestart() throws Exception {
        try (var group = new RaftGroup(directory, 3, OFTEN)) {
            group.write(10);
            var away = group.members().stream()
                    .filter(member -> member.leads().isEmpty())
                    .findFirst()
                    .orElseThrow();
            int number = List.of(0, 1, 2).stream()
                    .filter(candidate -> group.peer(candidate, 1).equals(away.peer()))
                    .findFirst()
                    .orElseThrow();
            group.stopSilently(away);
            group.write(100);
            group.cutLog();
            group.network.heal();

            var back = group.start(number);

            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(112);
            assertThat(back.recorder().restored)
                    .as("the state arrived as a snapshot")
                    .isNotEmpty();
            group.stop(back);
            group.write(1);
            group.start(number);
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(113);
        }
    }

    @Test
    void aNewcomerBecomesAVoterWithTheWholeStateAndCanLead() throws Exception {
        try (var group = new RaftGroup(directory, 1, OFTEN)) {
            group.write(60);
            var first = group.awaitStableLeader();
            var second = group.join(group.peer(1, 1));
            var third = group.join(group.peer(2, 1));

            assertThat(group.vote(quorum -> quorum.add(second.peer(), LIMIT)))
                    .isEqualTo(new Quorum.ChangeResult.Done());
            assertThat(group.vote(quorum -> quorum.add(third.peer(), LIMIT))).isEqualTo(new Quorum.ChangeResult.Done());

            assertThat(first.quorum().voters()).containsExactlyInAnyOrder(first.peer(), second.peer(), third.peer());
            group.write(5);
            // A new manager votes only for known voters, so it cannot vote until it has read the configuration.
            group.awaitAgreement();
            group.stopSilently(first);
            group.write(5);
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(70);
        }
    }

    @Test
    void aManagerThatLeavesVotesNoMore() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(5);
            var leader = group.awaitStableLeader();
            var leaving = group.members().stream()
                    .filter(member -> !member.equals(leader))
                    .findFirst()
                    .orElseThrow();

            assertThat(group.vote(quorum -> quorum.remove(leaving.peer(), LIMIT)))
                    .isEqualTo(new Quorum.ChangeResult.Done());
            group.stop(leaving);

            assertThat(group.awaitLeader().quorum().voters())
                    .doesNotContain(leaving.peer())
                    .hasSize(2);
            group.write(5);
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(10);
        }
    }

    @Test
    void onlyTheLeaderChangesWhoVotes() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            var leader = group.awaitStableLeader();
            var follower = group.members().stream()
                    .filter(member -> !member.equals(leader))
                    .findFirst()
                    .orElseThrow();
            assertThat(follower.quorum().remove(leader.peer(), LIMIT)).isEqualTo(new Quorum.ChangeResult.NotLeader());
        }
    }

    @Test
    void aReadThatIsFreshOnAFollowerHoldsWhatWasAcknowledgedBefore() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            var leader = group.awaitStableLeader();
            for (int round = 1; round <= 20; round++) {
                group.write(1);
                for (var follower : group.members()) {
                    if (!follower.equals(leader)) {
                        assertThat(follower.quorum().awaitFresh(LIMIT)).isTrue();
                        assertThat(Writes.last(follower.store().state())).isEqualTo(round);
                    }
                }
            }
        }
    }

    @Test
    void aMemberThatLostItsDiskComesBackAsANewVoter() throws Exception {
        try (var group = new RaftGroup(directory, 3, OFTEN)) {
            group.write(30);
            group.awaitStableLeader();
            var lost = group.members().stream()
                    .filter(member -> member.leads().isEmpty())
                    .findFirst()
                    .orElseThrow();
            group.stopSilently(lost);
            group.network.heal();
            var reborn = group.join(new Peer(lost.peer().node(), 2));

            assertThat(group.vote(quorum -> quorum.remove(lost.peer(), LIMIT)))
                    .isEqualTo(new Quorum.ChangeResult.Done());
            assertThat(group.vote(quorum -> quorum.add(reborn.peer(), LIMIT)))
                    .isEqualTo(new Quorum.ChangeResult.Done());

            group.write(5);
            assertThat(Writes.wrong(group.awaitAgreement())).isEmpty();
            assertThat(group.awaitLeader().quorum().voters())
                    .contains(reborn.peer())
                    .doesNotContain(lost.peer());
        }
    }
}
