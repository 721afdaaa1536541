package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.node.store.SnapshotFile.Snapshot;
import io.stackctl.wire.ChangeCodec;
import io.stackctl.wire.DecodeException;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;

/*
 *   parts     4 bytes length, 1 byte kind, then the bytes encrypted with the file's own key
 *
 * The first part is HEAD (index of the last entry, revision, time), followed by CHANGES parts and an END part with the
 * number of changes. Each part authenticates the file's header data, its own number and its kind, so parts cannot be
 * omitted or reordered. No other file has the same key, and a truncated file has no END.
 */
/** Encodes a state as encrypted parts of bounded size, which form the body of snapshots and backups. */
final class StateParts {
    private static final byte HEAD = 1;
    private static final byte CHANGES = 2;
    private static final byte END = 3;
    private static final int HEAD_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private final DataCipher cipher;
    private final Bytes authenticatedHeader;
    private long partCount;

    /**
     * Each instance writes or reads the parts of one file once.
     *
     * @param cipher the cipher with the file's own key
     * @param authenticatedHeader the header data that the parts authenticate
     */
    StateParts(DataCipher cipher, Bytes authenticatedHeader) {
        this.cipher = cipher;
        this.authenticatedHeader = authenticatedHeader;
    }

    /** Holds one part in memory at a time. */
    void write(DataOutputStream output, Snapshot snapshot) throws IOException {
        write(output, HEAD, head(snapshot));
        long count = write(output, snapshot.state().asChanges().iterator());
        write(output, END, ByteBuffer.allocate(Long.BYTES).putLong(count).array());
    }

    private long write(DataOutputStream output, Iterator<Change> changes) throws IOException {
        long count = 0;
        // Two concatenated encoded lists of changes decode as one combined list.
        var buffer = new ByteArrayOutputStream();
        while (changes.hasNext()) {
            buffer.write(ChangeCodec.toBytes(List.of(changes.next())));
            count++;
            if (buffer.size() >= StoreLimits.SNAPSHOT_PART_BYTES || !changes.hasNext()) {
                write(output, CHANGES, buffer.toByteArray());
                buffer.reset();
            }
        }
        return count;
    }

    private void write(DataOutputStream output, byte kind, byte[] plain) throws IOException {
        var bytes = cipher.seal(context(kind), plain);
        output.writeInt(bytes.length);
        output.writeByte(kind);
        output.write(bytes);
    }

    private static byte[] head(Snapshot snapshot) {
        var timestamp = snapshot.state().at();
        return ByteBuffer.allocate(HEAD_BYTES)
                .putLong(snapshot.index())
                .putLong(snapshot.state().revision().value())
                .putLong(timestamp.getEpochSecond())
                .putInt(timestamp.getNano())
                .array();
    }

    /**
     * Reads the rest of the file, rejecting it if it is incomplete or modified.
     *
     * @throws EOFException if the file is truncated
     * @throws DecodeException if the file is damaged or uses another key
     */
    Snapshot read(DataInputStream input) throws IOException, DecodeException {
        var head = readPart(input);
        if (head.kind != HEAD || head.plain.size() != HEAD_BYTES) {
            throw new DecodeException("its first part is invalid");
        }
        var buffer = ByteBuffer.wrap(head.plain.toArray());
        long index = buffer.getLong();
        var revision = new Revision(buffer.getLong());
        var timestamp = Instant.ofEpochSecond(buffer.getLong(), buffer.getInt());
        return new Snapshot(content(input).restoredAs(revision, timestamp), index);
    }

    private ClusterState content(DataInputStream input) throws IOException, DecodeException {
        var state = ClusterState.EMPTY;
        long count = 0;
        var part = readPart(input);
        while (part.kind == CHANGES) {
            var changes = ChangeCodec.fromBytes(part.plain.toArray());
            state = state.with(changes);
            count += changes.size();
            part = readPart(input);
        }
        if (part.kind != END || ByteBuffer.wrap(part.plain.toArray()).getLong() != count) {
            throw new DecodeException("its last part is invalid");
        }
        if (input.read() >= 0) {
            throw new DecodeException("it has extra data after its last part");
        }
        return state;
    }

    private Part readPart(DataInputStream input) throws IOException, DecodeException {
        int length = input.readInt();
        byte kind = input.readByte();
        if (length < 0 || length > StoreLimits.MAX_SNAPSHOT_PART_BYTES) {
            throw new DecodeException("it is damaged: a part has an invalid length of " + length + " bytes");
        }
        var bytes = input.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        var plain = cipher.open(context(kind), ByteBuffer.wrap(bytes));
        return new Part(
                kind, plain.map(Bytes::of).orElseThrow(() -> new DecodeException("part " + partCount + " is damaged")));
    }

    private byte[] context(byte kind) {
        return ByteBuffer.allocate(authenticatedHeader.size() + Long.BYTES + 1)
                .put(authenticatedHeader.toArray())
                .putLong(partCount++)
                .put(kind)
                .array();
    }

    private record Part(byte kind, Bytes plain) {}
}
