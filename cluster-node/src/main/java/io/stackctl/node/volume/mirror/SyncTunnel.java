package io.stackctl.node.volume.mirror;

import com.google.protobuf.ByteString;
import io.stackctl.wire.ArchiveChecksum;
import java.io.IOException;
import java.io.InputStream;

/**
 * The connection between the two nodes of a sync. One thread may send while another receives. For each volume, the
 * source sends an offer, a section with the file stamps, the pages that the target asks for, and a section with rsync's output.
 */
public interface SyncTunnel {
    ByteString END_OF_SECTION = ByteString.EMPTY;

    void send(ByteString message) throws IOException, InterruptedException;

    ByteString receive() throws IOException, InterruptedException;

    /** Sends the data as it becomes available, and leaves the section open. */
    default void sendAll(InputStream data) throws IOException, InterruptedException {
        var buffer = new byte[ArchiveChecksum.PART_BYTES];
        for (int length = data.read(buffer); length > 0; length = data.read(buffer)) {
            send(ByteString.copyFrom(buffer, 0, length));
        }
    }
}
