package io.stackctl.node.backup.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.backup.manager.Reservations.LockSet;
import io.stackctl.wire.proto.BackupProgress;
import io.stackctl.wire.proto.BackupProgress.Phase;
import io.stackctl.wire.proto.ExecOutput;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StalledUploadTest {
    private final AtomicLong time = new AtomicLong();
    private final UploadWatch watch = new UploadWatch(time::get);

    @Test
    void onlyAnUploadThatDoesNotAdvanceIsStalled() {
        assertThat(isStalledLater(Phase.COPYING, 0)).isFalse();
        assertThat(isStalledLater(Phase.COPYING, 0)).isFalse();
        assertThat(isStalledLater(Phase.UPLOADING, 0)).isFalse();
        assertThat(isStalledLater(Phase.UPLOADING, 1)).isFalse();
        assertThat(isStalledLater(Phase.UPLOADING, 1)).isTrue();
    }

    @Test
    void itGivesWayOnlyToOtherRepositories() {
        var reservations = new Reservations();
        try (var stalled = reservations.tryReserve(backupTo("dead")).orElseThrow()) {
            assertThat(reservations.isFree(backupTo("good"))).isFalse();
            Reservations.giveWay(stalled);
            assertThat(reservations.isFree(backupTo("good"))).isTrue();
            assertThat(reservations.isFree(backupTo("dead"))).isFalse();
        }
    }

    private static LockSet backupTo(String repository) {
        return new LockSet("a backup", List.of("data"), List.of("node a"), List.of(repository));
    }

    private boolean isStalledLater(Phase phase, long bytes) {
        time.addAndGet(BackupLimits.UPLOAD_STALL.toNanos());
        watch.observe(ExecOutput.newBuilder()
                .setCopied(bytes)
                .setBackupProgress(BackupProgress.newBuilder().setPhase(phase))
                .build());
        return watch.isStalled();
    }
}
