package io.stackctl.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NewService;
import io.stackctl.spec.backup.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The choice and the retention of backups while the clocks of the leader and of a volume's node are wrong. */
@Tag("slow")
class WrongClocksTest {
    private static final Instant START = Instant.parse("2027-03-10T03:00:00Z");
    private static final Duration INTERVAL = Duration.ofHours(12);
    private static final int SEEDS = Integer.getInteger("clocks.seeds", 12);
    private static final int LAST = 2;
    private static final int DAILY = 5;

    @Test
    void noSequenceOfClockErrorsSelectsAnOlderBackupOrDeletesOneEarly() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var cluster = new Cluster();
            for (int step = 0; step < 100; step++) {
                cluster.changeClocks(random);
                boolean pruneFirst = random.nextBoolean();
                if (pruneFirst) {
                    assertPrunesNothingEarly(cluster, seed);
                }
                BackupSnapshot newest = cluster.advance(random.nextInt(10) == 0);
                if (!pruneFirst) {
                    assertPrunesNothingEarly(cluster, seed);
                }
                assertThat(cluster.restored()).as("seed %s", seed).isEqualTo(newest);
            }
        }
    }

    private static void assertPrunesNothingEarly(Cluster cluster, int seed) {
        Set<BackupSnapshot> due = cluster.keptByTrueTime();
        List<BackupSnapshot> before = List.copyOf(cluster.snapshots);
        assertThat(cluster.prune())
                .filteredOn(due::contains)
                .map(BackupSnapshot::shortId)
                .as(() -> "seed " + seed + ", " + cluster.describe(before))
                .isEmpty();
    }

    @Test
    void correctClocksKeepExactlyWhatThePolicySays() {
        for (int seed = 0; seed < 5; seed++) {
            var random = new Random(seed);
            var cluster = new Cluster();
            for (int step = 0; step < 100; step++) {
                BackupSnapshot newest = cluster.advance(random.nextInt(10) == 0);
                cluster.prune();

                assertThat(cluster.volumes()).containsExactlyInAnyOrderElementsOf(cluster.keptByTrueTime());
                assertThat(cluster.warning(newest)).isEmpty();
            }
        }
    }

    @Test
    void retentionReturnsToThePolicyAfterAnErrorInEitherDirection() {
        for (int days : List.of(-3650, -20, 20, 3650)) {
            var cluster = new Cluster();
            cluster.advance(true);
            cluster.setClocks(Duration.ofDays(days));
            cluster.beginTerm();
            cluster.advance(false);
            cluster.setClocks(Duration.ZERO);
            cluster.run(130);

            assertThat(cluster.volumes())
                    .as("%s days", days)
                    .filteredOn(snapshot -> !SnapshotDates.isInFuture(snapshot, cluster.now))
                    .containsExactlyInAnyOrderElementsOf(cluster.keptByTrueTime());
        }
    }

    @Test
    void pruningContinuesWhileTheClusterTimeIsBehind() {
        var cluster = new Cluster();
        cluster.clusterError = Duration.ofDays(-3650);
        cluster.run(20);

        assertThat(cluster.volumes()).containsExactlyInAnyOrderElementsOf(cluster.keptByTrueTime());
    }

    @Test
    void aRestoreWarnsAboutDatesThatAreWrongInEitherDirection() {
        var cluster = new Cluster();
        BackupSnapshot first = cluster.advance(false);
        cluster.nodeError = Duration.ofDays(-20);
        BackupSnapshot behind = cluster.advance(false);
        assertThat(cluster.warning(behind).orElseThrow()).contains("clock", behind.shortId(), first.shortId());
        cluster.snapshots.remove(first);
        assertThat(cluster.warning(behind).orElseThrow()).contains("after the cluster state was saved");

        cluster.nodeError = Duration.ofDays(20);
        BackupSnapshot ahead = cluster.advance(false);
        assertThat(cluster.warning(ahead).orElseThrow()).contains("is dated in the future");
        assertThat(RestoreText.source(cluster.state, ahead, cluster.now)).contains("(dated in the future, taken on");

        cluster.nodeError = Duration.ZERO;
        BackupSnapshot correct = cluster.advance(false);
        assertThat(cluster.warning(correct).orElseThrow()).contains("was taken after snapshot " + ahead.shortId());
        assertThat(SnapshotDates.oldestFirst(cluster.volumes().reversed())).containsExactly(behind, ahead, correct);
    }

    @Test
    void aPointInTimeSelectsNoLaterBackupThatIsDatedTooEarly() {
        var cluster = new Cluster();
        cluster.nodeError = Duration.ofDays(20);
        cluster.advance(false);
        cluster.nodeError = Duration.ZERO;
        BackupSnapshot wanted = cluster.advance(false);
        cluster.advance(false);
        cluster.nodeError = Duration.ofDays(-20);
        cluster.advance(false);

        assertThat(SnapshotDates.upTo(cluster.volumes(), time -> !time.isAfter(wanted.time())))
                .containsExactly(wanted);
    }

    @Test
    void snapshotsWithFewerTagsAreOrderedByRevisionOrElseByDate() {
        var cluster = new Cluster();
        BackupSnapshot first = without(cluster.advance(false), "revision|precedence|state-saved");
        BackupSnapshot second = without(cluster.advance(false), "revision|precedence|state-saved");
        cluster.nodeError = Duration.ofDays(20);
        BackupSnapshot third = without(cluster.advance(false), "precedence|state-saved");
        cluster.nodeError = Duration.ZERO;
        BackupSnapshot fourth = without(cluster.advance(false), "precedence|state-saved");
        BackupSnapshot fifth = cluster.advance(false);

        assertThat(SnapshotDates.oldestFirst(List.of(fifth, second, fourth, first, third)))
                .containsExactly(first, second, third, fourth, fifth);
    }

    @Test
    void aRecoveryFromALaggingManagerKeepsTheOrder() {
        var cluster = new Cluster();
        cluster.advance(false);
        BackupSnapshot before = cluster.advance(false);
        cluster.state = cluster.state.restoredAs(new Revision(1), cluster.now);
        BackupSnapshot after = without(cluster.advance(false), "precedence", "precedence=10000002");

        assertThat(SnapshotDates.oldestFirst(List.of(after, before))).containsExactly(before, after);
    }

    @Test
    void theBackupsOfAnOlderLeaderKeepTheirPlaceInAClusterThatHasRecovered() {
        var cluster = new Cluster();
        BackupSnapshot beforeRecovery = without(cluster.advance(false), "revision|precedence", "revision=150");
        BackupSnapshot ofNewLeader =
                without(cluster.advance(false), "revision|precedence", "revision=100", "precedence=20000100");
        BackupSnapshot ofOldLeader = without(cluster.advance(false), "revision|precedence", "revision=110");
        BackupSnapshot last =
                without(cluster.advance(false), "revision|precedence", "revision=120", "precedence=20000120");

        assertThat(SnapshotDates.oldestFirst(
                        MissingPrecedence.inferredIn(List.of(last, ofOldLeader, ofNewLeader, beforeRecovery))))
                .map(BackupSnapshot::id)
                .containsExactly(beforeRecovery.id(), ofNewLeader.id(), ofOldLeader.id(), last.id());
    }

    @Test
    void aRecoveryUsesTheLastStateAndTheLastVolumesWhateverTheirDates() throws RestoreRefusal {
        var cluster = new Cluster();
        cluster.setClocks(Duration.ofDays(20));
        cluster.advance(false);
        ClusterState saved = cluster.state;
        cluster.setClocks(Duration.ZERO);
        BackupSnapshot newest = cluster.advance(false);
        List<BackupSnapshot> states = cluster.ofKind(Kind.CLUSTER);

        assertThat(SnapshotChoice.forRecovery(states, cluster.snapshots)).isEqualTo(states.getLast());
        SnapshotChoice.requireComparableLines(states.getLast(), states, cluster.snapshots, cluster.now);
        ClusterState recovered = saved.with(
                RecoveryPlan.of(saved, _ -> true, cluster.snapshots, 1).changes());
        assertThat(PlannedRestore.all(recovered))
                .map(planned -> planned.restore().snapshot())
                .containsExactly(newest.id());
        assertThat(recovered.backupStatuses().values().flatMap(status -> status.lastSuccess().stream()))
                .containsOnly(newest.time());
    }

    @Test
    void aRestoredClusterIsNotTakenForADrillBecauseOfAWrongClock() throws RestoreRefusal {
        for (boolean originalWasAhead : List.of(true, false)) {
            var cluster = new Cluster();
            cluster.setClocks(Duration.ofDays(originalWasAhead ? 20 : 0));
            cluster.advance(false);
            cluster.setClocks(Duration.ofDays(originalWasAhead ? 0 : -20));
            var settings = cluster.state.settings();
            cluster.state = cluster.state.with(new Change.PutSettings(
                    settings.withBackupLines(settings.backupLines().forked(cluster.wallTime(), cluster.wallTime()))));
            cluster.run(4);
            List<BackupSnapshot> states = cluster.ofKind(Kind.CLUSTER);
            BackupSnapshot chosen = SnapshotChoice.forRecovery(states, cluster.snapshots);

            assertThatThrownBy(
                            () -> SnapshotChoice.requireComparableLines(chosen, states, cluster.snapshots, cluster.now))
                    .hasMessageContainingAll("clock", "--cluster");
        }
    }

    @Test
    void datesInterleaveTheBackupsOfTwoClusters() {
        var busy = new Cluster();
        busy.state = busy.state.restoredAs(new Revision(5000), START);
        var quiet = new Cluster();
        quiet.now = START.plusSeconds(60);
        var expected = new ArrayList<BackupSnapshot>();
        for (int step = 0; step < 3; step++) {
            expected.add(busy.advance(false));
            expected.add(without(quiet.advance(false), "cluster", "cluster=other"));
        }

        assertThat(SnapshotDates.oldestFirst(expected.reversed())).isEqualTo(expected);
        assertThat(SnapshotDates.warning(expected, expected, quiet.now)).isEmpty();
    }

    private static BackupSnapshot without(BackupSnapshot snapshot, String keys, String... added) {
        var tags = new ArrayList<>(snapshot.tags());
        tags.removeIf(tag -> tag.matches("(" + keys + ")=.*"));
        tags.addAll(List.of(added));
        return BackupSnapshot.read(snapshot.repository(), snapshot.id(), tags).orElseThrow();
    }

    /** A cluster with one volume, and a repository whose snapshots' true times are known. */
    private static final class Cluster {
        private final List<BackupSnapshot> snapshots = new ArrayList<>();
        private final List<BackupSnapshot> everyVolumeBackup = new ArrayList<>();
        private final Map<BackupSnapshot, Instant> trueTimes = new HashMap<>();
        private ClusterState state = deployed();
        private Instant now = START;
        private Duration leaderError = Duration.ZERO;
        private Duration nodeError = Duration.ZERO;
        private Duration clusterError = Duration.ZERO;

        Cluster() {
            save(Kind.CLUSTER, false);
        }

        String describe(List<BackupSnapshot> listed) {
            var text = new StringBuilder("at %s, leader %s, cluster time %s".formatted(now, wallTime(), state.at()));
            listed.forEach(snapshot -> text.append("%n%s %s taken %s, dated %s"
                    .formatted(snapshot.shortId(), snapshot.kind(), trueTimes.get(snapshot), snapshot.time())));
            return text.toString();
        }

        Instant wallTime() {
            return now.plus(leaderError);
        }

        void setClocks(Duration error) {
            leaderError = error;
            nodeError = error;
        }

        void beginTerm() {
            clusterError = leaderError.compareTo(clusterError) > 0 ? leaderError : clusterError;
        }

        /** Errors are whole days, because a smaller one moves the boundaries of the days that the policy counts. */
        void changeClocks(Random random) {
            int days = List.of(2, 4, 20, 40, 3650).get(random.nextInt(5));
            // The milliseconds keep different moments from getting the very same date.
            Duration error =
                    Duration.ofDays(random.nextBoolean() ? days : -days).plusMillis(trueTimes.size());
            switch (random.nextInt(30)) {
                case 0 -> setClocks(error);
                case 1 -> leaderError = error;
                case 2 -> nodeError = error;
                case 3, 4, 5, 6, 7, 8 -> setClocks(Duration.ZERO);
                default -> {}
            }
            if (random.nextInt(3) == 0) {
                beginTerm();
            }
        }

        void run(int steps) {
            for (int step = 0; step < steps; step++) {
                advance(false);
                prune();
            }
        }

        /** Saves the state and the volume after another interval, and returns the volume's snapshot. */
        BackupSnapshot advance(boolean manual) {
            now = now.plus(INTERVAL);
            save(Kind.CLUSTER, false);
            everyVolumeBackup.add(save(Kind.VOLUME, manual));
            return everyVolumeBackup.getLast();
        }

        private BackupSnapshot save(Kind kind, boolean manual) {
            BackupJob job = BackupJob.all(state).stream()
                    .filter(candidate -> candidate.source().kind() == kind)
                    .findFirst()
                    .orElseThrow();
            var tags = new ArrayList<>(job.source().tags(state, "b", manual));
            tags.addAll(BackupSnapshot.clockTags(state, "offsite"));
            tags.add(BackupSnapshot.tag(BackupSnapshot.TIME, kind == Kind.VOLUME ? now.plus(nodeError) : wallTime()));
            String id = "%08x".formatted(trueTimes.size()).repeat(8);
            BackupSnapshot snapshot = BackupSnapshot.read("offsite", id, tags).orElseThrow();
            snapshots.add(snapshot);
            trueTimes.put(snapshot, now);
            state = state.with(BackupSchedule.recordResult(state, job, wallTime(), wallTime(), Optional.empty()))
                    .restoredAs(new Revision(state.revision().value() + 1), now.plus(clusterError));
            return snapshot;
        }

        List<BackupSnapshot> prune() {
            state = state.restoredAs(state.revision(), now.plus(clusterError));
            List<BackupSnapshot> expired = Retention.expired(state, "offsite", snapshots, wallTime());
            snapshots.removeAll(expired);
            return expired;
        }

        List<BackupSnapshot> ofKind(Kind kind) {
            return snapshots.stream()
                    .filter(snapshot -> snapshot.kind() == kind)
                    .toList();
        }

        List<BackupSnapshot> volumes() {
            return ofKind(Kind.VOLUME);
        }

        BackupSnapshot restored() {
            return new SnapshotMatcher(state)
                    .newestMatches(snapshots, Optional::of)
                    .getFirst()
                    .planned()
                    .snapshotIn(snapshots)
                    .orElseThrow();
        }

        Optional<String> warning(BackupSnapshot chosen) {
            return SnapshotDates.warning(List.of(chosen), snapshots, wallTime());
        }

        /** The oracle: the documented retention, applied to the true times. */
        Set<BackupSnapshot> keptByTrueTime() {
            var kept = new HashSet<>(
                    everyVolumeBackup.reversed().stream().limit(LAST).toList());
            var days = new HashSet<Instant>();
            for (BackupSnapshot snapshot : everyVolumeBackup.reversed()) {
                Instant time = trueTimes.getOrDefault(snapshot, Instant.MIN);
                boolean isDaily = days.size() < DAILY && days.add(time.truncatedTo(ChronoUnit.DAYS));
                if (isDaily
                        || (snapshot.manual() && time.plus(Duration.ofDays(30)).isAfter(now))) {
                    kept.add(snapshot);
                }
            }
            return kept;
        }
    }

    private static ClusterState deployed() {
        var service = new Service(
                new ServiceId("s"),
                Optional.empty(),
                "db",
                new SpecVersion(1),
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                START,
                START,
                false);
        var mount = new MountSpec.Volume(
                Optional.of("data"), "/data", false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
        var spec = NewService.of("db", "postgres");
        var node = new NodeId("n0");
        String policy = "schedule=@hourly; keep-last=" + LAST + "; keep-daily=" + DAILY;
        return ClusterState.EMPTY.with(List.of(
                new Change.PutBackupRepository(new BackupRepository(
                        "offsite",
                        "offsite",
                        "/offsite",
                        Bytes.of(new byte[0]),
                        BackupRepository.Mode.READ_WRITE,
                        Optional.empty())),
                new Change.PutService(service),
                new Change.PutVolume(LocalVolume.named("data")
                        .with(node, LocalVolume.Copy.CURRENT)
                        .with(new LocalVolume.Claim("db", 1), node)),
                new Change.PutSpec(
                        service.spec(),
                        spec.withLabels(new TreeMap<>(Map.of(BackupPolicy.VOLUME_LABEL + "data", policy)))
                                .withContainer(spec.container().withMounts(List.of(mount))))));
    }
}
