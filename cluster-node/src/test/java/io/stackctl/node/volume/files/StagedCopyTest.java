package io.stackctl.node.volume.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.HangLimits;
import io.stackctl.fixtures.node.RandomFiles;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.io.ChildProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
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
            writer.finish(ComparisonProgress.IGNORED);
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

    @ParameterizedTest
    @ValueSource(ints = {0, 500_000, 1_048_575})
    void aWrongByteBehindTheExtractionIsFoundInDataAndInHoles(int offset) throws Exception {
        shell("cd source; echo a > a; truncate -s 1M a; yes | head -c 1M > z; tar --format=posix -Scf ../test.tar a z");
        try (var staged = StagedCopy.beside(volume);
                var writer = new ArchiveWriter(staged, volume)) {
            writer.write(Files.readAllBytes(root.resolve("test.tar")));
            Await.until(
                    "tar has passed the file",
                    Duration.ofSeconds(30),
                    () -> Files.exists(staged.data().resolve("z")));
            plant(staged.data().resolve("a"), offset);
            assertThatThrownBy(() -> writer.finish(ComparisonProgress.IGNORED))
                    .hasMessageContaining("contents of a on disk differ");
        }
        assertThat(volume.path().toFile().list()).containsExactly("old");
    }

    @Test
    void anArchiveThatDiffersFromItsSourceIsRefused() throws Exception {
        shell("echo a > source/a");
        try (var reader =
                new ArchiveReader(new VolumeDirectory(root.resolve("source")), false, ComparisonProgress.IGNORED)) {
            // The archive is one record, which tar writes after it has read the file.
            assertThat(reader.read(new byte[1])).isOne();
            plant(root.resolve("source/a"), 0);
            assertThat(reader.read(new byte[1 << 20])).isPositive();
            assertThatThrownBy(reader::finish).hasMessageContaining("contents of a on disk differ");
        }
    }

    @Test
    void aWrongByteBehindACopyInPlaceIsFound() throws Exception {
        shell("echo a > source/a");
        var staged = StagedCopy.existing(root.resolve("source"));
        staged.copyInto(volume);
        plant(volume.path().resolve("a"), 0);
        assertThatThrownBy(() -> staged.requireCopiedTo(volume)).hasMessageContaining("_data/a differ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v7 a h",
                "ustar a h 0*/0*",
                "gnu -S .",
                "oldgnu -S -V label .",
                "gnu -S -g ../list .",
                "posix -S --pax-option=comment=global .",
                "posix -S --sparse-version=0.0 .",
                "posix -S --sparse-version=0.1 .",
                "gnu a a h",
                "gnu --no-recursion 0* link link/0*",
                "gnu a h; echo newer > a; tar -rf ../test.tar a"
            })
    @ExtendWith(HangLimits.class) // Reading the hole would take longer.
    void everyFormatOfArchiveIsVerified(String arguments) throws Exception {
        shell("""
    cd source; echo a > a; ln a h; long=$(printf %080d 0); mkdir $long; ln -s $long link; echo b > $long/$long
    sparse=$(printf 's+ %%\\377')$long$long
    for i in $(seq 30); do echo $i | dd of="$sparse" bs=50k seek=$i status=none; done
    truncate -s 900G "$sparse"; ln "$sparse" z$long$long; truncate -s 1M hole; touch empty; mkfifo pipe
    tar -cf ../test.tar --format=""" + arguments);
        extract(Files.readAllBytes(root.resolve("test.tar")));
        assertThat(volume.path()).isNotEmptyDirectory().isDirectoryNotContaining("glob:**/old");
    }

    @Test
    void theComparisonReadsNothingOutsideTheVolume() throws Exception {
        shell(
                "cd source; mkdir d; echo kept > d/file; ln -s d l; tar -cf ../test.tar --no-recursion d l l/file; ln -sfn $PWD/../outside l; tar -rf ../test.tar l");
        assertThatThrownBy(() -> extract(Files.readAllBytes(root.resolve("test.tar"))))
                .hasMessageContaining("below the symbolic link l");
    }

    @Test
    void randomFilesAreCopiedExactly() throws Exception {
        Path source = root.resolve("source");
        for (int seed = 0; seed < Integer.getInteger("copies.seeds", 3); seed++) {
            shell("rm -rf source; mkdir source");
            var files = new RandomFiles(source, seed);
            for (int round = 0; round < 2; round++) {
                files.mutate(30);
                extract(archive());
                assertThat(RandomFiles.describe(volume.path()))
                        .as("seed %d", seed)
                        .isEqualTo(RandomFiles.describe(source));
            }
        }
    }

    @Test
    void bothEndsReportProgressWithinOneFile() throws Exception {
        shell("yes | head -c 2M > source/a");
        var read = new AtomicInteger();
        var written = new AtomicInteger();
        try (var reader = new ArchiveReader(new VolumeDirectory(root.resolve("source")), false, read::incrementAndGet);
                var staged = StagedCopy.beside(volume);
                var writer = new ArchiveWriter(staged, volume)) {
            var buffer = new byte[4 << 20];
            writer.write(Arrays.copyOf(buffer, reader.read(buffer)));
            writer.finish(written::incrementAndGet);
        }
        assertThat(read).hasValueGreaterThan(10);
        assertThat(written).hasValueGreaterThan(10);
    }

    @Test
    void aPathThatIsTooLongIsNotReportedAsADifference() {
        assertThatThrownBy(
                        () -> ContentChecksum.read(root.resolve("directory/".repeat(500)), ComparisonProgress.IGNORED))
                .isInstanceOf(FileSystemException.class);
    }

    @Test
    void aFileMayHaveMillionsOfDataRegions() throws Exception {
        // Tar refuses to set the sparse keywords, so they are renamed afterward.
        shell("""
        cd source; n=2100000; { echo $n; seq 0 2 $((2 * n - 1)) | sed 'a1'; } > a
        truncate -s %512 a; yes | tr -d '\\n' | head -c $n >> a
        yes | tr '\\n' '\\0' | head -c $((2 * n)) > expected
        tar --format=posix --pax-option=NEW.sparse.major:=1,NEW.sparse.realsize:=$((2 * n)) -cf ../test.tar a
        """);
        byte[] archive = Files.readString(root.resolve("test.tar"))
                .replace("NEW.", "GNU.")
                .getBytes(StandardCharsets.UTF_8);
        var members = new ArrayList<ArchiveMember>();
        try (var parser = new ArchiveParser(root, members::add)) {
            parser.add(archive, archive.length);
            parser.finish();
        }
        assertThat(members)
                .containsExactly(new ArchiveMember(
                        "/a", "", ContentChecksum.read(root.resolve("source/expected"), ComparisonProgress.IGNORED)));
        assertThat(root).isDirectoryNotContaining("glob:**/stackctl-sparse*");
    }

    private static void plant(Path file, long offset) throws IOException {
        var modified = Files.getLastModifiedTime(file);
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {'X'}), offset);
        }
        Files.setLastModifiedTime(file, modified);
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
            writer.finish(ComparisonProgress.IGNORED);
            staged.activate(volume);
        }
    }

    private byte[] archive() throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var reader =
                new ArchiveReader(new VolumeDirectory(root.resolve("source")), false, ComparisonProgress.IGNORED)) {
            var buffer = new byte[4096];
            for (int length = reader.read(buffer); length > 0; length = reader.read(buffer)) {
                bytes.write(buffer, 0, length);
            }
            reader.finish();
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
