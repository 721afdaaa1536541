package io.stackctl.node.dataplane.dns;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The question section of a DNS message.
 *
 * @param name in lower case, with labels joined by dots and no trailing dot; a dot inside a label is written {@code
 *     \.}, so that it never equals a name in the cluster
 * @param type the record type number
 * @param recordClass the class number, 1 for IN
 * @param end the offset just past the question in its message
 */
record Question(String name, int type, int recordClass, int end) {
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_LABEL_BYTES = 63;

    /** Parses the question at the buffer's position and advances past it. Returns empty if it is malformed. */
    static Optional<Question> read(ByteBuffer in) {
        var name = new StringBuilder();
        int start = in.position();
        while (in.hasRemaining()) {
            int length = Byte.toUnsignedInt(in.get());
            if (length == 0) {
                return in.remaining() >= 4 ? Optional.of(readTypeAndClass(name.toString(), in)) : Optional.empty();
            }
            // A length above the maximum marks a compression pointer. That is invalid here, because no name precedes
            // the question.
            if (length > MAX_LABEL_BYTES
                    || length > in.remaining()
                    || in.position() - start + length > MAX_NAME_BYTES) {
                return Optional.empty();
            }
            var label = new byte[length];
            in.get(label);
            name.append(name.isEmpty() ? "" : ".")
                    .append(new String(label, StandardCharsets.ISO_8859_1).replace(".", "\\."));
        }
        return Optional.empty();
    }

    private static Question readTypeAndClass(String name, ByteBuffer in) {
        int type = Short.toUnsignedInt(in.getShort());
        int recordClass = Short.toUnsignedInt(in.getShort());
        return new Question(DnsTable.canonical(name), type, recordClass, in.position());
    }

    boolean isInternet() {
        return recordClass == Query.CLASS_IN || recordClass == Query.CLASS_ANY;
    }
}
