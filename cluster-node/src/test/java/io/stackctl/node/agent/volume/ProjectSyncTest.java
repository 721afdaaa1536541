package io.stackctl.node.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectSyncTest {
    @TempDir
    private Path root;

    private Path volume;

    @BeforeEach
    void createVolume() throws IOException {
        volume = Files.createDirectory(root.resolve("volume"));
    }

    /** Each file is {@code PATH=CONTENT} or {@code PATH>LINK TARGET}. */
    private static byte[] archive(String... files) {
        var entries = new TreeMap<String, ArchiveEntry>();
        var contents = new TreeMap<String, byte[]>();
        entries.put(".", new ArchiveEntry.Directory(".", 0755));
        for (var file : files) {
            var parts = file.split("[=>]", 2);
            var path = "./" + parts[0];
            var content = parts[1].getBytes(StandardCharsets.UTF_8);
            if (file.contains(">")) {
                entries.put(path, new ArchiveEntry.Link(path, parts[1]));
            } else {
                entries.put(path, new ArchiveEntry.Regular(path, 0640, content.length, ArchiveCodec.digest(content)));
                contents.put(path, content);
            }
            for (var above = VolumeWriter.parent(path); above.contains("/"); above = VolumeWriter.parent(above)) {
                entries.put(above, new ArchiveEntry.Directory(above, 0755));
            }
        }
        return ArchiveCodec.pack(new Manifest(List.copyOf(entries.values())), List.copyOf(contents.values()));
    }

    private List<String> sync(String... files) throws IOException, InvalidArchive {
        return sync(archive(files));
    }

    private List<String> sync(byte[] archive) throws IOException, InvalidArchive {
        try (var pinned = PinnedFile.of(volume)) {
            var writer = new VolumeWriter(pinned);
            ProjectSync.apply(writer, archive, StoredArchive.Layers.NONE, pinned.owner());
            return writer.savedPaths();
        }
    }

    @Test
    void aRollbackReturnsTheSingleFileThatARunningTaskStillWrites() throws IOException, InvalidArchive {
        syncFile("conf=one");
        try (var mounted = Files.newBufferedWriter(volume.resolve("conf"), StandardOpenOption.APPEND)) {
            syncFile("conf=two", "conf=one");
            syncFile("conf=three", "conf=one", "conf=two");
            assertThat(files(volume)).containsExactly("conf=three");

            syncFile("conf=one", "conf=one");
            mounted.write(" written");
        }

        assertThat(files(volume)).containsExactly("conf=one written");
        assertThat(volume.resolve(SyncJournal.NAME).toFile().list()).containsExactly("current");
    }

    @Test
    void aSingleFileThatNoTaskMountsAnyMoreDoesNotReturn() throws IOException, InvalidArchive {
        syncFile("conf=one");
        write(volume, "conf=written");
        syncFile("conf=two", "conf=one");

        syncFile("conf=one", "conf=two");

        assertThat(files(volume)).containsExactlyInAnyOrder("conf=one", ".conf.saved-1=written");
    }

    /** {@code mounted} are the versions with which the running tasks started. */
    private void syncFile(String file, String... mounted) throws IOException, InvalidArchive {
        try (var pinned = PinnedFile.of(volume)) {
            var archives = Arrays.stream(mounted).map(ProjectSyncTest::archive).toList();
            FileSync.apply(
                    new VolumeWriter(pinned), archive(file), archives, StoredArchive.Layers.NONE, pinned.owner());
        }
    }

    private static void write(Path directory, String... files) throws IOException {
        for (var file : files) {
            var parts = file.split("=", 2);
            Files.createDirectories(directory.resolve(parts[0]).getParent());
            Files.writeString(directory.resolve(parts[0]), parts[1]);
        }
    }

    private static List<String> files(Path directory) throws IOException {
        var files = new ArrayList<String>();
        try (var paths = Files.walk(directory)) {
            for (var path : paths.toList()) {
                var name = directory.relativize(path).toString();
                if (Files.isSymbolicLink(path)) {
                    files.add(name + ">" + Files.readSymbolicLink(path));
                } else if (Files.isRegularFile(path) && !name.startsWith(".stackctl/")) {
                    files.add(name + "=" + Files.readString(path));
                }
            }
        }
        return files;
    }

    @Test
    void theProjectsChangesArriveAndRollBackWhileTheTasksFilesStay() throws Exception {
        String[] first = {"changed=1", "edited=1", "deleted=1", "old/a=1", "gone/a=1", "link>changed", "kind=1"};
        sync(first);
        write(volume, "edited=task", "old/own=task", "own=task");
        Files.delete(volume.resolve("deleted"));

        assertThat(sync("changed=2", "edited=1", "deleted=1", "new/a=2", "link>new", "kind/a=2"))
                .isEmpty();

        assertThat(files(volume))
                .containsExactlyInAnyOrder(
                        "changed=2", "edited=task", "old/own=task", "own=task", "new/a=2", "link>new", "kind/a=2");
        assertThat(volume.resolve("gone")).doesNotExist();
        assertThat(Files.getAttribute(volume.resolve("new/a"), "unix:mode")).isEqualTo(0100640);

        assertThat(sync(first)).isEmpty();
        assertThat(files(volume))
                .containsExactlyInAnyOrder(
                        "changed=1",
                        "edited=task",
                        "old/own=task",
                        "own=task",
                        "old/a=1",
                        "gone/a=1",
                        "link>changed",
                        "kind=1");
    }

    @Test
    void aTasksVersionSurvivesEveryConflict() throws Exception {
        sync("both=1", "removed=1", "kind/a=1");
        write(volume, "both=task", "removed=task", "added=task", "kind/own=task");

        assertThat(sync("both=2", "added=2", "kind=2"))
                .containsExactly("./.added.saved-1", "./.both.saved-1", "./.kind.saved-1");
        write(volume, "both=again");
        sync("both=3");

        assertThat(files(volume))
                .containsExactlyInAnyOrder(
                        "both=3",
                        ".both.saved-1=task",
                        ".both.saved-2=again",
                        "removed=task",
                        ".added.saved-1=task",
                        ".kind.saved-1/own=task");
    }

    @Test
    void linksThatATaskCreatedAreNotFollowed() throws Exception {
        var outside = root.resolve("outside");
        write(outside, "a=1", "b=1");
        sync("directory/a=1", "directory/b=1", "file=1");
        for (var name : List.of("directory", "file", ".stackctl-unfinished")) {
            if (Files.exists(volume.resolve(name))) {
                Files.move(volume.resolve(name), root.resolve(name));
            }
            Files.createSymbolicLink(volume.resolve(name), name.equals("directory") ? outside : outside.resolve("a"));
        }

        sync("directory/a=2", "file=2");
        Files.move(volume.resolve(".stackctl"), root.resolve("journal"));
        Files.createSymbolicLink(volume.resolve(".stackctl"), outside);
        sync("directory/a=2", "file=2");

        assertThat(files(outside)).containsExactlyInAnyOrder("a=1", "b=1");
        assertThat(files(volume)).contains("directory/a=2", "file=2", ".directory.saved-1>" + outside);
    }

    @Test
    void anInterruptedSyncIsCompletedOrUndone() throws Exception {
        sync("a=1", "gone=1", "z=1");
        var second = archive("a=2", "added=2", "z=" + "2".repeat(1000));
        var cutOff = Arrays.copyOf(second, second.length - 9);

        assertThatThrownBy(() -> sync(cutOff)).isInstanceOf(InvalidArchive.class);
        assertThat(files(volume)).containsExactlyInAnyOrder("a=2", "added=2", "z=1");
        assertThat(sync("a=1", "gone=1", "z=1")).isEmpty();
        assertThat(files(volume)).containsExactlyInAnyOrder("a=1", "gone=1", "z=1");

        assertThatThrownBy(() -> sync(cutOff)).isInstanceOf(InvalidArchive.class);
        assertThat(sync(second)).isEmpty();
        assertThat(files(volume)).containsExactlyInAnyOrder("a=2", "added=2", "z=" + "2".repeat(1000));
    }

    @Test
    void aDamagedJournalDestroysNothing() throws Exception {
        sync("same=1", "changed=1", "gone=1");
        write(volume, ".stackctl/current=noise");

        sync("same=1", "changed=2");

        assertThat(files(volume)).containsExactlyInAnyOrder("same=1", "changed=2", ".changed.saved-1=1", "gone=1");
    }

    @Test
    void aMountSourceIsCreatedButNeverReachedThroughALink() throws Exception {
        Files.createSymbolicLink(volume.resolve("link"), root);
        try (var pinned = PinnedFile.of(volume)) {
            var writer = new VolumeWriter(pinned);
            writer.mountSource("a/b").close();

            assertThat(Files.isDirectory(volume.resolve("a/b"), LinkOption.NOFOLLOW_LINKS))
                    .isTrue();
            for (var path : List.of("link", "link/volume", "../volume")) {
                assertThatThrownBy(() -> writer.mountSource(path)).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void theWritesToATasksCopyAreCarriedOver() throws Exception {
        var uploaded = Manifest.read(archive("edited=1", "both=1", "changed=1", "gone=1", "deleted=1"));
        var copy = root.resolve("copy");
        write(copy, "edited=task", "both=task", "changed=1", "gone=1", "own/a=task");
        Files.createSymbolicLink(copy.resolve("link"), root);
        sync("edited=1", "both=2", "changed=2", "deleted=1");

        try (var pinned = PinnedFile.of(volume)) {
            CopyImport.apply(new VolumeWriter(pinned), copy, Optional.of(uploaded), Optional.empty());
        }

        assertThat(files(volume))
                .containsExactlyInAnyOrder(
                        "edited=task", "both=2", ".both.saved-1=task", "changed=2", "own/a=task", "link>" + root);
    }

    @Test
    void anInterruptedImportOfAFileIsCompleted() throws Exception {
        Files.writeString(volume.resolve("settings"), "ta");
        Path copy = Files.writeString(root.resolve("upload"), "task");

        try (var pinned = PinnedFile.of(volume)) {
            CopyImport.apply(new VolumeWriter(pinned), copy, Optional.empty(), Optional.of("settings"));
        }

        assertThat(volume.resolve("settings")).hasContent("task");
    }

    @Test
    void anImportedFileReachesTheTasksThatHaveMountedItAlready() throws Exception {
        Path file = Files.createFile(volume.resolve("settings"));
        Path mounted = Files.createLink(root.resolve("mounted"), file);
        Path copy = Files.writeString(root.resolve("upload"), "task");

        try (var pinned = PinnedFile.of(volume)) {
            CopyImport.apply(new VolumeWriter(pinned), copy, Optional.empty(), Optional.of("settings"));
        }

        assertThat(mounted).hasContent("task");
    }
}
