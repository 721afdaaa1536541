package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.sync.KeptVolumes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs root, for a file system with room for two copies of the volume but not for three. */
@Tag("e2e")
class KeptVolumesRoomTest {
    private static final String ROWS = "x".repeat(4 << 20);
    private static final Instant NIGHT = Instant.parse("2027-01-01T03:00:00Z");

    @Test
    void theNextNightsImportMakesRoomForItself(@TempDir Path disk) throws Exception {
        Commands.require(List.of("mount", "-t", "tmpfs", "-o", "size=10m", "tmpfs", disk.toString()));
        try {
            var engine = new DirectoryVolumes(disk);
            engine.write("data", ROWS);
            var kept = new KeptVolumes(engine, "data");
            String name = kept.nameAt(NIGHT);
            try (var staged =
                    StagedCopy.beside(VolumeDirectory.of(engine.find("data").orElseThrow()))) {
                Files.writeString(Files.createDirectories(staged.data()).resolve("rows"), ROWS);
                kept.replace(staged, name, true);
            }
            Instant nextNight = NIGHT.plus(Duration.ofDays(1));

            assertThat(kept.expireAllBut(name)).isEmpty();
            assertThat(kept.makeRoom(NIGHT.plusSeconds(60), _ -> false))
                    .as("after a repeated command")
                    .isEmpty();
            assertThat(kept.makeRoom(nextNight, name::equals))
                    .as("during its export")
                    .isEmpty();
            assertThat(kept.makeRoom(nextNight, _ -> false)).containsExactly(name);
            assertThat(engine.find(name)).isEmpty();
        } finally {
            Commands.require(List.of("umount", disk.toString()));
        }
    }
}
