package io.stackctl.cli.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;

class SparseCopyTest {
    private static final int SIZE = 700;

    private byte[] copy = new byte[0];

    private static byte[] archive(String... names) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (var name : names) {
                var entry = new TarArchiveEntry(name);
                entry.setSize(SIZE);
                tar.putArchiveEntry(entry);
                tar.write("x".repeat(SIZE).getBytes(StandardCharsets.US_ASCII));
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private Set<String> copy(byte[] archive) throws IOException {
        copy = new byte[archive.length];
        var target = new SparseCopy.Target() {
            @Override
            public void write(ByteBuffer bytes, long offset) {
                bytes.get(copy, (int) offset, bytes.remaining());
            }

            @Override
            public void onProgress(long bytesRead) {}
        };
        return new SparseCopy(new ByteArrayInputStream(archive), target).omitting("old"::equals);
    }

    @Test
    void anUnwantedFileBecomesAHole() throws IOException {
        var archive = archive("old", "new");

        assertThat(copy(archive)).containsExactly("old");
        Arrays.fill(archive, 512, 512 + SIZE, (byte) 0);
        assertThat(copy).isEqualTo(archive);
    }

    @Test
    void whatItDoesNotUnderstandIsCopiedUnchanged() throws IOException {
        for (var archive :
                new byte[][] {archive("long".repeat(50), "old"), Arrays.copyOf(archive("new"), 600), {1, 2}, {}}) {
            assertThat(copy(archive)).isEmpty();
            assertThat(copy).isEqualTo(archive);
        }
    }

    @Test
    void thePathsOfOldAndNewEnginesAreRecognized() {
        var digest = "a".repeat(64);

        assertThat(SavedImage.digestInPath("blobs/sha256/" + digest)).contains(digest);
        assertThat(SavedImage.digestInPath(digest + "/layer.tar")).contains(digest);
        assertThat(SavedImage.digestInPath(digest + "/json")).isEmpty();
    }
}
