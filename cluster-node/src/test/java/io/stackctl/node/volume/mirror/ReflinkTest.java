package io.stackctl.node.volume.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.Privileges;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("store")
class ReflinkTest {
    private static final int FILE_BYTES = 16 << 20;

    @Test
    void aMirrorOnXfsSharesTheBlocksOfItsSource(@TempDir Path root) throws Exception {
        assumeTrue(Privileges.canMount(), "requires root");
        String image = root.resolve("image").toString();
        Path disk = Files.createDirectory(root.resolve("disk"));
        Commands.require(List.of("truncate", "-s", "320M", image));
        Commands.require(List.of(Commands.path("mkfs.xfs", "xfsprogs"), "-q", image));
        assumeTrue(Commands.run("mount", "-o", "loop", image, disk.toString()) == 0, "requires loop devices and XFS");
        try (var mirror = new Mirror(Files.createDirectory(disk.resolve("live")), disk.resolve("copy"))) {
            Path file = Files.writeString(disk.resolve("live/file"), "x".repeat(FILE_BYTES));
            long free = Files.getFileStore(disk).getUsableSpace();

            var _ = mirror.update(MirrorPass.Mode.PAUSED, _ -> {});

            assertThat(Files.mismatch(file, disk.resolve("copy/file"))).isEqualTo(-1);
            assertThat(free - Files.getFileStore(disk).getUsableSpace()).isLessThan(FILE_BYTES / 2);
            assertThat(new Scratch(disk).hasReflinks()).isTrue();
        } finally {
            Commands.run("umount", "-l", disk.toString());
        }
    }
}
