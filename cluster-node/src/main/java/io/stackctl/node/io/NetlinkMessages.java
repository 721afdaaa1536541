package io.stackctl.node.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * Encodes and decodes netlink messages: a header followed by attributes, each with a length and type. See {@code
 * linux/netlink.h}.
 */
public final class NetlinkMessages {
    private static final int REQUEST = 0x1;
    public static final int ACKNOWLEDGE = 0x4;
    public static final int DUMP = 0x300;

    /** The type of an error message. An acknowledgment has this type too, with error number 0. */
    private static final int ERROR = 2;

    private static final int DONE = 3;

    private static final int HEADER_BYTES = 16;
    private static final int TYPE_OFFSET = 4;
    private static final int SEQUENCE_OFFSET = 8;
    /** The address family, plus three bytes that are unused here. */
    private static final int FAMILY_BYTES = 4;

    private static final int ATTRIBUTE_HEADER_BYTES = 4;
    private static final int NESTED = 0x8000;
    private static final int TYPE_BITS = 0x3fff;

    private NetlinkMessages() {}

    /** A message from the kernel. {@code body} is valid until its socket is used again. */
    public record Message(int type, int sequence, ByteBuffer body) {
        /** Whether this message ends the response to a request. */
        public boolean isLast() {
            return type == ERROR || type == DONE;
        }

        /** Returns the error number of a final message; 0 on success. */
        public int errno() {
            return -body.getInt(0);
        }

        /** The attributes of a netfilter message. */
        public ByteBuffer attributes() {
            return attributesAfter(FAMILY_BYTES);
        }

        /** The attributes that follow a structure of this size. */
        public ByteBuffer attributesAfter(int bytes) {
            return slice(body, bytes, body.limit() - bytes);
        }
    }

    /** Reads the next message from the received data. */
    public static Message next(ByteBuffer received) throws IOException {
        int start = received.position();
        int length = received.remaining() < HEADER_BYTES ? 0 : received.getInt(start);
        if (length < HEADER_BYTES + FAMILY_BYTES || length > received.remaining()) {
            throw new IOException("truncated netlink message from the kernel");
        }
        received.position(Math.min(received.limit(), start + padded(length)));
        return new Message(
                Short.toUnsignedInt(received.getShort(start + TYPE_OFFSET)),
                received.getInt(start + SEQUENCE_OFFSET),
                slice(received, start + HEADER_BYTES, length - HEADER_BYTES));
    }

    /** Returns the value of the attribute with this type. */
    public static Optional<ByteBuffer> find(ByteBuffer attributes, int type) {
        for (int offset = 0; offset + ATTRIBUTE_HEADER_BYTES <= attributes.limit(); ) {
            int length = Short.toUnsignedInt(attributes.getShort(offset));
            if (length < ATTRIBUTE_HEADER_BYTES || offset + length > attributes.limit()) {
                break;
            }
            if ((attributes.getShort(offset + Short.BYTES) & TYPE_BITS) == type) {
                return Optional.of(slice(attributes, offset + ATTRIBUTE_HEADER_BYTES, length - ATTRIBUTE_HEADER_BYTES));
            }
            offset += padded(length);
        }
        return Optional.empty();
    }

    public static byte[] bytes(ByteBuffer value) {
        var bytes = new byte[value.limit()];
        value.get(0, bytes);
        return bytes;
    }

    /** Encodes a netfilter request. */
    public static byte[] request(int type, int flags, int sequence, int family, byte[] attributes) {
        return request(type, flags, sequence, concat(new byte[] {(byte) family, 0, 0, 0}, attributes));
    }

    public static byte[] request(int type, int flags, int sequence, byte[] body) {
        int length = HEADER_BYTES + body.length;
        return nativeOrderBuffer(length)
                .putInt(length)
                .putShort((short) type)
                .putShort((short) (flags | REQUEST))
                .putInt(sequence)
                .putInt(0)
                .put(body)
                .array();
    }

    public static byte[] attribute(int type, byte[] value) {
        int length = ATTRIBUTE_HEADER_BYTES + value.length;
        return nativeOrderBuffer(padded(length))
                .putShort((short) length)
                .putShort((short) type)
                .put(value)
                .array();
    }

    public static byte[] attribute(int type, int value) {
        return attribute(type, nativeOrderBuffer(Integer.BYTES).putInt(value).array());
    }

    /** Encodes an attribute that contains other attributes. */
    public static byte[] nested(int type, byte[]... attributes) {
        return attribute(type | NESTED, concat(attributes));
    }

    public static byte[] concat(byte[]... parts) {
        int length = 0;
        for (var part : parts) {
            length += part.length;
        }
        var buffer = ByteBuffer.allocate(length);
        for (var part : parts) {
            buffer.put(part);
        }
        return buffer.array();
    }

    public static ByteBuffer nativeOrderBuffer(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
    }

    private static ByteBuffer slice(ByteBuffer buffer, int start, int length) {
        return buffer.slice(start, length).order(ByteOrder.nativeOrder());
    }

    private static int padded(int length) {
        return (length + Integer.BYTES - 1) & -Integer.BYTES;
    }
}
