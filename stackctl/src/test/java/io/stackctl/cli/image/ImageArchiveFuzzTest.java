package io.stackctl.cli.image;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.HangLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the fuzzer's seeds and findings, and inputs that are too large for it to find. */
@ExtendWith(HangLimits.class)
class ImageArchiveFuzzTest {
    @ParameterizedTest
    @MethodSource("inputs")
    void anInputIsReadOrRejected(Path input) throws IOException {
        ImageArchiveFuzz.fuzzerTestOneInput(Files.readAllBytes(input));
    }

    static List<Path> inputs() throws IOException {
        try (var files = Files.list(Path.of("src/test/resources/fuzz/image-archive"))) {
            return files.sorted().toList();
        }
    }

    @Test
    void anEndlessChainOfExtendedHeadersIsRejected() {
        var header = new byte[512];
        new TarArchiveEntry("x", TarArchiveEntry.LF_PAX_EXTENDED_HEADER_LC).writeEntryHeader(header);
        var archive = new ByteArrayOutputStream();
        for (int i = 0; i < 40_000; i++) {
            archive.writeBytes(header);
        }
        assertThatThrownBy(() -> new SavedImage(new SeekableInMemoryByteChannel(archive.toByteArray())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("pull or build the image again");
    }
}
