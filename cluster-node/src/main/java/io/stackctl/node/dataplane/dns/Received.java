package io.stackctl.node.dataplane.dns;

/** The result of parsing a client's message. */
sealed interface Received permits Query, Received.Malformed, Received.Ignored {
    /** A message with a header but no usable question. The response contains only the code. */
    record Malformed(int id, int flags, ResponseCode code) implements Received {}

    /** A message that is too short for a header or is itself a response. It is dropped. */
    record Ignored() implements Received {}
}
