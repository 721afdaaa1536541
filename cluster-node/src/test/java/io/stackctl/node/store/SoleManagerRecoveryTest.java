package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.trust.Authority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager that has lost all other managers continues alone on request, and the others cannot undo that. */
@Tag("store")
class SoleManagerRecoveryTest {
    private static final Duration LIMIT = RaftGroup.TIMEOUT;

    @TempDir
    private Path directory;

    @Test
    void aManagerThatIsLeftAloneContinuesWithEverythingThatWasAcknowledged() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(20);
            var survivor = group.awaitLeader();
            for (var other : group.members()) {
                if (!other.equals(survivor)) {
                    group.stopSilently(other);
                }
            }
            Await.until(
                    "the survivor has stepped down",
                    LIMIT,
                    () -> survivor.leads().isEmpty());

            assertThat(survivor.quorum().forceSingleVoter()).isEqualTo(new Quorum.ChangeResult.Done());
            group.write(5);

            assertThat(survivor.quorum().voters()).containsExactly(survivor.peer());
            assertThat(Writes.wrong(survivor.store().state())).isEmpty();
            assertThat(Writes.last(survivor.store().state())).isEqualTo(25);
        }
    }

    /** After a restart it cannot know which log entries were acknowledged, so it keeps all of them. */
    @Test
    void aManagerThatStartedAloneContinuesWithItsWholeLogAndStaysAloneAfterARestart() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(20);
            group.awaitAgreement();
            var survivor = group.members().getFirst();
            group.members().stream().skip(1).toList().forEach(group::stopSilently);
            group.restart(survivor);
            var started = group.members().getFirst();
            assertThat(Writes.last(started.store().state())).isZero();

            assertThat(started.quorum().forceSingleVoter()).isEqualTo(new Quorum.ChangeResult.Done());
            Await.until(
                    "the survivor is the leader", LIMIT, () -> started.leads().isPresent());
            assertThat(Writes.last(started.store().state())).isEqualTo(20);

            group.restart(started);
            group.write(1);
            var again = group.members().getFirst();
            assertThat(again.quorum().voters()).containsExactly(again.peer());
            assertThat(Writes.wrong(again.store().state())).isEmpty();
        }
    }

    /** If all certificates have expired, no leader can be elected, and the log is applied only after an election. */
    @Test
    void aManagerThatStartsAloneKnowsWhatItCertifiesItselfWith() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            var trust = Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE);
            var changes = new ArrayList<Change>();
            changes.add(new Change.PutTrust(trust));
            group.members()
                    .forEach(member -> changes.add(new Change.PutNode(
                            NodeBuilder.node(member.peer().node().value(), 0, Instant.EPOCH))));
            Await.until("the cluster is founded", LIMIT, () -> RaftGroup.isFounded(group.awaitLeader(), changes));
            group.awaitAgreement();
            var survivor = group.members().getFirst();
            Await.until(
                    "a snapshot",
                    LIMIT,
                    () -> hasSnapshot(directory.resolve(survivor.peer().toString())));

            group.members().stream().skip(1).toList().forEach(group::stopSilently);
            group.restart(survivor);

            var started = group.members().getFirst();
            assertThat(started.leads()).isEmpty();
            assertThat(started.store().state().trust()).contains(trust);
            assertThat(started.store().state().nodes().contains(started.peer().node()))
                    .isTrue();
        }
    }

    /** The new manager receives the whole, still short log at once. */
    @Test
    void aManagerThatJoinedAYoungClusterKnowsWhatItCertifiesItselfWith() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            var changes = new ArrayList<Change>();
            changes.add(new Change.PutTrust(Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE)));
            for (int number = 0; number < 2; number++) {
                changes.add(new Change.PutNode(
                        NodeBuilder.node(group.peer(number, 1).node().value(), 0, Instant.EPOCH)));
            }
            var founder = group.awaitStableLeader();
            assertThat(RaftGroup.isFounded(founder, changes)).isTrue();
            var joined = group.join(group.peer(1, 1));

            assertThat(founder.quorum().add(joined.peer(), LIMIT)).isEqualTo(new Quorum.ChangeResult.Done());

            Await.until(
                    "a snapshot",
                    LIMIT,
                    () -> hasSnapshot(directory.resolve(joined.peer().toString())));
        }
    }

    private static boolean hasSnapshot(Path member) {
        try (var files = Files.walk(member)) {
            return files.anyMatch(file -> file.toString().matches(".*/snapshot_\\d+/" + SnapshotFile.NAME));
        } catch (IOException | UncheckedIOException changing) {
            return false;
        }
    }

    /**
     * Two of three managers lose power and the third is recovered. Then the two return with their old data and a quorum
     * of the old group.
     */
    @Test
    void managersThatWereGivenUpDoNotTakeTheLeadFromTheOneThatWentOnAlone() throws Exception {
        try (var group = new RaftGroup(directory, 3, SnapshotRule.DEFAULT)) {
            group.write(20);
            group.awaitAgreement();
            var survivor = group.members().getFirst();
            group.members().stream().skip(1).toList().forEach(group::stopSilently);
            // Its leadership of the old group ends without the others, and proposals in that term are rejected.
            Await.until(
                    "the survivor has stepped down",
                    LIMIT,
                    () -> survivor.leads().isEmpty());
            assertThat(survivor.quorum().wasRemovedByRecovery(group.peer(1, 1))).isFalse();
            assertThat(survivor.quorum().forceSingleVoter()).isEqualTo(new Quorum.ChangeResult.Done());
            assertThat(survivor.quorum().wasRemovedByRecovery(group.peer(1, 1))).isTrue();
            Await.until(
                    "the survivor is the leader", LIMIT, () -> survivor.leads().isPresent());
            long term = survivor.leads().orElseThrow();
            assertThat(survivor.store().propose(Writes.next(survivor.store().state()), term))
                    .isInstanceOf(ProposalOutcome.Applied.class);

            group.network.heal();
            var back = List.of(group.start(1), group.start(2));
            // They replicate their writes to every manager that they consider a voter.
            Await.until(
                    "the returned managers elect their own leader, which writes",
                    LIMIT,
                    () -> back.stream().anyMatch(SoleManagerRecoveryTest::writes));
            assertThat(survivor.quorum().add(group.peer(1, 1), LIMIT)).isInstanceOf(Quorum.ChangeResult.Failed.class);
            assertThat(survivor.leads()).contains(term);
            assertThat(survivor.recorder().fatal).isEmpty();
            assertThat(Writes.last(survivor.store().state())).isEqualTo(21);
        }
    }

    /** On busy CPUs, leadership may end right after it was checked. */
    private static boolean writes(RaftGroup.Member member) {
        var term = member.leads();
        try {
            return term.isPresent()
                    && member.store().propose(Writes.next(member.store().state()), term.get())
                            instanceof ProposalOutcome.Applied;
        } catch (InterruptedException e) {
            throw new IllegalStateException("the test was interrupted", e);
        }
    }

    @Test
    void aNewcomerThatNeverVotedDoesNotContinueAlone() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            group.write(1);
            var newcomer = group.join(group.peer(1, 1));
            assertThat(newcomer.quorum().forceSingleVoter()).isInstanceOf(Quorum.ChangeResult.Failed.class);
        }
    }
}
