package io.stackctl.node.control.loop;

/** The outcome of a client's request. */
public sealed interface Outcome<T> {
    record Done<T>(T reply) implements Outcome<T> {}

    record Refused<T>(RequestError refusal) implements Outcome<T> {}

    /** This manager is not the leader, and nothing was changed. Retry here or on another manager. */
    record NotLeader<T>() implements Outcome<T> {}

    /** The request may or may not have been applied. Retry with the same request ID. */
    record Unknown<T>(String reason) implements Outcome<T> {}
}
