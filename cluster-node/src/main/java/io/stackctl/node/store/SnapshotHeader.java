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
 * decrypts the file's key and sends it over the encrypted connection, and the receiver encrypts it with its manager key
 * before writing anything to disk. In transit the header keeps its length: it has no ID, and the file's key is in
 * plaintext, padded with zeros.
 */
/** Reads and writes a snapshot's header, which holds the snapshot's encrypted key. */
final class SnapshotHeader implements SnapshotTransit {
    static final int HEADER_BYTES = Short.BYTES + DataCipher.ID_BYTES + DataCipher.ENCRYPTED_KEY_BYTES;
    private static final int KEY_OFFSET = Short.BYTES + DataCipher.ID_BYTES;
    private static final byte[] CONTEXT = "stackctl snapshot key".getBytes(StandardCharsets.US_ASCII);

    private final DataCiphers managerKeys;
    private final String file;

    /** @param file the name of the snapshot file that starts with this header */
    SnapshotHeader(DataCiphers managerKeys, String file) {
        this.managerKeys = managerKeys;
        this.file = file;
    }

    /** A header and the cipher for the rest of its file. */
    record HeaderAndCipher(Bytes header, DataCipher bodyCipher) {}

    /** Creates the header for a new file whose contents have the given format. */
    HeaderAndCipher create(int format) {
        var key = new byte[DataCipher.KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return new HeaderAndCipher(Bytes.of(header((short) format, key)), new DataCipher(key));
    }

    HeaderAndCipher open(byte[] header) throws DecodeException {
        LogFormat.check(Short.toUnsignedInt(ByteBuffer.wrap(header).getShort()), "the file");
        if (managerKeys.byId(keyId(header)).isEmpty()) {
            throw new DecodeException("it was encrypted with a key that is not in the key file");
        }
        var key = key(header).orElseThrow(() -> new DecodeException("its header is damaged"));
        return new HeaderAndCipher(Bytes.of(header), new DataCipher(key));
    }

    private Optional<byte[]> key(byte[] header) {
        return managerKeys
                .byId(keyId(header))
                .flatMap(cipher ->
                        cipher.open(CONTEXT, ByteBuffer.wrap(header, KEY_OFFSET, DataCipher.ENCRYPTED_KEY_BYTES)));
    }

    /**
     * Returns the header re-encrypted with the manager's newest key; empty if it already uses that key or cannot be
     * decrypted.
     */
    Optional<byte[]> reencrypt(byte[] header) {
        boolean newest = Arrays.equals(keyId(header), managerKeys.current().id());
        return newest
                ? Optional.empty()
                : key(header).map(key -> header(ByteBuffer.wrap(header).getShort(), key));
    }

    /** Returns the ID of the manager's key in a header. */
    static byte[] keyId(byte[] header) {
        return Arrays.copyOfRange(header, Short.BYTES, KEY_OFFSET);
    }

    private byte[] header(short format, byte[] key) {
        var cipher = managerKeys.current();
        return ByteBuffer.allocate(HEADER_BYTES)
                .putShort(format)
                .put(cipher.id())
                .put(cipher.seal(CONTEXT, key))
                .array();
    }

    @Override
    public Optional<ByteString> outgoing(String name, long offset, ByteString chunk) {
        if (!name.equals(file) || offset > 0) {
            return Optional.of(chunk);
        }
        if (chunk.size() < HEADER_BYTES) {
            return Optional.empty();
        }
        var header = chunk.substring(0, HEADER_BYTES).toByteArray();
        return key(header).map(key -> {
            var plainHeader = ByteBuffer.allocate(HEADER_BYTES)
                    .put(header, 0, Short.BYTES)
                    .position(KEY_OFFSET)
                    .put(key)
                    .array();
            return ByteString.copyFrom(plainHeader).concat(chunk.substring(HEADER_BYTES));
        });
    }

    @Override
    public Optional<ByteString> incoming(String name, long offset, ByteString chunk) {
        if (!name.equals(file) || offset > 0) {
            return Optional.of(chunk);
        }
        if (chunk.size() < HEADER_BYTES) {
            return Optional.empty();
        }
        var plainHeader = chunk.substring(0, HEADER_BYTES).toByteArray();
        var key = Arrays.copyOfRange(plainHeader, KEY_OFFSET, KEY_OFFSET + DataCipher.KEY_BYTES);
        var sealed = header(ByteBuffer.wrap(plainHeader).getShort(), key);
        return Optional.of(ByteString.copyFrom(sealed).concat(chunk.substring(HEADER_BYTES)));
    }
}
