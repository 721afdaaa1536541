package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.node.store.Interruption.Fault;
import io.stackctl.node.store.Interruption.Step;
import io.stackctl.node.store.RaftGroup.Member;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Promotions and demotions are interrupted at every step. A leader must then be elected without a further restart, keep
 * every acknowledged write and complete the change. {@code -Draft.case=TEXT} runs the cases whose name has the text.
 */
@Tag("store")
class InterruptedVoterChangesTest {
    private static final Duration LIMIT = RaftGroup.TIMEOUT;
    private static final Duration ATTEMPT = Duration.ofMillis(200);

    /** The cases mostly wait for timeouts, so several run at once. */
    private static final int CONCURRENT_CASES = 12;

    private static final List<Change> CHANGES =
            List.of(new Change(1, 3), new Change(3, 4), new Change(4, 3), new Change(3, 1), new Change(2, 1, true));

    @TempDir
    private Path directory;

    /** Changes the number of voters. A change by two consists of two changes that are wanted at once. */
    private record Change(int from, int to, boolean removesLeader) {
        Change(int from, int to) {
            this(from, to, false);
        }

        List<Step> steps() {
            var steps = new ArrayList<Step>();
            if (to > from) {
                steps.add(new Step(from, false));
            }
            for (int voters = from; voters != to; ) {
                voters += Integer.signum(to - from);
                steps.add(new Step(voters, true));
                steps.add(new Step(voters, false));
            }
            return steps;
        }

        /** Whether the fault can strike at the step, and differs from the other faults. */
        boolean allows(Step step, Fault fault) {
            return switch (fault) {
                case REQUESTS_LOST, REPLIES_LOST -> true;
                case CHANGED_VOTERS_CUT_OFF, OTHER_VOTERS_CUT_OFF -> Math.min(from, to) > 1;
                case LEADER_KILLED, ALL_KILLED -> step.voters() != from;
            };
        }

        /** Whether the old and the new voters both have a majority without the leader. */
        boolean survivesLeader() {
            return Math.min(from, to) >= 3;
        }

        @Override
        public String toString() {
            return from + " to " + to + (removesLeader ? " without the leader" : "");
        }
    }

    @TestFactory
    Stream<DynamicTest> aLeaderIsElectedAndCompletesTheChange() {
        var pool = Executors.newFixedThreadPool(CONCURRENT_CASES);
        var tests = new ArrayList<DynamicTest>();
        for (var change : CHANGES) {
            for (var step : change.steps()) {
                for (var fault : Fault.values()) {
                    var name = change + ", " + step + ", " + fault;
                    if (change.allows(step, fault) && name.contains(System.getProperty("raft.case", ""))) {
                        var own = directory.resolve("case-" + tests.size());
                        Future<?> outcome = pool.submit(() -> {
                            interrupt(own, change, step, fault);
                            return null;
                        });
                        tests.add(DynamicTest.dynamicTest(
                                name, () -> assertThat(outcome).as(name).succeedsWithin(Duration.ofHours(1))));
                    }
                }
            }
        }
        return tests.stream().onClose(pool::close);
    }

    private static void interrupt(Path directory, Change change, Step step, Fault fault) throws Exception {
        try (var group = new RaftGroup(directory, change.from, SnapshotRule.DEFAULT)) {
            group.write(2);
            group.awaitAgreement();
            var leader = group.awaitLeader();
            var changed = new ArrayList<Peer>();
            for (int number = change.from; number < change.to; number++) {
                changed.add(group.join(group.peer(number, 1)).peer());
            }
            group.members().stream()
                    .filter(member -> member.equals(leader) == change.removesLeader)
                    .limit(Math.max(0, change.from - change.to))
                    .forEach(member -> changed.add(member.peer()));
            var wanted = peers(group).stream()
                    .filter(peer -> change.to > change.from || !changed.contains(peer))
                    .toList();
            var interruption = new Interruption(group, step, fault, changed);
            try {
                // An entry that the leader commits alone may never be sent.
                changeVoters(group, wanted, () -> interruption.leader().isPresent());
                if (interruption.leader().isPresent()) {
                    interruption.complete();
                    if (change.survivesLeader()) {
                        awaitSuccessor(group, interruption.leader().get());
                    }
                }
                interruption.end();
            } finally {
                interruption.disarm();
            }
            completeAndCheck(group, wanted);
        }
    }

