package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/*
 * Older managers wrote their single key as one line of hexadecimal digits, which is still accepted. The current format:
 *
 *   format 2
 *   locked no | locked yes
 *   key ID KEY          the current key; KEY is hexadecimal, in plaintext or encrypted with the unlock key
 *   key ID KEY          older keys that data on disk still uses
 *
 * The file is always replaced as a whole, so the keys and the lock change atomically.
 */
/** The file with a manager's data keys, in plaintext or encrypted with an unlock key. */
final class KeyFile {
    private static final String FORMAT_PREFIX = "format ";
    private static final int CURRENT_FORMAT = 2;
    private static final String LOCKED = "locked yes";
    private static final String UNLOCKED = "locked no";
    private static final byte[] CONTEXT = "stackctl data key ".getBytes(StandardCharsets.US_ASCII);

    private final Path file;

    KeyFile(Path file) {
        this.file = file;
    }

    /** The contents of the file. */
    sealed interface Content {
        record Missing() implements Content {}

        /** The plaintext keys, with the current key first. */
        record Plaintext(List<Bytes> keys) implements Content {
            public Plaintext {
                keys = List.copyOf(keys);
            }

            /** Omits the keys. */
            @Override
            public String toString() {
                return "Plaintext[" + keys.size() + "]";
            }
        }

        /** The encrypted keys, each with its ID. */
        record Locked(List<EncryptedKey> keys) implements Content {
            public Locked {
                keys = List.copyOf(keys);
            }

            /** Decrypts the keys. Returns empty if the unlock key is wrong. */
            Optional<List<Bytes>> open(UnlockKey unlockKey) {
                var cipher = new DataCipher(unlockKey.key().toArray());
                var opened = new ArrayList<Bytes>();
                for (var key : keys) {
                    var plain = cipher.open(context(key.id), ByteBuffer.wrap(key.sealed.toArray()));
                    if (plain.isEmpty()) {
                        return Optional.empty();
                    }
                    opened.add(Bytes.of(plain.get()));
                }
                return Optional.of(opened);
            }
        }
    }

    /** One encrypted key. */
    record EncryptedKey(String id, Bytes sealed) {}

    private static byte[] context(String id) {
        var name = id.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(CONTEXT.length + name.length)
                .put(CONTEXT)
                .put(name)
                .array();
    }

    Content read() throws StoreException {
        try {
            if (!Files.exists(file)) {
                return new Content.Missing();
            }
            var lines = Files.readString(file).lines().toList();
            if (lines.isEmpty() || !lines.getFirst().startsWith(FORMAT_PREFIX)) {
                return new Content.Plaintext(List.of(key(String.join("", lines))));
            }
            if (!lines.getFirst().equals(FORMAT_PREFIX + CURRENT_FORMAT)) {
                throw new StoreException(
                        "the key file " + file + " was written by a newer version of stackctl: upgrade this node");
            }
            return read(lines);
        } catch (IOException failed) {
            throw new StoreException("cannot read the key file " + file + ": " + failed.getMessage(), failed);
        }
    }

    private Content read(List<String> lines) throws StoreException {
        var fields = new ArrayList<String[]>();
        for (var line : lines.subList(Math.min(2, lines.size()), lines.size())) {
            var parts = line.split(" ", -1);
            if (parts.length != 3 || !parts[0].equals("key")) {
                throw damaged();
            }
            fields.add(parts);
        }
        if (fields.isEmpty() || !(lines.get(1).equals(LOCKED) || lines.get(1).equals(UNLOCKED))) {
            throw damaged();
        }
        if (lines.get(1).equals(LOCKED)) {
            var sealed = new ArrayList<EncryptedKey>();
            for (var key : fields) {
                sealed.add(new EncryptedKey(key[1], bytes(key[2])));
            }
            return new Content.Locked(sealed);
        }
        var keys = new ArrayList<Bytes>();
        for (var key : fields) {
            var plainKey = key(key[2]);
            if (!key[1].equals(id(plainKey))) {
                throw damaged();
            }
            keys.add(plainKey);
        }
        return new Content.Plaintext(keys);
    }

    private Bytes key(String digits) throws StoreException {
        var key = bytes(digits.strip());
        if (key.size() != DataCipher.KEY_BYTES) {
            throw damaged();
        }
        return key;
    }

    /** The exception has no cause, because the cause would quote the key. */
    private Bytes bytes(String digits) throws StoreException {
        try {
            return Bytes.of(HexFormat.of().parseHex(digits));
        } catch (IllegalArgumentException notHexadecimal) {
            throw damaged();
        }
    }

    private StoreException damaged() {
        return new StoreException("the key file " + file + " is damaged; restore it from a copy");
    }

    /** Replaces the file atomically, and returns once the new keys are on disk. */
    void write(List<Bytes> keys, Optional<UnlockKey> lockingKey) throws IOException {
        var text = new StringBuilder(FORMAT_PREFIX + CURRENT_FORMAT + "\n");
        text.append(lockingKey.isPresent() ? LOCKED : UNLOCKED).append('\n');
        var cipher = lockingKey.map(key -> new DataCipher(key.key().toArray()));
        for (var key : keys) {
            var id = id(key);
            var written =
                    cipher.map(seal -> seal.seal(context(id), key.toArray())).orElseGet(key::toArray);
            text.append("key ")
                    .append(id)
                    .append(' ')
                    .append(HexFormat.of().formatHex(written))
                    .append('\n');
        }
        DurableFiles.replace(file, text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private static String id(Bytes key) {
        return HexFormat.of().formatHex(new DataCipher(key.toArray()).id());
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
