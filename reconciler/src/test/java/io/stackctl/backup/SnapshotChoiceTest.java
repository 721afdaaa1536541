package io.stackctl.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Production, and copies of it that write to the same repository. Times are in hours. */
class SnapshotChoiceTest {
    private static final ClusterState PRODUCTION = ClusterState.EMPTY;

    @Test
    void productionIgnoresADrillAndTheDrillInheritsOnlyEarlierBackups() throws RestoreRefusal {
        var drill = restored(PRODUCTION, 2);
        var all = List.of(backup(PRODUCTION, 1), backup(PRODUCTION, 3), backup(drill, 4));

        assertThat(all)
                .filteredOn(SnapshotChoice.forCluster(PRODUCTION, all, false))
                .containsExactly(all.get(0), all.get(1));
        assertThat(all)
                .filteredOn(SnapshotChoice.forCluster(drill, all, false))
                .containsExactly(all.get(0), all.get(2));
        assertThat(all)
                .filteredOn(SnapshotChoice.forCluster(restored(drill, 5), all, false))
                .containsExactly(all.get(0), all.get(2));
    }

    @Test
    void aDrillsBackupIsUsedOnlyIfItIsNamed() throws RestoreRefusal {
        var all = List.of(backup(restored(PRODUCTION, 2), 4));

        assertThatThrownBy(() -> SnapshotChoice.forCluster(PRODUCTION, all, false))
                .hasMessageContaining("--cluster: " + all.getFirst().origin());
        assertThat(all).allMatch(SnapshotChoice.forCluster(PRODUCTION, all, true));
        assertThat(RestoreText.source(PRODUCTION, all.getFirst(), at(30)))
                .contains("1d2h old", "by cluster " + all.getFirst().origin());
    }

    @Test
    void thisClusterIsMarkedAmongOthers() {
        var all = List.of(backup(PRODUCTION, 1), backup(PRODUCTION, 2, "cluster=other"));

        assertThatThrownBy(() -> SnapshotChoice.forCluster(PRODUCTION, all, false))
                .hasMessageContainingAll("other/original (until", " /original (this cluster, until");
    }

    @Test
    void aRecoveryFollowsEarlierRecoveriesAndIgnoresOldDrills() throws RestoreRefusal {
        var all = List.of(
                backup(restored(PRODUCTION, 2), 3), backup(PRODUCTION, 50), backup(restored(PRODUCTION, 51), 52));

        assertThat(SnapshotChoice.forRecovery(all, all)).isEqualTo(all.get(2));
        assertThat(SnapshotChoice.forRecovery(all.subList(0, 2), all)).isEqualTo(all.get(1));
    }

    @Test
    void aRecoveryTakesAShortLivedSuccessorOnlyIfItIsSelected() throws RestoreRefusal {
        var copy = restored(PRODUCTION, 2);
        var original = backup(PRODUCTION, 1);
        var successor = backup(copy, 3);
        var both = List.of(original, successor);
        assertThatThrownBy(() -> SnapshotChoice.requireEstablishedLine(successor, both, both))
                .hasMessageContainingAll("drill", original.origin(), successor.origin());

        SnapshotChoice.requireEstablishedLine(original, List.of(original), both);
        SnapshotChoice.requireEstablishedLine(successor, List.of(successor), both);
        SnapshotChoice.requireEstablishedLine(successor, both, List.of(original, successor, backup(copy, 27)));
    }

    @Test
    void aRecoveryWarnsThatASuccessorMayBeADrill() {
        var original = backup(PRODUCTION, 1);
        var successor = backup(restored(PRODUCTION, 2), 3);
        assertThat(RestoreText.lineChoice(successor, original))
                .contains("the drill's data", "--cluster " + original.origin());
        assertThat(RestoreText.lineChoice(backup(PRODUCTION, 50), successor)).doesNotContain("drill");
    }

    @Test
    void aRecoveryRefusesToChooseBetweenCopiesThatBothRan() {
        var all = List.of(backup(PRODUCTION, 1), backup(restored(PRODUCTION, 2), 3), backup(PRODUCTION, 4));

        assertThatThrownBy(() -> SnapshotChoice.forRecovery(all, all)).hasMessageContaining("at the same time");
        assertThatThrownBy(() -> SnapshotChoice.forRecovery(all.subList(0, 2), all))
                .hasMessageContaining("at the same time");
    }

    private static ClusterState restored(ClusterState saved, int hour) {
        var settings = saved.settings();
        return saved.with(new Change.PutSettings(
                settings.withBackupLines(settings.backupLines().forked(at(hour), at(hour)))));
    }

    private static BackupSnapshot backup(ClusterState state, int hour, String... more) {
        var tags = new ArrayList<>(List.of(BackupSnapshot.MARKER, "subject=volume/data/db.1", "time=" + at(hour)));
        tags.addAll(List.of(more));
        tags.addAll(BackupSnapshot.lineTags(state));
        return BackupSnapshot.read("offsite", "%064x".formatted(hour), tags).orElseThrow();
    }

    private static Instant at(int hour) {
        return Instant.parse("2027-03-10T00:00:00Z").plus(Duration.ofHours(hour));
    }
}
