package io.stackctl.node.backup.manager;

import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.wire.proto.BackupProgress;
import io.stackctl.wire.proto.ExecOutput;
import java.util.function.LongSupplier;

/**
 * Lets other repositories pass a node's upload that has stalled. Healthy uploads take turns instead, because they then
 * share one mirror.
 */
final class UploadWatch {
    private final LongSupplier nanoTime;
    private long bytes = -1;
    private long advancedAt;
    private boolean stalled;
    private boolean reported;

    UploadWatch(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void observe(ExecOutput heartbeat) {
        if (heartbeat.getBackupProgress().getPhase() != BackupProgress.Phase.UPLOADING) {
            return;
        }
        if (heartbeat.getCopied() != bytes) {
            bytes = heartbeat.getCopied();
            advancedAt = nanoTime.getAsLong();
        }
        stalled = nanoTime.getAsLong() - advancedAt >= BackupLimits.UPLOAD_STALL.toNanos();
    }

    boolean isStalled() {
        return stalled;
    }

    /** The check for the node's call, which must be polled on the thread that calls {@link #observe}. */
    AbortCheck guard(Operation operation, String repository) {
        return () -> {
            operation.check();
            if (isStalled() && !reported) {
                reported = true;
                operation.giveWay();
                operation.warn("the upload to repository " + repository + " has not advanced for "
                        + BackupLimits.UPLOAD_STALL.toSeconds() + " s; its storage is slow, locked or unreachable");
            }
        };
    }
}
