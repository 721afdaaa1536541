package io.stackctl.wire;

import com.google.protobuf.ByteString;
import io.stackctl.wire.proto.VolumeDigest;
import java.util.zip.CRC32C;

/** Computes the digest of a volume's archive at each end of a transfer. */
public final class ArchiveChecksum {
    /** The size of the parts in which an archive is sent. */
    public static final int PART_BYTES = 256 << 10;

    private final CRC32C crc = new CRC32C();
    private long bytes;

    /** Adds the first {@code length} bytes of the buffer to the checksum, and returns a copy of them for sending. */
    public ByteString add(byte[] buffer, int length) {
        crc.update(buffer, 0, length);
        bytes += length;
        return ByteString.copyFrom(buffer, 0, length);
    }

    /** Adds a received part, and returns its bytes. */
    public synchronized byte[] add(ByteString part) {
        var copy = part.toByteArray();
        crc.update(copy);
        bytes += copy.length;
        return copy;
    }

    public long bytes() {
        return bytes;
    }

    /** {@code tree}: the digest of the volume's file metadata on disk; empty if it was not requested. */
    public synchronized VolumeDigest digest(String tree) {
        return VolumeDigest.newBuilder()
                .setBytes(bytes)
                .setCrc32C((int) crc.getValue())
                .setTree(tree)
                .build();
    }
}
