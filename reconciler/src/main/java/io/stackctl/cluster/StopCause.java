package io.stackctl.cluster;

/** Why a service is stopped, which decides what may start it again. */
public sealed interface StopCause {
    StopCause BY_USER = new ByUser(false);

    /**
     * It stays stopped until someone asks for it to start.
     *
     * @param confirmed whether someone has accepted that releases leave it stopped
     */
    record ByUser(boolean confirmed) implements StopCause {}

    /** Its schedule left the compose files in this revision. It starts when a deploy or a rollback brings it back. */
    record LeftFile(long revision) implements StopCause {}

    /** Someone has asked for it to start with a deploy that has not reached it yet. */
    record AwaitsDeploy() implements StopCause {}
}
