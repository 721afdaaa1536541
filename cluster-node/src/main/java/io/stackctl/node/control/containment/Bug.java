package io.stackctl.node.control.containment;

import io.stackctl.node.metrics.Activity;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An unexpected exception without its messages, which may quote a secret, a password or an environment variable. */
public final class Bug {
    private final String cause;
    private final Throwable trace;

    private Bug(String cause, Throwable trace) {
        this.cause = cause;
        this.trace = trace;
    }

    public static Bug of(Throwable thrown) {
        var location = Arrays.stream(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.stackctl."))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return new Bug(
                thrown.getClass().getSimpleName() + location, redacted(thrown, ContainmentLimits.MAX_LOGGED_CAUSES));
    }

    /** A bug that was detected without an exception. */
    public static Bug withoutException(String cause) {
        return new Bug(cause, new IllegalStateException(cause));
    }

    /**
     * Runs {@code work}. If it throws, returns what {@code onBug} returns. An {@code OutOfMemoryError} is not caught.
     */
    public static <T> T attempt(Supplier<T> work, Function<Bug, T> onBug) {
        try {
            return work.get();
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError thrown) {
            return onBug.apply(of(thrown));
        }
    }

    /** Runs {@code work}, and returns the bug if it throws. */
    public static Optional<Bug> catching(Runnable work) {
        return attempt(
                () -> {
                    work.run();
                    return Optional.empty();
                },
                Optional::of);
    }

    private static Throwable redacted(Throwable thrown, int causes) {
        var cause = thrown.getCause();
        var copy = new Redacted(
                thrown.getClass().getName(), cause == null || causes == 0 ? null : redacted(cause, causes - 1));
        copy.setStackTrace(thrown.getStackTrace());
        return copy;
    }

    /** The exception's class and location. */
    public String cause() {
        return cause;
    }

    /** The redacted stack trace, for the log. */
    public Throwable trace() {
        return trace;
    }

    /** The error message for a client whose request failed. */
    public String clientMessage() {
        return "internal error: " + cause + ". This is a bug in stackctl; the manager's log has the stack trace";
    }

    /** Returns the exception that stops the daemon, for a bug that belongs to no single workload. */
    public IllegalStateException fatal(Activity activity) {
        return new IllegalStateException(
                "internal error while " + activity.description() + ": " + cause
                        + ". It cannot be isolated to one stack; to back up the cluster or remove stacks, start the managers with stackd --safe-mode",
                trace);
    }

    /** Carries the stack trace of an exception, with its class name as the message. */
    private static final class Redacted extends RuntimeException {
        private static final long serialVersionUID = 1;

        Redacted(String type, @Nullable Throwable cause) {
            super(type, cause);
        }
    }
}
