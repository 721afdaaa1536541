package io.stackctl.node.docker;

import java.io.IOException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Thrown when an engine call fails. Carries the engine's complete error message. */
public final class RuntimeFailure extends Exception {
    private static final long serialVersionUID = 1;

    /**
     * Matches the messages for a missing object. The status code cannot be used: engine versions differ in the code for
     * these errors, and use 404 for missing plugins too.
     */
    private static final Pattern REMOVED =
            Pattern.compile("(?i)network \\S+ not found|no such (network|image|container)|marked for removal");

    private static final Pattern FILE_SUBPATH = Pattern.compile("/safe-mount\\d+: not a directory");

    private final Kind kind;
    private final int status;

    /** The kind of failure, which determines whether a retry can help. */
    public enum Kind {
        /** The engine is unreachable. The message names the socket and the cause. */
        UNREACHABLE,
        /** No such container, image or network. */
        NOT_FOUND,
        /** The name is taken, or the object is in use. */
        CONFLICT,
        /** The request is invalid or forbidden, so a retry would fail too. */
        REFUSED,
        /** The registry credentials are missing or were rejected; see {@code RegistryAccess}. */
        LOGIN,
        /** The engine responds, but the container that it was asked to stop still runs. */
        UNSTOPPABLE,
        /** The engine failed while handling the request. */
        BROKEN
    }

    public RuntimeFailure(Kind kind, String message) {
        this(kind, message, 0);
    }

    /** {@code status} is the HTTP status of the engine's error response, or 0 if there was none. */
    public RuntimeFailure(Kind kind, String message, int status) {
        super(message);
        this.kind = kind;
        this.status = status;
    }

    private RuntimeFailure(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.status = 0;
    }

    /** Creates the failure for an engine that is unreachable at this address. */
    public static RuntimeFailure unreachable(String address, Throwable cause) {
        return new RuntimeFailure(
                Kind.UNREACHABLE, "cannot reach the Docker Engine at " + address + ": " + reason(cause), cause);
    }

    private static String reason(Throwable cause) {
        Throwable deepest = cause;
        while (deepest.getCause() instanceof IOException inner) {
            deepest = inner;
        }
        var message = deepest.getMessage();
        return message == null ? deepest.getClass().getSimpleName() : message;
    }

    public Kind kind() {
        return kind;
    }

    /** Whether a container, image or network that the call needs no longer exists. */
    public boolean objectRemoved() {
        return REMOVED.matcher(text()).find();
    }

    /** Whether the engine tried to copy the image's content into a subpath that is a file, as it does before 29.5. */
    public boolean copiedIntoFileSubpath() {
        return FILE_SUBPATH.matcher(text()).find();
    }

    public boolean hasAccessDeniedStatus() {
        return status == 401 || status == 403;
    }

    public boolean hasRateLimitStatus() {
        return status == 429;
    }

    public boolean unreachable() {
        return kind == Kind.UNREACHABLE;
    }

    /** Whether the call timed out, in which case the engine may otherwise be healthy. */
    public boolean isTimeout() {
        return getCause() instanceof IOException ioFailure && ioFailure.getCause() instanceof TimeoutException;
    }

    /** The engine's complete message. Never null, unlike {@code getMessage()}. */
    public String text() {
        var message = getMessage();
        return message == null ? kind.name() : message;
    }
}
