package io.stackctl.node.agent.link;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.wire.proto.ContentPiece;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/** Reassembles the secrets and configs that a manager sends in chunks, one at a time. */
public final class ContentAssembler {
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private Optional<ContentKey> currentKey = Optional.empty();

    /** Adds a chunk, and returns the complete content if it was the last. */
    public Optional<Bytes> add(ContentKey key, ContentPiece piece) throws LinkBroken {
        if (piece.getOffset() == 0) {
            buffer.reset();
            currentKey = Optional.of(key);
        }
        if (!currentKey.equals(Optional.of(key)) || piece.getOffset() != buffer.size()) {
            throw new LinkBroken("received a chunk of " + key.id() + " out of order");
        }
        buffer.writeBytes(piece.getContent().toByteArray());
        if (buffer.size() < piece.getSize()) {
            return Optional.empty();
        }
        var content = Bytes.of(buffer.toByteArray());
        buffer.reset();
        currentKey = Optional.empty();
        return Optional.of(content);
    }
}
