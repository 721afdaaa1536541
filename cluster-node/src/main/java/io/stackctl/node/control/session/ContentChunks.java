package io.stackctl.node.control.session;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.ClusterState;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.wire.DesiredNodeStateCodec;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.ContentMessage;
import io.stackctl.wire.proto.ContentPiece;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Tracks the secrets and configs that remain to be sent to a node. Small ones are sent with the assignments that
 * reference them, and the rest follow in chunks. On a slow link, a message of several megabytes would block all other
 * messages, and the node would look for another manager.
 */
final class ContentChunks {
    /**
     * Maximum bytes in one chunk, and of all secrets and configs in one assignment message. At 25 kB/s, this much
     * arrives before the node gives up on the manager.
     */
    static final int CHUNK_BYTES = 64 << 10;

    private final TreeSet<ContentKey> queued = new TreeSet<>();
    private Optional<Transfer> transfer = Optional.empty();

    private record Transfer(ContentKey key, ByteString content, int offset) {}

    /**
     * Adds secrets and configs to the message as far as they fit, and queues the rest.
     *
     * @param unsent the secrets and configs that the node does not have
     * @param referenced all that its tasks currently need; anything else is dropped from the queue
     */
    void add(
            Assignments.Builder message,
            Collection<ContentKey> unsent,
            Collection<ContentKey> referenced,
            ClusterState state) {
        queued.retainAll(referenced);
        transfer = transfer.filter(current -> referenced.contains(current.key()));
        int remaining = CHUNK_BYTES;
        for (var key : unsent) {
            var content = content(key, state);
            if (content.isPresent() && content.get().size() <= remaining) {
                remaining -= content.get().size();
                message.addContents(ContentMessage.newBuilder()
                        .setKind(DesiredNodeStateCodec.kind(key.kind()))
                        .setId(key.id())
                        .setContent(content.get()));
            } else if (content.isPresent()) {
                queued.add(key);
            }
        }
    }

    private static Optional<ByteString> content(ContentKey key, ClusterState state) {
        return new Contents(state).read(key).map(ByteString::copyFrom);
    }

    boolean isEmpty() {
        return queued.isEmpty() && transfer.isEmpty();
    }

    /** Returns the next chunk to send, or empty if there is none. */
    Optional<ContentPiece> next(ClusterState state) {
        while (transfer.isEmpty() && !queued.isEmpty()) {
            var key = queued.removeFirst();
            transfer = content(key, state).map(content -> new Transfer(key, content, 0));
        }
        return transfer.map(this::nextChunk);
    }

    private ContentPiece nextChunk(Transfer current) {
        var content = current.content();
        int end = Math.min(content.size(), current.offset() + CHUNK_BYTES);
        transfer = end == content.size() ? Optional.empty() : Optional.of(new Transfer(current.key(), content, end));
        return ContentPiece.newBuilder()
                .setKind(DesiredNodeStateCodec.kind(current.key().kind()))
                .setId(current.key().id())
                .setSize(content.size())
                .setOffset(current.offset())
                .setContent(content.substring(current.offset(), end))
                .build();
    }
}
