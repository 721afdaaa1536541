package io.stackctl.cli.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/** A target of {@code packaging/fuzz}. The output of {@code docker save} is read to its end, or fails with an {@link IOException}. */
public final class ImageArchiveFuzz {

    private ImageArchiveFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        try (var image = new SavedImage(new SeekableInMemoryByteChannel(input))) {
            for (var digest : image.config().layers()) {
                assertThat(image.size(digest)).isBetween(0L, (long) input.length);
                try (var layer = image.open(digest, _ -> {})) {
                    layer.transferTo(OutputStream.nullOutputStream());
                }
            }
        } catch (IOException rejected) {
            assertThat(rejected.getMessage()).isNotBlank();
        }
    }
}
