package io.stackctl.node.agent.link;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.wire.proto.ContentPiece;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/** Reassembles the secrets and configs that a manager sends in chunks, one at a time. */
public final class ContentAssembler {
    private final ByteArrayOutputStream arrived = new ByteArrayOutputStream();
    private Optional<ContentKey> arriving = Optional.empty();

    /** Adds a chunk, and returns the complete content if it was the last. */
    public Optional<Bytes> add(ContentKey key, ContentPiece piece) throws LinkBroken {
        if (piece.getOffset() == 0) {
            arrived.reset();
            arriving = Optional.of(key);
        }
        if (!arriving.equals(Optional.of(key)) || piece.getOffset() != arrived.size()) {
            throw new LinkBroken("received a chunk of " + key.id() + " out of order");
        }
        arrived.writeBytes(piece.getContent().toByteArray());
        if (arrived.size() < piece.getSize()) {
            return Optional.empty();
        }
        var whole = Bytes.of(arrived.toByteArray());
        arrived.reset();
        arriving = Optional.empty();
        return Optional.of(whole);
    }
}
