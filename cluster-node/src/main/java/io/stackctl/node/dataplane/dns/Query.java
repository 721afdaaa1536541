package io.stackctl.node.dataplane.dns;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * One received DNS query. Messages are kept as bytes because Netty's decoded records lose the compressed names in SOA,
 * MX and SRV data, and forwarded messages must arrive unchanged.
 */
final class Query implements Received {
    static final int HEADER_BYTES = 12;
    static final int CLASS_IN = 1;
    static final int CLASS_ANY = 255;

    /** Maximum UDP response size for a client without EDNS (RFC 1035, 4.2.1). */
    static final int PLAIN_RESPONSE_BYTES = 512;

    private static final int TYPE_OPT = 41;
    private static final int FLAGS_RESPONSE = 0x8000;
    private static final int FLAGS_OPCODE = 0x7800;

    private final byte[] bytes;
    private final Question question;
    private final Optional<Integer> ednsBytes;

    private Query(byte[] bytes, Question question, Optional<Integer> ednsBytes) {
        this.bytes = bytes;
        this.question = question;
        this.ednsBytes = ednsBytes;
    }

    /** Parses a client's message. Never throws, whatever the input. */
    static Received read(byte[] bytes) {
        if (bytes.length < HEADER_BYTES) {
            return new Received.Ignored();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int id = Short.toUnsignedInt(in.getShort());
        int flags = Short.toUnsignedInt(in.getShort());
        if ((flags & FLAGS_RESPONSE) != 0) {
            // Responding to responses could make two servers loop forever.
            return new Received.Ignored();
        }
        if ((flags & FLAGS_OPCODE) != 0) {
            return new Received.Malformed(id, flags, ResponseCode.NOT_IMPLEMENTED);
        }
        int questions = Short.toUnsignedInt(in.getShort());
        int others = Short.toUnsignedInt(in.getShort()) + Short.toUnsignedInt(in.getShort());
        int additional = Short.toUnsignedInt(in.getShort());
        Optional<Question> question = questions == 1 ? Question.read(in) : Optional.empty();
        if (question.isEmpty()) {
            return new Received.Malformed(id, flags, ResponseCode.FORMAT_ERROR);
        }
        Optional<Integer> edns = others == 0 ? ednsBytes(in, additional) : Optional.empty();
        return new Query(bytes, question.get(), edns);
    }

    private static Optional<Integer> ednsBytes(ByteBuffer in, int records) {
        // An OPT record has the root name (a zero byte), so stop at the first record with any other name.
        for (int i = 0; i < records && in.remaining() >= 11 && in.get() == 0; i++) {
            int type = Short.toUnsignedInt(in.getShort());
            int size = Short.toUnsignedInt(in.getShort());
            in.getInt();
            int length = Short.toUnsignedInt(in.getShort());
            if (length > in.remaining()) {
                return Optional.empty();
            }
            if (type == TYPE_OPT) {
                return Optional.of(size);
            }
            in.position(in.position() + length);
        }
        return Optional.empty();
    }

    int id() {
        return Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort(0));
    }

    int flags() {
        return Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort(2));
    }

    Question question() {
        return question;
    }

    boolean hasEdns() {
        return ednsBytes.isPresent();
    }

    /** Returns the largest UDP response that this client accepts, capped at {@code bound}. */
    int udpResponseBytes(int bound) {
        return Math.clamp(ednsBytes.orElse(PLAIN_RESPONSE_BYTES), PLAIN_RESPONSE_BYTES, bound);
    }

    /** Returns the question section as received, with its case preserved. */
    byte[] questionBytes() {
        return Arrays.copyOfRange(bytes, HEADER_BYTES, question.end());
    }

    /** Returns the whole message with a different ID. */
    byte[] withId(int id) {
        return Messages.withId(bytes, id);
    }
}
