package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StoredArchiveTest {
    private final Map<String, String> files = new TreeMap<>(
            Map.of("./a", "password", "./b", "", "./c", "other", "./large", "password".repeat(1 << 19), "./z", "last"));
    private final Map<String, byte[]> blobs = new HashMap<>();

    private InputStream source(ArchiveEntry.Regular file) {
        return new ByteArrayInputStream(bytes(Objects.requireNonNull(files.get(file.path()))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private StoredArchive stored() throws IOException {
        var entries = new ArrayList<ArchiveEntry>(List.of(new ArchiveEntry.Directory(".", 0755)));
        files.forEach((path, text) ->
                entries.add(new ArchiveEntry.Regular(path, 0644, text.length(), ArchiveCodec.digest(bytes(text)))));
        var archive = StoredArchive.of(new Manifest(entries), this::source);
        for (int i = 0; i < archive.image().layers().size(); i++) {
            try (var layer = archive.layer(i, this::source)) {
                blobs.put(archive.image().layers().get(i), layer.readAllBytes());
            }
        }
        return archive;
    }

    private Map<String, String> unpacked(byte[] archive) throws IOException, InvalidArchive {
        var found = new TreeMap<String, String>();
        ArchiveCodec.unpack(
                archive,
                digest -> new ByteArrayInputStream(Objects.requireNonNull(blobs.get(digest))),
                (entry, content) ->
                        found.put(entry.path(), new String(content.readAllBytes(), StandardCharsets.US_ASCII)));
        found.remove(".");
        return found;
    }

    @Test
    void layersAreEncryptedAndUnpackToTheFiles() throws Exception {
        var archive = stored();

        assertThat(unpacked(archive.content()).equals(files)).isTrue();
        assertThat(ArchiveCodec.verify(archive.content())).isEqualTo(archive.version());
        assertThat(ImageConfig.parse(archive.json())).isEqualTo(archive.image());
        blobs.forEach((digest, blob) -> {
            assertThat(ImageConfig.digestOf(blob)).isEqualTo(digest);
            assertThat(new String(blob, StandardCharsets.ISO_8859_1).contains("password"))
                    .isFalse();
        });
    }

    /** Other bytes would replace every task with a large upload, and no deploy could repair a restored cluster. */
    @Test
    void theEncodingIsFixed() throws IOException {
        assertThat(stored().version().value())
                .isEqualTo("stackctl-archive:3bd4e5f7073025ddb619682ea8b54b5708d1eae05e7dbee6c75cf31b8af823a6-stored");
    }

    @Test
    void aChangeLeavesTheOtherLayersAsTheyAre() throws IOException {
        var before = stored().image().layers();
        files.put("./a", "changed");
        var after = stored().image().layers();

        assertThat(after.getFirst()).isNotEqualTo(before.getFirst());
        assertThat(after.subList(1, 3)).isEqualTo(before.subList(1, 3));
    }

    @Test
    void aDamagedLayerOrAnotherManifestIsRejected() throws IOException {
        var archive = stored();
        Objects.requireNonNull(blobs.get(archive.image().layers().getLast()))[0] ^= 1;
        var renamed = new String(archive.content(), StandardCharsets.US_ASCII).replace("./z", "./y");

        assertThatThrownBy(() -> unpacked(archive.content()))
                .isInstanceOf(InvalidArchive.class)
                .hasMessageContaining("./z");
        assertThatThrownBy(() -> ArchiveCodec.verify(bytes(renamed))).isInstanceOf(InvalidArchive.class);
    }

    @Test
    void aFileThatChangesDuringTheUploadFailsIt() throws IOException {
        var archive = stored();
        files.put("./c", "OTHER");

        assertThatThrownBy(() -> archive.layer(0, this::source).readAllBytes()).hasMessageContaining("./c");
    }
}
