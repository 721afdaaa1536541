package io.stackctl.node.store;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Transaction;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.TransactionCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes a Raft log entry: a two-byte format number, then the transaction. Snapshots use the same numbers. A manager
 * writes a format only when all managers can read it, and stops with an error when it reads a format newer than it
 * supports.
 */
public final class LogFormat {
    /**
     * The highest format that this version reads, which a node announces in its description. Upgrade tests set the
     * system property to simulate another version.
     */
    public static final int HIGHEST = Integer.getInteger("stackctl.log-format", ReaderFormat.NEWEST);

    private LogFormat() {}

    /** Returns the format in which data of a cluster with these settings is written. It is never below the minimum. */
    public static int written(ClusterSettings settings) {
        return Math.max(settings.format(), Feature.MINIMUM_FORMAT);
    }

    /** Returns the format of an encoded entry, or 0 if it is too short to have one. */
    static int of(ByteBuffer entry) {
        return entry.remaining() < Short.BYTES ? 0 : Short.toUnsignedInt(entry.getShort(entry.position()));
    }

    /** {@code format} is the cluster's current format, which every manager can read. */
    static byte[] encode(Transaction transaction, int format) {
        var message = TransactionCodec.toBytes(transaction);
        return ByteBuffer.allocate(Short.BYTES + message.length)
                .putShort((short) format)
                .put(message)
                .array();
    }

    static Transaction decode(byte[] entry) throws DecodeException {
        if (entry.length < Short.BYTES) {
            throw new DecodeException("the entry is too short");
        }
        check(Short.toUnsignedInt(ByteBuffer.wrap(entry).getShort()), "the entry");
        return TransactionCodec.fromBytes(Arrays.copyOfRange(entry, Short.BYTES, entry.length));
    }

    static void check(int format, String subject) throws DecodeException {
        if (format < 1) {
            throw new DecodeException(subject + " is damaged: invalid format number " + format);
        }
        if (format > HIGHEST) {
            throw DecodeException.fromNewerVersion(subject + " (format " + format + ")");
        }
    }
}
