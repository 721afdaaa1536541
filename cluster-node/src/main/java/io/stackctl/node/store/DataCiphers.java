package io.stackctl.node.store;

import java.util.Optional;

/** The keys that encrypt data on disk: the current key for new data, and older keys for existing data. */
interface DataCiphers {
    DataCipher current();

    /** Returns empty if the key is unknown. */
    Optional<DataCipher> byId(byte[] id);

    /** Encodes an entry with the given cipher. */
    interface Encoder {
        byte[] encode(DataCipher cipher);
    }

    /** Encodes a log entry with the current key. */
    byte[] seal(long index, Encoder encoder);
}
