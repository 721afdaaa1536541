package io.stackctl.node.volume.files;

import java.nio.ByteBuffer;
import java.time.Instant;

/** A file's metadata. {@code specialDevice} is what a device file refers to, encoded for {@code mknod}. */
public record FileStatus(
        int links,
        int uid,
        int gid,
        int mode,
        long inode,
        long size,
        long allocatedBytes,
        long birthNanos,
        Instant ctime,
        long mtimeSeconds,
        int mtimeNanos,
        long specialDevice,
        long device) {
    private static final int TYPE_MASK = 0170000;

    /** Decodes {@code struct statx}, which has the same layout on every architecture. */
    static FileStatus read(ByteBuffer struct) {
        long major = struct.getInt(128);
        long minor = struct.getInt(132);
        return new FileStatus(
                struct.getInt(16),
                struct.getInt(20),
                struct.getInt(24),
                struct.getChar(28),
                struct.getLong(32),
                struct.getLong(40),
                512 * struct.getLong(48),
                struct.getLong(80) * 1_000_000_000 + struct.getInt(88),
                Instant.ofEpochSecond(struct.getLong(96), struct.getInt(104)),
                struct.getLong(112),
                struct.getInt(120),
                (minor & 0xff) | (major << 8) | ((minor >> 8) << 20),
                struct.getLong(136));
    }

    public boolean isDirectory() {
        return (mode & TYPE_MASK) == 0040000;
    }

    public boolean isRegular() {
        return (mode & TYPE_MASK) == 0100000;
    }

    public boolean isSymbolicLink() {
        return (mode & TYPE_MASK) == 0120000;
    }

    public boolean isSticky() {
        return (mode & 01000) != 0;
    }

    public int permissions() {
        return mode & ~TYPE_MASK;
    }

    /** A hash that all hard links of a file share. The birth time, where there is one, reveals a reused inode number. */
    public long identity() {
        return SplitMix.hash(SplitMix.hash(SplitMix.hash(0, device), inode), birthNanos);
    }

    /** A hash that changes when the file is modified or replaced. */
    public long version() {
        long hash = identity();
        for (long field :
                new long[] {ctime.getEpochSecond(), ctime.getNano(), mtimeSeconds, mtimeNanos, size, mode, links}) {
            hash = SplitMix.hash(hash, field);
        }
        return hash;
    }
}
