package io.stackctl.node.volume.mirror;

import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.OpenFile;
import io.stackctl.node.volume.files.SplitMix;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.LongStream;

/**
 * Compares the pages of two nodes. Databases overwrite scattered pages, and rsync searches for each at every byte offset.
 * This is the NH hash with a random key, so it is independent of the checksum that verifies the result.
 */
final class PageHash {
    static final int PAGE_BYTES = 4 << 10;

    /** The part of a file whose checksums fit into one message. */
    static final int SEGMENT_BYTES = 64 << 20;

    private final long[] key;
    private final long[] words = new long[PAGE_BYTES / Long.BYTES];

    interface Visitor {
        void visit(long offset, ByteBuffer page, long checksum) throws IOException, InterruptedException;
    }

    PageHash(long seed) {
        key = LongStream.range(0, words.length)
                .map(index -> SplitMix.hash(SplitMix.hash(seed, index), seed))
                .toArray();
    }

    /** Visits the whole pages of the segment that starts at {@code start}. */
    void forEachPage(OpenFile file, long start, Visitor visitor) throws IOException, InterruptedException {
        long end = Math.min(start + SEGMENT_BYTES, file.status().size());
        for (long offset = start; offset + PAGE_BYTES <= end; ) {
            ByteBuffer block = file.read(offset, end);
            if (block.limit() < PAGE_BYTES) {
                throw new CopyFailure("another process is changing the local copy");
            }
            for (int index = 0; index + PAGE_BYTES <= block.limit(); index += PAGE_BYTES) {
                ByteBuffer page = block.slice(index, PAGE_BYTES);
                visitor.visit(offset, page, of(page));
                offset += PAGE_BYTES;
            }
        }
    }

    private long of(ByteBuffer page) {
        page.order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(words);
        long low = 0;
        long high = 0;
        for (int index = 0; index < words.length; index += 2) {
            long first = words[index] + key[index];
            long second = words[index + 1] + key[index + 1];
            low += first * second;
            high += Math.multiplyHigh(first, second);
        }
        return SplitMix.hash(SplitMix.hash(0, low), high);
    }
}
