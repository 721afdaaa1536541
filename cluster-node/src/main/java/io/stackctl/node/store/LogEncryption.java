package io.stackctl.node.store;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.entity.codec.LogEntryDecoder;
import com.alipay.sofa.jraft.entity.codec.LogEntryEncoder;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;

/*
 *   1 byte    envelope format
 *   8 bytes   key ID
 *   8 bytes   index
 *   8 bytes   term
 *   the rest  jraft's encoding of the entry, encrypted, with all of the above as associated data
 */
/**
 * Encrypts each Raft log entry before it is written to disk, bound to its index and term. The key is stored next to the
 * data in a file that only its owner can read. This protects only copies of the log or disk that lack the key: anyone
 * who can read the key can read the log.
 */
final class LogEncryption implements LogEntryCodecFactory {
    private static final byte ENVELOPE_FORMAT = 1;
    private static final int HEADER_BYTES = 1 + DataCipher.ID_BYTES + 2 * Long.BYTES;
    private static final long NOT_OPENING = -1;

    private final DataCiphers keys;
    private final FatalErrors fatalErrors;
    /** The index of the last entry with an unknown key that was read while the storage was opening. */
    private volatile long lastIndexWithUnknownKey = NOT_OPENING;

    LogEncryption(DataCiphers keys, FatalErrors fatalErrors) {
        this.keys = keys;
        this.fatalErrors = fatalErrors;
    }

    /**
     * Called before the storage opens, during which it reads entries. jraft advances the start of the log first and
     * deletes the earlier entries later. A manager killed in between still has configuration entries before the start
     * of the log, and jraft reads them at the next start, when their key may be gone. They can be ignored, because the
     * snapshot has their contents.
     */
    void beforeOpen() {
        lastIndexWithUnknownKey = 0;
    }

    /** Called once the storage is open. From {@code firstIndex} on, every entry must have a known key. */
    void afterOpen(long firstIndex) {
        long last = lastIndexWithUnknownKey;
        lastIndexWithUnknownKey = NOT_OPENING;
        if (last >= firstIndex) {
            throw fatalErrors.reportAndWrap(noKey(last));
        }
    }

    @Override
    public LogEntryEncoder encoder() {
        var plain = LogEntryV2CodecFactory.getInstance().encoder();
        return entry ->
                keys.seal(entry.getId().getIndex(), cipher -> encode(cipher, entry.getId(), plain.encode(entry)));
    }

    private static byte[] encode(DataCipher cipher, LogId id, byte[] entry) {
        var header = ByteBuffer.allocate(HEADER_BYTES)
                .put(ENVELOPE_FORMAT)
                .put(cipher.id())
                .putLong(id.getIndex())
                .putLong(id.getTerm())
                .array();
        var sealed = cipher.seal(header, entry);
        return ByteBuffer.allocate(HEADER_BYTES + sealed.length)
                .put(header)
                .put(sealed)
                .array();
    }

    /**
     * Throws where jraft's own decoders return null, because jraft would only log an unreadable configuration entry and
     * continue.
     */
    @Override
    public LogEntryDecoder decoder() {
        var plain = LogEntryV2CodecFactory.getInstance().decoder();
        return bytes -> {
            try {
                return decode(bytes, plain);
            } catch (StoreException unreadable) {
                throw fatalErrors.reportAndWrap(unreadable);
            }
        };
    }

    private LogEntry decode(byte[] bytes, LogEntryDecoder plain) throws StoreException {
        if (bytes.length < HEADER_BYTES) {
            throw new StoreException("a Raft log entry is damaged: it has only " + bytes.length + " bytes");
        }
        var buffer = ByteBuffer.wrap(bytes);
        int envelope = Byte.toUnsignedInt(buffer.get());
        if (envelope > ENVELOPE_FORMAT) {
            throw new StoreException("the Raft log was written by a newer version of stackctl (envelope " + envelope
                    + "): upgrade this node");
        }
        var key = new byte[DataCipher.ID_BYTES];
        buffer.get(key);
        long index = buffer.getLong();
        long term = buffer.getLong();
        var cipher = keys.byId(key);
        if (envelope == ENVELOPE_FORMAT && cipher.isEmpty() && lastIndexWithUnknownKey != NOT_OPENING) {
            lastIndexWithUnknownKey = Math.max(lastIndexWithUnknownKey, index);
            return new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
        }
        if (envelope < ENVELOPE_FORMAT || cipher.isEmpty()) {
            throw noKey(index);
        }
        var entry =
                cipher.get().open(Arrays.copyOf(bytes, HEADER_BYTES), buffer).map(plain::decode);
        if (entry.isEmpty()
                || entry.get().getId().getIndex() != index
                || entry.get().getId().getTerm() != term) {
            throw new StoreException("Raft log entry " + index + " is damaged. " + StoreException.REPLACE_DATA);
        }
        return entry.get();
    }

    private static StoreException noKey(long index) {
        return new StoreException("Raft log entry " + index
                + " is damaged or was encrypted with a key that is not in the key file: restore the whole data "
                + "directory from a single copy");
    }
}
