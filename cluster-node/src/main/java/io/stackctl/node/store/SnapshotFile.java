package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.wire.DecodeException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Stores the state as one encrypted file: a {@link SnapshotHeader} header, then {@link StateParts}, which authenticate
 * the header's format.
 */
final class SnapshotFile {
    static final String NAME = "state";

    /** A state and the index of the last log entry that it includes. */
    record Snapshot(ClusterState state, long index) {}

    private final SnapshotHeader headerCodec;

    SnapshotFile(SnapshotHeader headerCodec) {
        this.headerCodec = headerCodec;
    }

    /** Writes the state, holding one part in memory at a time. Returns once the file is on disk. */
    void write(Path file, Snapshot snapshot) throws IOException {
        try (var stream = new SyncingFileOutput(file);
                var output = new DataOutputStream(new BufferedOutputStream(stream))) {
            var sealed = headerCodec.create(LogFormat.written(snapshot.state().settings()));
            output.write(sealed.header().toArray());
            parts(sealed).write(output, snapshot);
            output.flush();
            stream.force();
        }
    }

    /** Reads a state, rejecting an incomplete or modified file. */
    Snapshot read(Path file) throws IOException, StoreException {
        try (var input = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            var header = input.readNBytes(SnapshotHeader.HEADER_BYTES);
            if (header.length < SnapshotHeader.HEADER_BYTES) {
                throw new EOFException();
            }
            return parts(headerCodec.open(header)).read(input);
        } catch (EOFException truncated) {
            throw new StoreException("the snapshot " + file + " is truncated", truncated);
        } catch (DecodeException unreadable) {
            throw new StoreException("cannot read the snapshot " + file + ": " + unreadable.getMessage(), unreadable);
        }
    }

    /**
     * The parts authenticate only the header's format number, because the rest of the header is re-encrypted when the
     * file goes to another manager.
     */
    private static StateParts parts(SnapshotHeader.HeaderAndCipher sealed) {
        var format = Bytes.of(Arrays.copyOf(sealed.header().toArray(), Short.BYTES));
        return new StateParts(sealed.bodyCipher(), format);
    }
}
