package io.stackctl.node.docker;

/**
 * How a container's latest run ended.
 *
 * @param id differs for each start of the container, and contains no line break
 */
public record LastRun(String id, Ending ending) {
    public enum Ending {
        /** The container has been started again. */
        NOT_ENDED,
        /** Nothing shows that a client was involved. */
        EXITED,
        /** A client sent it a signal. The engine reports a stop only after the exit, so that may still follow. */
        SIGNALED,
        STOPPED
    }
}
