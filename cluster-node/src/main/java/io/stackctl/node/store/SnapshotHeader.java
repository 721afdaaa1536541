package io.stackctl.node.store;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.Bytes;
import io.stackctl.node.store.transport.SnapshotTransit;
import io.stackctl.wire.DecodeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;

/*
 *   2 bytes   format number (see LogFormat)
 *   8 bytes   ID of this manager's key
 *   76 bytes  the file's own key, encrypted with this manager's key
 *
 * Every snapshot has its own key, so it can be sent to another manager without re-encrypting its body. The sender
 * decrypts the file's key and sends it over the encrypted connection, and the receiver encrypts it with its own key
 * before writing anything to disk. In transit the header keeps its length: it has no ID, and the file's key is in
 * plaintext, padded with zeros.
 */
/** Reads and writes a snapshot's header, which holds the snapshot's encrypted key. */
final class SnapshotHeader implements SnapshotTransit {
    static final int HEADER = Short.BYTES + DataCipher.ID_BYTES + DataCipher.SEALED_KEY_BYTES;
    private static final int KEY_AT = Short.BYTES + DataCipher.ID_BYTES;
    private static final byte[] CONTEXT = "stackctl snapshot key".getBytes(StandardCharsets.US_ASCII);

    private final DataCiphers manager;
    private final String file;

    /** @param file the name of the snapshot file that starts with this header */
    SnapshotHeader(DataCiphers manager, String file) {
        this.manager = manager;
        this.file = file;
    }

    /** A header and the cipher for the rest of its file. */
    record Sealed(Bytes header, DataCipher rest) {}

    /** Creates the header for a new file whose contents have the given format. */
    Sealed create(int format) {
        var key = new byte[DataCipher.KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return new Sealed(Bytes.of(header((short) format, key)), new DataCipher(key));
    }

    Sealed open(byte[] header) throws DecodeException {
        LogFormat.check(Short.toUnsignedInt(ByteBuffer.wrap(header).getShort()), "the file");
        if (manager.byId(sealedWith(header)).isEmpty()) {
            throw new DecodeException("it was encrypted with a key that is not in the key file");
        }
        var key = key(header).orElseThrow(() -> new DecodeException("its header is damaged"));
        return new Sealed(Bytes.of(header), new DataCipher(key));
    }

    private Optional<byte[]> key(byte[] header) {
        return manager.byId(sealedWith(header))
                .flatMap(by -> by.open(CONTEXT, ByteBuffer.wrap(header, KEY_AT, DataCipher.SEALED_KEY_BYTES)));
    }

    /**
     * Returns the header re-encrypted with the manager's newest key; empty if it already uses that key or cannot be
     * decrypted.
     */
    Optional<byte[]> renewed(byte[] header) {
        boolean newest = Arrays.equals(sealedWith(header), manager.current().id());
        return newest
                ? Optional.empty()
                : key(header).map(key -> header(ByteBuffer.wrap(header).getShort(), key));
    }

    /** Returns the ID of the manager's key in a header. */
    static byte[] sealedWith(byte[] header) {
        return Arrays.copyOfRange(header, Short.BYTES, KEY_AT);
    }

    private byte[] header(short format, byte[] key) {
        var by = manager.current();
        return ByteBuffer.allocate(HEADER)
                .putShort(format)
                .put(by.id())
                .put(by.seal(CONTEXT, key))
                .array();
    }

    @Override
    public Optional<ByteString> leaving(String name, long offset, ByteString piece) {
        if (!name.equals(file) || offset > 0) {
            return Optional.of(piece);
        }
        if (piece.size() < HEADER) {
            return Optional.empty();
        }
        var header = piece.substring(0, HEADER).toByteArray();
        return key(header).map(key -> {
            var open = ByteBuffer.allocate(HEADER)
                    .put(header, 0, Short.BYTES)
                    .position(KEY_AT)
                    .put(key)
                    .array();
            return ByteString.copyFrom(open).concat(piece.substring(HEADER));
        });
    }

    @Override
    public Optional<ByteString> arriving(String name, long offset, ByteString piece) {
        if (!name.equals(file) || offset > 0) {
            return Optional.of(piece);
        }
        if (piece.size() < HEADER) {
            return Optional.empty();
        }
        var open = piece.substring(0, HEADER).toByteArray();
        var key = Arrays.copyOfRange(open, KEY_AT, KEY_AT + DataCipher.KEY_BYTES);
        var sealed = header(ByteBuffer.wrap(open).getShort(), key);
        return Optional.of(ByteString.copyFrom(sealed).concat(piece.substring(HEADER)));
    }
}
