package io.stackctl.node.store;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records the store's first fatal failure. During startup it is thrown by {@link Store#start}; afterwards it is passed
 * to {@link FatalExit}. Later failures are consequences of the first and are ignored.
 */
final class FatalErrors {
    private final FatalExit fatal;
    private @Nullable StoreException first;
    private boolean started;

    FatalErrors(FatalExit fatal) {
        this.fatal = fatal;
    }

    void report(StoreException cause) {
        boolean running;
        synchronized (this) {
            if (first != null) {
                return;
            }
            first = cause;
            running = started;
        }
        if (running) {
            fatal.exit("the Raft store cannot continue: " + cause.getMessage(), cause);
        }
    }

    /** Reports the failure and returns an exception with which to abort library code. */
    IllegalStateException reportAndWrap(StoreException cause) {
        report(cause);
        return new IllegalStateException(cause.getMessage(), cause);
    }

    synchronized Optional<StoreException> first() {
        return Optional.ofNullable(first);
    }

    /** Marks startup as complete. From now on a failure stops the process. */
    void markStarted() throws StoreException {
        synchronized (this) {
            if (first != null) {
                throw first;
            }
            started = true;
        }
    }
}
