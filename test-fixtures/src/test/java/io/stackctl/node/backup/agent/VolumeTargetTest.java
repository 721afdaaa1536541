package io.stackctl.node.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.FakeVolumes;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.wire.proto.VolumeRestore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real engine accepts the {@code size} option only on XFS with project quotas, so this uses a fake one. */
class VolumeTargetTest {
    @Test
    void aVolumeWithAQuotaKeepsItsDirectoryAndIsNeverOverwritten(@TempDir Path root) throws Exception {
        var data = Files.createDirectory(root.resolve("_data"));
        var inode = Files.getAttribute(data, "unix:ino");
        var engine = new FakeVolumes(() -> data);
        engine.ensure("limited", Map.of(), Map.of("size", "1g"));
        var command = VolumeRestore.newBuilder()
                .setName("limited")
                .setDirectory("limited")
                .build();
        var scratch = new Scratch(root);

        try (var restore =
                new StagedRestore(new VolumeTarget(engine, UsedVolumes.NONE, scratch, command), scratch, command)) {
            Files.writeString(
                    Files.createDirectory(root.resolve("copied/limited")).resolve("row"), "saved");
            assertThat(restore.activate()).isEmpty();
            assertThatThrownBy(restore::activate).hasMessageContaining("has a size quota");
        }

        assertThat(data.resolve("row")).hasContent("saved");
        assertThat(Files.getAttribute(data, "unix:ino")).isEqualTo(inode);
    }
}