    private static void awaitSuccessor(RaftGroup group, Member leader) {
        group.isolate(leader);
        Await.until(
                "the others elect a leader",
                LIMIT,
                () -> group.members().stream()
                        .anyMatch(member ->
                                !member.equals(leader) && member.leads().isPresent()));
    }

    /** The only manager loses contact with a new voter that has caught up, but lacks the joint entry. */
    @Test
    void theOnlyManagerStandsAgainAfterItSteppedDownDuringAPromotion() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            group.write(2 * StoreLimits.RAFT_CATCH_UP_MARGIN);
            var founder = group.awaitLeader();
            var newcomer = group.join(group.peer(1, 1));
            interrupt(group, peers(group), new Step(2, true), Fault.REQUESTS_LOST);
            Await.until(
                    "the leader has stepped down", LIMIT, () -> founder.leads().isEmpty());
            assertThat(newcomer.quorum().voters()).containsExactly(founder.peer());

            group.heal();

            completeAndCheck(group, peers(group));
        }
    }

    @Test
    void aManagerThatMissedAPromotionVotesForTheNewManager() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(2);
            group.awaitAgreement();
            var founders = group.members();
            var absent = founders.getFirst();
            group.isolate(absent);
            var newcomer = group.join(group.peer(3, 1));
            group.isolate(absent);
            changeVoters(group, peers(group), () -> false);
            var wanted = List.of(absent.peer(), founders.get(1).peer(), newcomer.peer());
            changeVoters(group, wanted, () -> false);
            group.stopSilently(founders.get(2));
            group.write(1);
            group.stopSilently(founders.get(1));
            Await.until("nobody leads", LIMIT, () -> newcomer.leads().isEmpty());
            assertThat(absent.quorum().voters()).doesNotContain(newcomer.peer());

            group.heal();

            completeAndCheck(group, wanted);
        }
    }

    /** It may have lost its disk, and with it the only other copy of an acknowledged write. */
    @Test
    void aManagerWithAnEmptyLogDoesNotHelpAnOutdatedOneToLead() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(2);
            group.awaitAgreement();
            var members = group.members();
            var outdated = members.get(0);
            group.isolate(outdated);
            group.write(1);
            group.stopSilently(members.get(1));
            group.stopSilently(members.get(2));
            var empty = group.back(members.get(1).peer(), new Disk(directory.resolve("empty")));
            group.heal();

            assertThat(group.grantsPreVote(empty, outdated)).isFalse();

            group.back(members.get(2).peer(), members.get(2).disk());
            completeAndCheck(group, peers(group));
        }
    }

    @Test
    void theRemainingManagerRecoversIfTheOtherIsLostDuringItsDemotion() throws Exception {
        try (var group = new RaftGroup(directory, 2, SnapshotRule.DEFAULT)) {
            group.write(2);
            var survivor = group.awaitStableLeader();
            var lost = other(group, survivor);
            group.stopSilently(lost);
            survivor.quorum().remove(lost.peer(), ATTEMPT);
            group.restoreElectionTimeout();
            Await.until(
                    "the leader has stepped down", LIMIT, () -> survivor.leads().isEmpty());

            assertThat(survivor.quorum().forceSingleVoter()).isEqualTo(new Quorum.ChangeResult.Done());

            completeAndCheck(group, List.of(survivor.peer()));
            assertThat(survivor.quorum().wasRemovedByRecovery(lost.peer())).isTrue();
        }
    }

    /** An attempt that timed out continues, so the next one may find the change under way or done. */
    @Test
    void aRepeatedChangeReportsTheOutcomeOfTheFirst() throws Exception {
        try (var group = new RaftGroup(directory, 2, SnapshotRule.DEFAULT)) {
            var leader = group.awaitStableLeader();
            var leaving = other(group, leader);
            var diskIsBack = new CompletableFuture<Duration>();
            leaving.disk().pace(diskIsBack::join);
            try {
                for (int attempt = 0; attempt < 2; attempt++) {
                    assertThat(leader.quorum().remove(leaving.peer(), ATTEMPT))
                            .isInstanceOf(Quorum.ChangeResult.Failed.class);
                }
            } finally {
                diskIsBack.complete(Duration.ZERO);
            }

            assertThat(leader.quorum().remove(leaving.peer(), LIMIT)).isEqualTo(new Quorum.ChangeResult.Done());
            assertThat(leader.quorum().add(leader.peer(), LIMIT)).isEqualTo(new Quorum.ChangeResult.Done());
        }
    }

    /** The demoted manager restarts with entries that the other lacks, gives them up, and is then elected itself. */
    @Test
    void aDemotedManagerThatRestartedCanLeadWithAShorterLog() throws Exception {
        try (var group = new RaftGroup(directory, 2, SnapshotRule.DEFAULT)) {
            group.write(2);
            var staying = group.awaitStableLeader().peer();
            var wanted = List.of(staying);
            var powerCut = interrupt(group, wanted, new Step(1, false), Fault.ALL_KILLED);
            var leaving = group.members().getFirst();
            long longest = leaving.store().lastIndex();
            var second = new Interruption(group, new Step(1, true), Fault.REPLIES_LOST, List.of());
            powerCut.end();
            Await.until(
                    "the demoted manager has given up its newest entries",
                    LIMIT,
                    () -> leaving.store().lastIndex() == longest - 1
                            && !new NodeInternals(leaving.node())
                                    .configuration()
                                    .isStable());
            var elected = second.leader().orElseThrow();
            Await.until(
                    "the leader has stepped down", LIMIT, () -> !elected.node().isLeader());
            elected.node().resetElectionTimeoutMs((int) LIMIT.multipliedBy(10).toMillis());

            second.end();

            Await.until(
                    "the demoted manager is elected",
                    LIMIT,
                    () -> !leaving.recorder().terms.isEmpty());
            group.restoreElectionTimeout();
            completeAndCheck(group, wanted);
        }
    }

    private static Interruption interrupt(RaftGroup group, List<Peer> wanted, Step step, Fault fault) throws Exception {
        var interruption = new Interruption(group, step, fault, List.of());
        try {
            changeVoters(group, wanted, () -> interruption.leader().isPresent());
            assertThat(interruption.leader()).isPresent();
            interruption.complete();
        } finally {
            interruption.disarm();
        }
        return interruption;
    }

    private static void completeAndCheck(RaftGroup group, List<Peer> wanted) throws Exception {
        changeVoters(group, wanted, () -> false);
        group.members().stream()
                .filter(member -> !wanted.contains(member.peer()))
                .forEach(group::stop);
        long acknowledged = group.acknowledged();
        assertThat(Writes.last(group.awaitLeader().store().state())).isGreaterThanOrEqualTo(acknowledged);
        group.write(1);
        assertThat(Writes.wrong(group.awaitAgreement())).isEmpty();
        assertThat(group.recorders())
                .allSatisfy(recorder -> assertThat(recorder.fatal).isEmpty());
    }

    /** Like the daemon, has the current leader take one step at a time, until the change is complete or interrupted. */
    private static void changeVoters(RaftGroup group, List<Peer> wanted, BooleanSupplier isInterrupted) {
        Await.until(
                "a leader completes the change",
                LIMIT,
                () -> group.members().stream()
                                .filter(member -> member.leads().isPresent())
                                .anyMatch(leader -> !isInterrupted.getAsBoolean() && takeStep(leader, wanted))
                        || isInterrupted.getAsBoolean());
    }

    /** Returns whether the leader has committed the wanted voters. */
    private static boolean takeStep(Member leader, List<Peer> wanted) {
        var quorum = leader.quorum();
        var voters = quorum.voters();
        var obsolete = voters.stream().filter(voter -> !wanted.contains(voter)).findFirst();
        var missing = wanted.stream().filter(voter -> !voters.contains(voter)).findFirst();
        try {
            if (obsolete.isPresent()) {
                quorum.remove(obsolete.get(), ATTEMPT);
            } else if (missing.isPresent()) {
                quorum.add(missing.get(), ATTEMPT);
            } else {
                var newest = new NodeInternals(leader.node()).configuration();
                return newest.isStable()
                        && leader.node().getLastCommittedIndex()
                                >= newest.getId().getIndex();
            }
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException("the test was interrupted", e);
        }
    }

    private static List<Peer> peers(RaftGroup group) {
        return group.members().stream().map(Member::peer).toList();
    }

    private static Member other(RaftGroup group, Member one) {
        return group.members().stream()
                .filter(member -> !member.equals(one))
                .findFirst()
                .orElseThrow();
    }
}
