package io.stackctl.cli.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.wire.ImageConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.junit.jupiter.api.Test;

class SavedImageTest {
    private static final byte[] LAYER = "a layer".getBytes(StandardCharsets.UTF_8);
    private static final String DIGEST = ImageConfig.digestOf(LAYER);

    /** The file {@code a/layer.tar} has the content, and {@code b/layer.tar} is a link to it. */
    private static SavedImage saved(byte[] content, String listed) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            add(tar, "a/layer.tar", content);
            var link = new TarArchiveEntry("b/layer.tar", TarArchiveEntry.LF_SYMLINK);
            link.setLinkName("../a/layer.tar");
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
            add(
                    tar,
                    "c",
                    json("{'os':'linux','architecture':'arm64','rootfs':{'diff_ids':['sha256:" + DIGEST + "']}}"));
            add(tar, "manifest.json", json("[{'Config':'c','Layers':['" + listed + "']}]"));
        }
        return new SavedImage(new SeekableInMemoryByteChannel(bytes.toByteArray()));
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static void add(TarArchiveOutputStream tar, String name, byte[] content) throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    @Test
    void aLayerIsTheSameWhetherItIsPlainLinkedOrCompressed() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(LAYER);
        }

        assertThat(saved(LAYER, "a/layer.tar").open(DIGEST, _ -> {})).hasBinaryContent(LAYER);
        assertThat(saved(LAYER, "b/layer.tar").open(DIGEST, _ -> {})).hasBinaryContent(LAYER);
        assertThat(saved(packed.toByteArray(), "a/layer.tar").open(DIGEST, _ -> {}))
                .hasBinaryContent(LAYER);
    }

    @Test
    void whatCannotBeReadIsRefusedWithARemedy() {
        var zstd = new byte[] {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, 0};

        assertThatThrownBy(() -> saved(zstd, "a/layer.tar").open(DIGEST, _ -> {}))
                .hasMessageContaining("build with gzip");
        assertThatThrownBy(() -> saved(LAYER, "absent")).hasMessageContaining("pull or build the image again");
    }
}
