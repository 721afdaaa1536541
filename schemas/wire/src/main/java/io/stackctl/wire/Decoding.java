package io.stackctl.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Shared code of the {@code fromMessage} methods: validates the whole message and reads repeated and optional fields.
 */
final class Decoding {
    /** Converts a validated message to a record. */
    interface Reader<M, R> {
        R read(M message) throws DecodeException;
    }

    private Decoding() {}

    /**
     * Validates the message recursively and reads it. A value that a record's constructor rejects is reported as a
     * corrupt message.
     */
    static <M extends Message, R> R decode(M message, Reader<M, R> reader) throws DecodeException {
        MessageCheck.check(message);
        return decodeValues(message, reader);
    }

    /** Reads the message without validating its structure. */
    static <M extends Message, R> R decodeValues(M message, Reader<M, R> reader) throws DecodeException {
        try {
            return reader.read(message);
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException invalid) {
            var name = message.getDescriptorForType().getName();
            throw new DecodeException("a " + name + " contains an invalid value: " + invalid.getMessage(), invalid);
        }
    }

    static <M extends Message> M parse(Parser<M> parser, byte[] bytes) throws DecodeException {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException damaged) {
            throw new DecodeException("the bytes are not a valid stackctl message: " + damaged.getMessage(), damaged);
        }
    }

    static <M, R> List<R> each(List<M> messages, Reader<M, R> reader) throws DecodeException {
        var records = new ArrayList<R>(messages.size());
        for (var message : messages) {
            records.add(reader.read(message));
        }
        return records;
    }

    static <M, R> Optional<R> when(boolean present, M message, Reader<M, R> reader) throws DecodeException {
        return present ? Optional.of(reader.read(message)) : Optional.empty();
    }

    static <T> Optional<T> when(boolean present, T value) {
        return present ? Optional.of(value) : Optional.empty();
    }

    /** If two rows have the same key, the later row wins. */
    static <M, K extends Comparable<K>, R> SortedMap<K, R> toMap(List<M> rows, Reader<M, K> key, Reader<M, R> value)
            throws DecodeException {
        var records = new TreeMap<K, R>();
        for (var row : rows) {
            records.put(key.read(row), value.read(row));
        }
        return records;
    }
}
