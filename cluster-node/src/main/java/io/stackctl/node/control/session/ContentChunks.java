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
     * Maximum bytes in one chunk, and of all secrets and configs in one assignment message. Arrives in time at 25 kB/s.
     */
    static final int PIECE_BYTES = 64 << 10;

    private final boolean taken;
    private final TreeSet<ContentKey> waiting = new TreeSet<>();
    private Optional<Sending> sending = Optional.empty();

    private record Sending(ContentKey key, ByteString content, int offset) {}

    /**
     * Creates an empty queue.
     *
     * @param taken whether the agent supports chunks; if not, everything is sent with the assignments
     */
    ContentChunks(boolean taken) {
        this.taken = taken;
    }

    /**
     * Adds secrets and configs to the message as far as they fit, and queues the rest.
     *
     * @param fresh the secrets and configs that the node does not have
     * @param named all that its tasks currently need; anything else is dropped from the queue
     */
    void add(
            Assignments.Builder message,
            Collection<ContentKey> fresh,
            Collection<ContentKey> named,
            ClusterState state) {
        waiting.retainAll(named);
        sending = sending.filter(current -> named.contains(current.key()));
        int room = taken ? PIECE_BYTES : Integer.MAX_VALUE;
        for (var key : fresh) {
            var content = content(key, state);
            if (content.isPresent() && content.get().size() <= room) {
                room -= content.get().size();
                message.addContents(ContentMessage.newBuilder()
                        .setKind(DesiredNodeStateCodec.kind(key.kind()))
                        .setId(key.id())
                        .setContent(content.get()));
            } else if (content.isPresent()) {
                waiting.add(key);
            }
        }
    }

    private static Optional<ByteString> content(ContentKey key, ClusterState state) {
        return new Contents(state).of(key).map(ByteString::copyFrom);
    }

    boolean isEmpty() {
        return waiting.isEmpty() && sending.isEmpty();
    }

    /** Returns the next chunk to send, or empty if there is none. */
    Optional<ContentPiece> next(ClusterState state) {
        while (sending.isEmpty() && !waiting.isEmpty()) {
            var key = waiting.removeFirst();
            sending = content(key, state).map(content -> new Sending(key, content, 0));
        }
        return sending.map(this::piece);
    }

    private ContentPiece piece(Sending current) {
        var content = current.content();
        int end = Math.min(content.size(), current.offset() + PIECE_BYTES);
        sending = end == content.size() ? Optional.empty() : Optional.of(new Sending(current.key(), content, end));
        return ContentPiece.newBuilder()
                .setKind(DesiredNodeStateCodec.kind(current.key().kind()))
                .setId(current.key().id())
                .setSize(content.size())
                .setOffset(current.offset())
                .setContent(content.substring(current.offset(), end))
                .build();
    }
}
