package io.stackctl.node.docker.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Bytes;
import io.stackctl.fixtures.node.FakeMemoryMount;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.mount.SecretFiles.PlacementResult;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.AssignedFile.Kind;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretFilesTest {
    private static final ContentKey KEY = new ContentKey(Kind.SECRET, "s1");

    @TempDir
    Path directory;

    @Test
    void anotherFileSystemThanOneInMemoryIsRefused() {
        MemoryMount disk = new MemoryMount() {
            @Override
            public boolean mounted(Path path) {
                return false;
            }

            @Override
            public void mount(Path path) {}

            @Override
            public void unmount(Path path) {}
        };

        assertThatThrownBy(() -> SecretFiles.open(directory, disk))
                .isInstanceOf(IOException.class)
                .hasMessage(directory + " is not a dedicated tmpfs, so secrets stored there could be written to disk");
    }

    @Test
    void onlyTheDaemonsUserEntersTheDirectoryOfATask() throws IOException, RuntimeFailure {
        var files = SecretFiles.open(directory, new FakeMemoryMount());

        files.place(
                "t1",
                List.of(file("password", "0400")),
                Optional.of("nameserver 10.0.0.1\n"),
                _ -> content(),
                StoredArchive.Layers.NONE);

        assertThat(Files.getAttribute(directory, "unix:mode")).isEqualTo(0040700);
        assertThat(Files.getAttribute(directory.resolve("t1"), "unix:mode")).isEqualTo(0040700);
        assertThat(Files.getAttribute(directory.resolve("t1/0"), "unix:mode")).isEqualTo(0100400);
        assertThat(Files.getAttribute(directory.resolve("t1/dns/resolv.conf"), "unix:mode"))
                .isEqualTo(0100644);
    }

    @Test
    void aFileWithoutContentWaitsAndOneThatIsThereDoesNot() throws IOException, RuntimeFailure {
        var files = SecretFiles.open(directory, new FakeMemoryMount());
        var wanted = List.of(file("password", "0400"));

        assertThat(files.place("t1", wanted, Optional.empty(), _ -> Optional.empty(), StoredArchive.Layers.NONE))
                .isInstanceOf(PlacementResult.Missing.class);
        files.place("t1", wanted, Optional.empty(), _ -> content(), StoredArchive.Layers.NONE);
        assertThat(files.place("t1", wanted, Optional.empty(), _ -> Optional.empty(), StoredArchive.Layers.NONE))
                .isInstanceOf(PlacementResult.Ready.class);
    }

    @Test
    void aUserThatIsNoNumberIsRefused() throws IOException {
        var files = SecretFiles.open(directory, new FakeMemoryMount());
        var reference = new FileReference("password", Optional.empty(), "password", "www-data", "0", 0400);

        assertThatThrownBy(() -> files.place(
                        "t1",
                        List.of(new AssignedFile(KEY, reference)),
                        Optional.empty(),
                        _ -> content(),
                        StoredArchive.Layers.NONE))
                .isInstanceOf(RuntimeFailure.class)
                .hasMessage("the uid of a secret or config must be a number: www-data");
    }

    @Test
    void removalLeavesNothingAndMayBeRepeated() throws IOException, RuntimeFailure {
        var files = SecretFiles.open(directory, new FakeMemoryMount());
        files.place(
                "t1", List.of(file("password", "0400")), Optional.empty(), _ -> content(), StoredArchive.Layers.NONE);

        files.remove("t1");
        files.remove("t1");

        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "SECRET, password, /run/secrets/password",
        "SECRET, /etc/password, /etc/password",
        "CONFIG, app.conf, /app.conf",
        "CONFIG, /etc/app.conf, /etc/app.conf",
    })
    void aTargetLiesWhereDockerPutsIt(Kind kind, String target, String path) {
        var reference = new FileReference("n", Optional.empty(), target, "0", "0", 0444);

        assertThat(SecretFiles.target(new AssignedFile(new ContentKey(kind, "x"), reference)))
                .isEqualTo(path);
    }

    @Test
    void anArchiveIsUnpackedOnItsOwnFileSystemAndRemovedWithoutFollowingLinks() throws IOException, RuntimeFailure {
        var memory = new FakeMemoryMount();
        var files = SecretFiles.open(directory, memory);
        files.place(
                "t2", List.of(file("password", "0400")), Optional.empty(), _ -> content(), StoredArchive.Layers.NONE);

        var placed = files.place(
                "t1", List.of(archive()), Optional.empty(), _ -> archiveWithLink("target"), StoredArchive.Layers.NONE);

        var root = directory.resolve("t1/0/content");
        assertThat(placed).isEqualTo(new PlacementResult.Ready(List.of(new FileBind(root, "/conf", false))));
        assertThat(Files.getAttribute(root, "unix:mode")).isEqualTo(0040750);
        assertThat(Files.readSymbolicLink(root.resolve("link"))).hasToString("target");
        assertThat(memory.mounted(directory.resolve("t1/0"))).isTrue();

        Files.createSymbolicLink(root.resolve("written"), directory.resolve("t2"));
        files.remove("t1");

        assertThat(memory.mounted(directory.resolve("t1/0"))).isFalse();
        assertThat(files.tasks()).containsExactly("t2");
        assertThat(directory.resolve("t2/0")).exists();
    }

    @Test
    void anArchiveWithALinkThatLeavesItIsRefused() throws IOException {
        var files = SecretFiles.open(directory, new FakeMemoryMount());

        assertThatThrownBy(() -> files.place(
                        "t1",
                        List.of(archive()),
                        Optional.empty(),
                        _ -> archiveWithLink("../t2"),
                        StoredArchive.Layers.NONE))
                .isInstanceOf(RuntimeFailure.class)
                .hasMessage("cannot unpack config /conf: the link ./link leaves the archive");
        assertThat(directory.resolve("t1/0")).isEmptyDirectory();
    }

    private AssignedFile archive() {
        var version = new ContentVersion("1").templated(Optional.of(ArchiveConfigs.DRIVER));
        return new AssignedFile(
                new ContentKey(Kind.CONFIG, "c1"),
                file("/conf", "0644").reference().pinned(version));
    }

    private static Optional<Bytes> archiveWithLink(String target) {
        var manifest =
                new Manifest(List.of(new ArchiveEntry.Directory(".", 0750), new ArchiveEntry.Link("./link", target)));
        return Optional.of(Bytes.of(ArchiveCodec.pack(manifest, List.of())));
    }

    private static Optional<Bytes> content() {
        return Optional.of(Bytes.of(new byte[] {1}));
    }

    private AssignedFile file(String target, String mode) {
        try {
            var uid = Files.getAttribute(directory, "unix:uid").toString();
            var gid = Files.getAttribute(directory, "unix:gid").toString();
            return new AssignedFile(
                    KEY, new FileReference(target, Optional.empty(), target, uid, gid, Integer.parseInt(mode, 8)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
