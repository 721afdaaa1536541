package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** A target of {@code packaging/fuzz}. An archive is rejected, or has only verified files below its root. */
public final class ProjectArchiveFuzz {
    private static final Path ROOT = Path.of("root");

    private ProjectArchiveFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        try {
            var _ = ArchiveCodec.verify(input);
            var manifest = ArchiveCodec.unpack(input, _ -> new ByteArrayInputStream(input), ProjectArchiveFuzz::check);
            assertThat(Manifest.read(ArchiveCodec.pack(manifest, List.of()))).isEqualTo(manifest);
        } catch (InvalidArchive rejected) {
            assertThat(rejected.getMessage()).isNotBlank();
        }
    }

    private static void check(ArchiveEntry entry, InputStream content) throws IOException {
        var path = ROOT.resolve(ascii(entry.path())).normalize();
        assertThat(path).startsWithRaw(ROOT);
        switch (entry) {
            case ArchiveEntry.Directory _ -> {}
            case ArchiveEntry.Regular file ->
                assertThat(ArchiveCodec.digest(content.readAllBytes())).isEqualTo(file.digest());
            case ArchiveEntry.Link link ->
                assertThat(path.resolveSibling(ascii(link.target())).normalize())
                        .startsWithRaw(ROOT);
        }
    }

    /** Which other characters a path may have depends on the locale. */
    private static String ascii(String path) {
        return new String(path.getBytes(StandardCharsets.US_ASCII), StandardCharsets.US_ASCII);
    }
}
