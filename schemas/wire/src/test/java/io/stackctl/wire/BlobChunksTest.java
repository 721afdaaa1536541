package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;

class BlobChunksTest {
    @Test
    void onlyChunksThatShrinkAreCompressed() throws DecodeException {
        var zeros = new byte[BlobChunks.MAX_CHUNK_BYTES];
        var noise = new byte[BlobChunks.MAX_CHUNK_BYTES];
        new Random(1).nextBytes(noise);
        var chunks = new BlobChunks(true);

        var small = chunks.next(zeros, zeros.length);
        var plain = chunks.next(noise, noise.length);

        assertThat(small.getData().size()).isLessThan(zeros.length / 100);
        assertThat(BlobChunks.bytes(small)).isEqualTo(zeros);
        assertThat(plain.getInflatedSize()).isZero();
        assertThat(BlobChunks.bytes(plain)).isEqualTo(noise);
    }

    @Test
    void aChunkCannotClaimMoreThanItHasOrThanTheLimit() {
        var chunk = new BlobChunks(true).next(new byte[1000], 1000).toBuilder();

        for (int size : new int[] {-1, 1001, Integer.MAX_VALUE}) {
            assertThatThrownBy(
                            () -> BlobChunks.bytes(chunk.setInflatedSize(size).build()))
                    .isInstanceOf(DecodeException.class);
        }
    }
}
