package io.stackctl.node.backup.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestoreTicketTest {
    private final BackupSnapshot shown = snapshot(2, "data");
    private final RestoreTicket ticket = RestoreTicket.of(
            ClusterState.EMPTY.restoredAs(new Revision(10), Instant.EPOCH), List.of(restore(shown, "n1")));

    @Test
    void aBackupThatIsTakenAfterThePreviewIsNotRestored() {
        var older = snapshot(1, "data");
        var newer = snapshot(3, "data");
        var unrelated = snapshot(4, "logs");

        assertThat(ticket.withoutNewer(List.of(older, shown, newer, unrelated)))
                .containsExactly(older, shown, unrelated);
        assertThat(ticket.matches(List.of(restore(shown, "n1")))).isTrue();
        assertThat(ticket.matches(List.of(restore(older, "n1")))).isFalse();
        assertThat(ticket.matches(List.of(restore(shown, "n2")))).isFalse();
        assertThat(ticket.matches(List.of(restore(shown, "n1"), restore(unrelated, "n1"))))
                .isFalse();
    }

    @Test
    void aVolumeWithoutABackupFailsTheRestoreOnAnyLeader() throws Exception {
        ticket.restored().requireComplete();
        var resent =
                RestoreTicket.read(ticket.lacking(List.of("logs")).restored().plan());
        assertThatThrownBy(resent::requireComplete).hasMessageContaining("no matching backup of volume logs");
    }

    @Test
    void neitherAnEarlierRestoreNorOneOfAnotherBackupCountsAsSuccess() {
        var completed = new CompletedRestores();
        completed.add(restore(shown, "n1"), new Revision(10), "");
        completed.add(restore(snapshot(3, "data"), "n1"), new Revision(11), "");
        assertThat(completed.includes(ticket)).isFalse();

        completed.add(restore(shown, "n1"), new Revision(12), "");
        assertThat(completed.includes(ticket)).isTrue();
    }

    private static BackupSnapshot snapshot(int second, String volume) {
        var subject = new BackupStatus.Subject(BackupStatus.Kind.VOLUME, volume, "db.1");
        return new BackupSnapshot(
                "nas", "%064x".formatted(second), Instant.ofEpochSecond(second), List.of(subject), List.of());
    }

    private static PlannedRestore restore(BackupSnapshot snapshot, String node) {
        var name = snapshot.subjects().getFirst().name();
        var id = new NodeId(node);
        return new PlannedRestore(
                name, new LocalVolume.Restore("nas", snapshot.id(), name, "db.1", node, id, Optional.of(id), 0, ""));
    }
}
