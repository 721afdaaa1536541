package io.stackctl.node.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.FakeVolumes;
import io.stackctl.fixtures.node.RandomFiles;
import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.backup.restic.TestRepository;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class StagedRestoreTest {
    @TempDir
    private Path root;

    private Restic restic;
    private Path saved;
    private int volumes;
    private final FakeVolumes engine = new FakeVolumes(this::newMountpoint);
    private final VolumeRestore.Builder command =
            VolumeRestore.newBuilder().setName("data").setDirectory("saved").setSkipSpaceCheck(true);

    @BeforeEach
    void createRepository() throws Exception {
        restic = new Restic(TestRepository.create(root.resolve("repository")));
        saved = Files.createDirectory(root.resolve("saved"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatedRestoreSwapsOnceUnlessTheDataHasChanged(boolean hostDirectory) throws Exception {
        Path data = prepare(hostDirectory);
        String kept = restore(false).orElseThrow();

        assertThat(restore(true)).contains(kept);
        assertThat(locate(kept).resolve("tag")).hasContent("previous");
        assertThat(data.resolve("tag")).hasContent("backup");

        Files.writeString(data.resolve("tag"), "later");
        String second = restore(true).orElseThrow();
        assertThat(locate(second).resolve("tag")).hasContent("later");
        assertThat(data.resolve("tag")).hasContent("backup");
        assertThat(restore(false).orElseThrow()).as("a new restore").isNotIn(kept, second);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSwapThatStoppedHalfwayLeavesNoCopyOfTheBackup(boolean hostDirectory) throws Exception {
        Path data = prepare(hostDirectory);
        FileSystemCalls.exchange(locate(restore(false).orElseThrow()), data);

        String kept = restore(true).orElseThrow();

        assertThat(locate(kept).resolve("tag")).hasContent("previous");
        assertThat(data.resolve("tag")).hasContent("backup");
        assertThat(
                        hostDirectory
                                ? root.resolve("host").toFile().list().length
                                : engine.list().size())
                .isEqualTo(2);
    }

    @Test
    void theRestoreOfANestedDirectoryDoesNotRepeatTheOuterOne() throws Exception {
        Files.createDirectory(saved.resolve("inner"));
        Path data = prepare(true);
        command.addNestedPaths("inner");
        String kept = restore(false).orElseThrow();
        Files.move(data.resolve("inner"), data.resolve("inner.replaced-1"));
        Files.createDirectories(data.resolve("inner/new"));

        assertThat(restore(true)).contains(kept);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVolumeWithoutDataIsFilledOnce(boolean quota) throws Exception {
        engine.ensure("data", Map.of(), quota ? Map.of("size", "1g") : Map.of());
        Files.writeString(saved.resolve("tag"), "backup");
        backup();

        assertThat(restore(false)).isEmpty();
        assertThat(restore(true)).isEmpty();
        assertThat(locate("data").resolve("tag")).hasContent("backup");
    }

    /** Volumes, host directories and the cluster state are all downloaded by this call. */
    @Test
    void resticFindsAByteThatChangesBehindIt() throws Exception {
        // These keep restic busy between writing and verifying the last file.
        for (int file = 0; file < 2000; file++) {
            Files.createFile(saved.resolve("a" + file));
        }
        Files.writeString(saved.resolve("tag"), "backup");
        backup();

        assertThatThrownBy(() -> {
                    // On a busy machine, restic can finish before the byte is planted.
                    for (int attempt = 0; attempt < 20; attempt++) {
                        restoreWithWrongByte(root.resolve("attempt" + attempt));
                    }
                })
                .hasMessageContainingAll("Unexpected content", "saved/tag");
    }

    private void restoreWithWrongByte(Path target) throws Exception {
        Path file = target.resolve("saved/tag");
        var _ = SupervisedWork.call(
                () -> {
                    restic.restore(command.getSnapshot(), List.of("saved"), target);
                    return true;
                },
                () -> {
                    if (Files.exists(file)) {
                        Files.writeString(file, "X", StandardOpenOption.WRITE);
                    }
                });
    }

    @Test
    void randomFilesAreRestoredExactly() throws Exception {
        for (int seed = 0; seed < Integer.getInteger("copies.seeds", 2); seed++) {
            FileSystemCalls.delete(saved);
            var files = new RandomFiles(Files.createDirectory(saved), seed);
            command.setName("data" + seed);
            for (int round = 0; round < 2; round++) {
                files.mutate(30);
                backup();
                var _ = restore(false);
                assertThat(RandomFiles.describe(locate(command.getName())))
                        .as("seed %d", seed)
                        .isEqualTo(RandomFiles.describe(saved));
            }
        }
    }

    private Path prepare(boolean hostDirectory) throws Exception {
        Files.writeString(saved.resolve("tag"), "backup");
        backup();
        engine.create("data", Map.of());
        Path data = hostDirectory ? Files.createDirectories(root.resolve("host/data")) : locate("data");
        command.setHostPath(hostDirectory ? data.toString() : "");
        Files.writeString(data.resolve("tag"), "previous");
        return data;
    }

    private void backup() throws Exception {
        command.setSnapshot(restic.backupChanged(root, List.of("saved"), List.of()));
    }

    private Optional<String> restore(boolean begun) throws Exception {
        var request = command.setBegun(begun).build();
        var cache = new MirrorCache();
        try (var scratch = new Scratch(Files.createTempDirectory(root, "scratch"))) {
            RestoreTarget target = request.getHostPath().isEmpty()
                    ? new VolumeTarget(engine, UsedVolumes.NONE, scratch, request)
                    : new DirectoryTarget(engine, scratch, request.getHostPath(), Path.of(request.getHostPath()));
            try (var restore = new StagedRestore(target, scratch, request)) {
                restore.stage(restic, new RestoreSpace(cache));
                return restore.activate();
            }
        } finally {
            cache.close();
        }
    }

    private Path locate(String name) {
        return Path.of(
                name.startsWith("/") ? name : engine.find(name).orElseThrow().mountpoint());
    }

    private Path newMountpoint() {
        try {
            return Files.createDirectories(root.resolve("volume" + volumes++ + "/_data"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
