package io.stackctl.node.dataplane.dns;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Classifies a message from an upstream server in relation to the query sent to it. */
enum Reply {
    /** It has a different ID or question, or is not a response. */
    FOREIGN,
    /** The server could not resolve the query; another server might. */
    UNHELPFUL,
    /** A response to return to the client, including NXDOMAIN. */
    RESPONSE;

    private static final int FLAG_RESPONSE = 0x8000;

    static Reply of(byte[] message, int id, Query query) {
        if (message.length < Query.HEADER_BYTES) {
            return FOREIGN;
        }
        ByteBuffer in = ByteBuffer.wrap(message);
        int flags = in.getShort(2);
        if (Short.toUnsignedInt(in.getShort(0)) != id || (flags & FLAG_RESPONSE) == 0) {
            return FOREIGN;
        }
        int code = flags & 0xF;
        boolean unhelpful = code != ResponseCode.NO_ERROR.number() && code != ResponseCode.NO_SUCH_NAME.number();
        int questions = Short.toUnsignedInt(in.getShort(4));
        if (questions == 0) {
            // Some servers omit the question from a refusal.
            return unhelpful ? UNHELPFUL : FOREIGN;
        }
        in.position(Query.HEADER_BYTES);
        Optional<Question> question = questions == 1 ? Question.read(in) : Optional.empty();
        if (!question.equals(Optional.of(query.question()))) {
            return FOREIGN;
        }
        return unhelpful ? UNHELPFUL : RESPONSE;
    }
}
