package io.stackctl.node.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.wire.ImageConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlobStoreTest {
    private static final byte[] CONTENT = {1, 2, 3, 4};
    private static final String DIGEST = ImageConfig.digestOf(CONTENT);

    @TempDir
    private Path directory;

    private long free = Long.MAX_VALUE;
    private Instant now = Instant.now();
    private BlobStore store;

    @BeforeEach
    void open() {
        store = new BlobStore(directory, () -> free, () -> now);
    }

    private void write(long offset, byte... bytes) throws IOException {
        try (var writer = store.write(DIGEST, offset, 0)) {
            writer.write(bytes);
            writer.finish();
        }
    }

    private byte[] read(long offset) throws IOException, InterruptedException {
        var content = new ByteArrayOutputStream();
        store.read(DIGEST, offset, (bytes, length) -> {
            content.write(bytes, 0, length);
            return true;
        });
        return content.toByteArray();
    }

    @Test
    void aBlobResumesAfterARestartAndIsInvisibleUntilItIsComplete() throws Exception {
        try (var writer = store.write(DIGEST, 0, 4)) {
            writer.write(new byte[] {1, 2});
            assertThatThrownBy(() -> write(2)).hasMessageContaining("another transfer is writing");
        }
        open();
        assertThat(store.size(DIGEST)).isEmpty();
        assertThatThrownBy(() -> write(0, CONTENT)).hasMessageContaining("has changed");

        write(store.partialSize(DIGEST), new byte[] {3, 4});

        assertThat(read(0)).isEqualTo(CONTENT);
        assertThat(read(3)).containsExactly(4);
    }

    @Test
    void bytesThatDoNotMatchTheirDigestAreDiscarded() {
        assertThatThrownBy(() -> write(0, new byte[] {9})).hasMessageContaining("does not match its digest");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aBlobThatIsDamagedOnDiskIsDeletedWhenItIsRead() throws Exception {
        write(0, CONTENT);
        Files.write(directory.resolve(DIGEST), new byte[4]);

        assertThatThrownBy(() -> read(0)).hasMessageContaining("damaged");
        assertThat(store.size(DIGEST)).isEmpty();
    }

    @Test
    void aFullDiskIsRefusedBeforeAndDuringAnUpload() {
        free = BlobLimits.RESERVE_BYTES + 3;

        assertThatThrownBy(() -> store.write(DIGEST, 0, 4)).hasMessageContainingAll("is full", "stackctl image rm");
        assertThatThrownBy(() -> write(0, CONTENT)).hasMessageContaining("is full");
        assertThatThrownBy(() -> store.write(DIGEST, 0, Long.MAX_VALUE)).hasMessageContaining("limit of 32 GiB");
    }

    @Test
    void aPathIsNotADigest() {
        assertThatThrownBy(() -> store.size("../raft")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theBlobOfARemovedImageIsDeletedUnlessAPushHoldsIt() throws Exception {
        write(0, CONTENT);
        now = now.plus(Duration.ofDays(2));
        store.collectGarbage(Set.of(DIGEST));
        store.hold(DIGEST);
        store.collectGarbage(Set.of());
        assertThat(store.size(DIGEST)).isPresent();

        now = now.plus(BlobLimits.HOLD_DURATION).plusSeconds(1);
        store.collectGarbage(Set.of());
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theBlobsOfAnUnfinishedPushAreKeptForADay() throws Exception {
        write(0, CONTENT);
        store.write("0".repeat(64), 0, 0).close();
        now = now.plus(Duration.ofHours(23));
        assertThat(store.garbage(Set.of())).isEmpty();

        now = now.plus(Duration.ofHours(2));
        store.collectGarbage(Set.of());
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void listingGarbageDoesNotShortenTheRetentionOfABlob() throws Exception {
        write(0, CONTENT);
        now = now.plus(BlobLimits.HOLD_DURATION).plusSeconds(1);
        assertThat(store.garbage(Set.of(DIGEST))).isEmpty();
        assertThat(store.garbage(Set.of())).isEmpty();

        store.recordNeeded(Set.of(DIGEST));

        assertThat(store.garbage(Set.of())).containsExactly(directory.resolve(DIGEST));
    }

    @Test
    void removingAnImageMakesRoomOnAFullDisk() throws Exception {
        store = new BlobStore(
                directory,
                () -> BlobLimits.RESERVE_BYTES
                        + CONTENT.length
                        - store.size(DIGEST).orElse(0L),
                () -> now);
        write(0, CONTENT);
        store.recordNeeded(Set.of(DIGEST));
        String next = "0".repeat(64);
        assertThatThrownBy(() -> store.write(next, 0, 4)).hasMessageContaining("stackctl image rm");

        now = now.plus(BlobLimits.HOLD_DURATION).plusSeconds(1);
        store.collectGarbage(Set.of());

        store.write(next, 0, 4).close();
    }
}
