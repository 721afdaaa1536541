package io.stackctl.node.io;

import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.file.Path;

/**
 * The space and inodes of a file system that are available to users other than root. Each threshold is the smaller of a
 * percentage and an absolute amount, so that neither a small nor a very large disk raises a false alarm.
 *
 * @param inodes 0 on a file system that allocates inodes dynamically, such as btrfs
 */
public record DiskUsage(long bytes, long freeBytes, long inodes, long freeInodes) {
    private static final int LOW_PERCENT = 10;
    private static final long LOW_BYTES = 2L << 30;
    private static final long LOW_INODES = 50_000;
    private static final int FULL_PERCENT = 2;
    private static final long FULL_BYTES = 128L << 20;
    private static final long FULL_INODES = 2_000;

    public boolean low() {
        return lowOnSpace() || lowOnInodes();
    }

    /** Whether half of the low-disk threshold stays free for the running tasks after that many bytes are written. */
    public boolean keepsReserveAfter(long written) {
        return !new DiskUsage(bytes, 2 * Math.max(0, freeBytes - written), inodes, 2 * freeInodes).low();
    }

    public boolean full() {
        return outOfSpace() || outOfInodes();
    }

    public boolean lowOnSpace() {
        return below(freeBytes, bytes, LOW_PERCENT, LOW_BYTES);
    }

    public boolean lowOnInodes() {
        return below(freeInodes, inodes, LOW_PERCENT, LOW_INODES);
    }

    public boolean outOfSpace() {
        return below(freeBytes, bytes, FULL_PERCENT, FULL_BYTES);
    }

    public boolean outOfInodes() {
        return below(freeInodes, inodes, FULL_PERCENT, FULL_INODES);
    }

    private static boolean below(long free, long total, int percent, long amount) {
        return total > 0 && free >= 0 && free < amount && free * 100.0 < (double) total * percent;
    }

    /** Measures the file system that contains the path. Java's own API does not report inodes. */
    public static DiskUsage of(Path path) throws IOException {
        try (var libc = new Libc()) {
            Libc.Buffer struct = libc.allocate(Statvfs.BYTES);
            if (libc.attempt(Libc.Function.STATVFS, libc.path(path), struct.address()) != 0) {
                throw new IOException("cannot read the free space of " + path);
            }
            LongBuffer fields = struct.bytes().asLongBuffer();
            long block = fields.get(Statvfs.FRSIZE);
            return new DiskUsage(
                    block * fields.get(Statvfs.BLOCKS),
                    block * fields.get(Statvfs.BAVAIL),
                    fields.get(Statvfs.FILES),
                    fields.get(Statvfs.FAVAIL));
        }
    }

    /** The positions of the fields in {@code struct statvfs} on 64-bit Linux. */
    private static final class Statvfs {
        static final int FRSIZE = 1;
        static final int BLOCKS = 2;
        static final int BAVAIL = 4;
        static final int FILES = 5;
        static final int FAVAIL = 7;
        static final int BYTES = 256;

        private Statvfs() {}
    }
}
