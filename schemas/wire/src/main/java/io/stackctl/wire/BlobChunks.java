package io.stackctl.wire;

import com.google.protobuf.ByteString;
import io.stackctl.wire.proto.BlobChunk;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Converts the bytes of one blob to chunks and back. Chunks are compressed separately, so a transfer can resume at any offset. */
public final class BlobChunks {
    public static final int MAX_CHUNK_BYTES = 256 << 10;

    /** How many chunks are sent uncompressed after a chunk that did not compress well. */
    private static final int CHUNKS_TO_SKIP = 15;

    private final boolean compress;
    private int skip;

    public BlobChunks(boolean compress) {
        this.compress = compress;
    }

    /** Returns the next chunk. {@code length} is at most {@link #MAX_CHUNK_BYTES}. */
    public BlobChunk next(byte[] bytes, int length) {
        if (compress && skip-- <= 0) {
            var compressed = new byte[length - length / 10];
            try (var deflater = new Deflater(Deflater.BEST_SPEED, true)) {
                deflater.setInput(bytes, 0, length);
                deflater.finish();
                int size = deflater.deflate(compressed);
                if (deflater.finished()) {
                    skip = 0;
                    return BlobChunk.newBuilder()
                            .setData(ByteString.copyFrom(compressed, 0, size))
                            .setInflatedSize(length)
                            .build();
                }
            }
            skip = CHUNKS_TO_SKIP;
        }
        return BlobChunk.newBuilder()
                .setData(ByteString.copyFrom(bytes, 0, length))
                .build();
    }

    public static byte[] bytes(BlobChunk chunk) throws DecodeException {
        int size = chunk.getInflatedSize();
        if (size < 0 || size > MAX_CHUNK_BYTES || chunk.getData().size() > MAX_CHUNK_BYTES) {
            throw new DecodeException("a chunk of a layer exceeds " + MAX_CHUNK_BYTES + " bytes");
        }
        if (size == 0) {
            return chunk.getData().toByteArray();
        }
        var bytes = new byte[size];
        try (var inflater = new Inflater(true)) {
            inflater.setInput(chunk.getData().toByteArray());
            if (inflater.inflate(bytes) != size) {
                throw new DecodeException("a compressed chunk of a layer is truncated");
            }
            return bytes;
        } catch (DataFormatException damaged) {
            throw new DecodeException("a compressed chunk of a layer is damaged", damaged);
        }
    }
}
