package io.stackctl.cluster;

/** Why a service is stopped, which decides what may start it again. */
public sealed interface StopCause {
    StopCause BY_USER = new ByUser();

    /** It stays stopped until someone asks for it to start. */
    record ByUser() implements StopCause {}

    /** Its schedule left the compose files in this revision. It starts when a deploy or a rollback brings it back. */
    record LeftFile(long revision) implements StopCause {}

    /** Someone has asked for it to start with a deploy that has not reached it yet. */
    record AwaitsDeploy() implements StopCause {}
}
