package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveCodecTest {
    private static final byte[] CONTENT = "hello".getBytes(StandardCharsets.UTF_8);
    private static final Manifest MANIFEST = new Manifest(List.of(
            new ArchiveEntry.Directory(".", 0755),
            new ArchiveEntry.Regular("./é 100%\n", 0600, CONTENT.length, ArchiveCodec.digest(CONTENT)),
            new ArchiveEntry.Link("./link", "./x")));

    @Test
    void anArchiveUnpacksToWhatWasPacked() throws Exception {
        var contents = new ArrayList<String>();

        var read = ArchiveCodec.unpack(
                ArchiveCodec.pack(MANIFEST, List.of(CONTENT)),
                (_, content) -> contents.add(new String(content.readAllBytes(), StandardCharsets.UTF_8)));

        assertThat(read).isEqualTo(MANIFEST);
        assertThat(contents).containsExactly("", "hello", "");
    }

    /** A different text would replace every task that mounts an upload. */
    @Test
    void theManifestHasAFixedText() {
        assertThat(MANIFEST.text()).isEqualTo("""
                stackctl-archive 1
                directory . 755
                file ./%00e9%0020100%0025%000a 600 5 2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824
                link ./link ./x

                """);
    }

    @Test
    void wrongOrTruncatedContentIsRejected() {
        var whole = ArchiveCodec.pack(MANIFEST, List.of(CONTENT));

        assertThatThrownBy(() -> ArchiveCodec.verify(ArchiveCodec.pack(MANIFEST, List.of(new byte[5]))))
                .isInstanceOf(InvalidArchive.class);
        for (int length = 0; length < MANIFEST.text().length() + CONTENT.length; length++) {
            var part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> ArchiveCodec.verify(part)).isInstanceOf(InvalidArchive.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "link ./a /etc/passwd, leaves the archive",
        "link ./a .., leaves the archive",
        "link ./a .;link ./b a/../x, leaves the archive",
        "link ./a .;directory ./a/b 755, outside the archive",
        "directory ./.. 755, outside the archive",
        "directory /etc 755, outside the archive",
        "link ./a b;directory ./a 755, repeated",
        "device ./null 666, not a file",
        "directory ./a 4755, damaged",
        "directory ./%0000 755, damaged",
        "directory ./%00 755, damaged",
        "file ./a 644 999999999 2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824, larger than 256 MiB",
        "file ./a 644 99999999 2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824, larger than 64 MiB"
    })
    void anUnsafeManifestIsRejectedBeforeAnyEntryIsVisited(String lines, String reason) {
        var archive = ("stackctl-archive 1\ndirectory . 755\n" + lines.replace(';', '\n') + "\n\n")
                .getBytes(StandardCharsets.UTF_8);
        var visited = new ArrayList<ArchiveEntry>();

        assertThatThrownBy(() -> ArchiveCodec.unpack(archive, (entry, _) -> visited.add(entry)))
                .isInstanceOf(InvalidArchive.class)
                .hasMessageContaining(reason);
        assertThat(visited).isEmpty();
    }
}
