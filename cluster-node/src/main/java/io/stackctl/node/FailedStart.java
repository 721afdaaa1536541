package io.stackctl.node;

/** Cleans up after a failed start. */
final class FailedStart {
    private FailedStart() {}

    /**
     * Runs the cleanup. A cleanup failure is added to {@code cause} as suppressed, so that it does not hide why the
     * start failed.
     */
    static void close(Runnable end, Exception cause) {
        try {
            end.run();
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }
}
