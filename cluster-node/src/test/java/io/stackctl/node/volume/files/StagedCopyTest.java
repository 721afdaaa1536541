package io.stackctl.node.volume.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.io.ChildProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StagedCopyTest {
    @TempDir
    private Path root;

    private VolumeDirectory volume;

    @BeforeEach
    void createVolume() throws Exception {
        shell("mkdir -p volume/_data source outside; echo old > volume/_data/old; echo kept > outside/file");
        volume = new VolumeDirectory(root.resolve("volume/_data"));
    }

    @Test
    void theOldDataStaysUntilTheNewIsActivated() throws Exception {
        shell(
                "cd source; mkdir -m 750 a; echo new > a/new; ln -s /nowhere link; echo x > \"$(printf 'not\\377utf8')\"");
        try (var staged = StagedCopy.beside(volume);
                var writer = new ArchiveWriter(staged, volume)) {
            writer.write(archive());
            writer.finish();
            assertThat(staged.seal().summary()).isEqualTo(TreeDigest.of(root.resolve("source")));
            assertThat(volume.path().toFile().list()).containsExactly("old");
            staged.activate(volume);
        }
        assertThat(volume.path().resolve("a/new")).hasContent("new");
        assertThat(volume.path().resolve("old")).doesNotExist();
        assertThat(root.resolve("volume").toFile().list()).containsExactly("_data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chmod 600 a", "mv a b", "echo more >> a", "ln -sfn b link", "mkdir d", "chmod 701 ."})
    void theDigestNoticesEachKindOfDifference(String change) throws Exception {
        shell("cd source; echo a > a; chmod 644 a; ln -s a link");
        var before = TreeDigest.of(root.resolve("source"));
        shell("cd source; " + change);
        assertThat(TreeDigest.of(root.resolve("source"))).isNotEqualTo(before);
    }

    /** The files hold zeros, so that an archive cut off between them ends like a complete one. */
    @Test
    void anArchiveThatIsCutOffAnywhereIsRefused() throws Exception {
        shell("head -c 1024 /dev/zero | tee source/a > source/b; tar -C source --format=ustar -cf test.tar a b");
        var archive = Files.readAllBytes(root.resolve("test.tar"));
        for (int length : List.of(0, 100, 512, 1000, 1536, 2048, 3072)) {
            assertThatThrownBy(() -> extract(Arrays.copyOf(archive, length)), "cut at %d", length)
                    .isInstanceOf(IOException.class);
            assertThat(volume.path().toFile().list()).containsExactly("old");
            assertThat(root.resolve("volume").toFile().list()).containsExactly("_data");
        }
    }

    @Test
    void theAttributesThatMacOsAddsAreSkipped() throws Exception {
        shell("echo a > a; tar --format=posix --pax-option=SCHILY.xattr.com.apple.provenance:=x -cf test.tar a");
        extract(Files.readAllBytes(root.resolve("test.tar")));
        assertThat(volume.path().resolve("a")).hasContent("a");
    }

    @Test
    void otherDataIsRefused() {
        assertThatThrownBy(() -> extract("not an archive\n".repeat(50_000).getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("does not look like a tar archive");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tar -cPf ../test.tar --transform 's,^f$,../../../outside/file,' f",
                "ln -s \"$OUTSIDE\" l; tar -cPf ../test.tar --transform 's,^f$,l/file,' l f",
                "ln -s ../../../outside l; tar -cPf ../test.tar --transform 's,^f$,l/file,' l f",
                "ln -s . a; ln -s a/../../../outside l; tar -cPf ../test.tar --transform 's,^f$,l/new,' a l f",
                "ln f h; tar -cPf ../test.tar --transform \"s,^f$,$OUTSIDE/file,RS\" f h"
            })
    void anArchiveThatPointsOutsideTheVolumeIsRefused(String commands) throws Exception {
        shell("OUTSIDE=$PWD/outside; cd source; echo changed > f; " + commands);
        assertThatThrownBy(() -> extract(Files.readAllBytes(root.resolve("test.tar"))))
                .hasMessageStartingWith("cannot extract the archive");
        assertOutsideIsUntouched();
        assertThat(volume.path().toFile().list()).containsExactly("old");
    }

    @Test
    void anAbsoluteNameIsExtractedInsideTheVolume() throws Exception {
        shell("echo changed > f; tar -cPf test.tar --transform \"s,^f$,$PWD/outside/file,\" f");
        extract(Files.readAllBytes(root.resolve("test.tar")));
        assertOutsideIsUntouched();
        assertThat(Path.of(volume.path().toString() + root.toRealPath(), "outside/file"))
                .hasContent("changed");
    }

    @Test
    void aLinkInTheOldDataIsNotFollowed() throws Exception {
        shell("ln -s $PWD/outside volume/_data/a; mkdir source/a; echo changed > source/a/file");
        extract(archive());
        assertOutsideIsUntouched();
        assertThat(volume.path().resolve("a/file")).hasContent("changed");
    }

    private void assertOutsideIsUntouched() throws IOException {
        assertThat(root.resolve("outside").toFile().list()).containsExactly("file");
        assertThat(root.resolve("outside/file")).hasContent("kept");
        assertThat(Files.getAttribute(root.resolve("outside/file"), "unix:nlink"))
                .isEqualTo(1);
    }

    private void extract(byte[] archive) throws Exception {
        try (var staged = StagedCopy.beside(volume);
                var writer = new ArchiveWriter(staged, volume)) {
            writer.write(archive);
            writer.finish();
            staged.activate(volume);
        }
    }

    private byte[] archive() throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var reader = new ArchiveReader(new VolumeDirectory(root.resolve("source")))) {
            var buffer = new byte[4096];
            for (int length = reader.read(buffer); length > 0; length = reader.read(buffer)) {
                bytes.write(buffer, 0, length);
            }
            reader.finish(false);
        }
        return bytes.toByteArray();
    }

    private void shell(String commands) throws Exception {
        try (var shell = ChildProcess.start(List.of("sh", "-ec", "cd \"$0\"; " + commands, root.toString()))) {
            var result = shell.await();
            assertThat(result.code()).as(result.messages()).isZero();
        }
    }
}
