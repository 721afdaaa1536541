package io.stackctl.node.store.transport;

import com.google.protobuf.ByteString;
import java.util.Optional;

/**
 * Re-encrypts snapshot files as they move between managers. Each manager has its own key, so the sender decrypts what
 * only it can decrypt, and the receiver encrypts that again before writing it. In between, the connection is encrypted.
 */
public interface SnapshotTransit {
    /** Transforms an outgoing chunk of a file. Returns empty if this manager cannot read the chunk. */
    Optional<ByteString> outgoing(String file, long offset, ByteString chunk);

    /** Transforms an incoming chunk of a file. Returns empty if it is invalid. */
    Optional<ByteString> incoming(String file, long offset, ByteString chunk);
}
