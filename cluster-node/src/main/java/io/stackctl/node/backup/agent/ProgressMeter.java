package io.stackctl.node.backup.agent;

import io.stackctl.wire.proto.BackupProgress;
import io.stackctl.wire.proto.ExecOutput;

/** How far a command has come. Its heartbeats carry this to the manager. */
final class ProgressMeter {
    private BackupProgress phase = BackupProgress.getDefaultInstance();
    private long bytes;

    /** {@code expectedBytes} is 0 if unknown. */
    synchronized void begin(BackupProgress.Phase next, long expectedBytes) {
        phase = BackupProgress.newBuilder()
                .setPhase(next)
                .setExpected(expectedBytes)
                .build();
        bytes = 0;
    }

    synchronized void add(long count) {
        bytes += count;
    }

    synchronized void set(long total) {
        bytes = total;
    }

    synchronized ExecOutput.Builder heartbeat() {
        return ExecOutput.newBuilder().setCopied(bytes).setBackupProgress(phase);
    }
}
