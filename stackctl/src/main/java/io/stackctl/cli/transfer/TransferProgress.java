package io.stackctl.cli.transfer;

import io.stackctl.cli.client.VolumeClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;

/** Prints a transfer's progress to stderr: one updating line on a terminal, otherwise a line every few seconds. */
public final class TransferProgress implements VolumeClient.Progress, AutoCloseable {
    private final TransferLine line;
    private final long size;
    private boolean started;
    private boolean committed;

    /** {@code size} is the total number of bytes if only the client knows it, as for an imported file; otherwise 0. */
    public TransferProgress(CommandContext context, boolean quiet, long size) {
        this.line = new TransferLine(context, quiet);
        this.size = size;
    }

    @Override
    public void step(String text) {
        started = true;
        line.step(text);
    }

    @Override
    public void warning(String text) {
        line.printNotice("warning: " + text);
    }

    @Override
    public void committed(String text) {
        committed = true;
        step(text);
    }

    @Override
    public void copied(long bytes, long expected) {
        line.reportBytesCopied(bytes, Math.max(expected, size));
    }

    /**
     * Adds a note on the state of the volume's data to a failure that occurred in the middle of an import or a move.
     */
    public ClusterException withRecoveryHint(ClusterException failure, String volume) {
        return withHint(
                failure,
                "The transfer did not finish. Any services that it stopped restart within a minute with a complete"
                        + " copy; check it with: stackctl volume ls --filter name=" + volume);
    }

    /** Adds the hint if the operation has begun, and the cluster has not confirmed its result. */
    public ClusterException withHint(ClusterException failure, String hint) {
        if (!started || committed || !failure.hazards().isEmpty()) {
            return failure;
        }
        return new ClusterException(failure.reason(), failure.getMessage() + "\n" + hint, failure.details());
    }

    @Override
    public void close() {
        line.close();
    }
}
