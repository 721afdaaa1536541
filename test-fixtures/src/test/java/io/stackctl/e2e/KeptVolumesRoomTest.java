package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.sync.HandoverMarker;
import io.stackctl.node.volume.sync.KeptVolumes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs root, for a file system with room for two copies of the volume but not for three. */
@Tag("e2e")
class KeptVolumesRoomTest {
    private static final String ROWS = "x".repeat(4 << 20);
    private static final Instant NIGHT = Instant.parse("2027-01-01T03:00:00Z");
    private static final Instant NEXT_NIGHT = NIGHT.plus(Duration.ofDays(1));

    @TempDir
    private Path disk;

    private DirectoryVolumes engine;
    private KeptVolumes kept;

    @BeforeEach
    void mountDisk() throws Exception {
        Commands.require(List.of("mount", "-t", "tmpfs", "-o", "size=10m", "tmpfs", disk.toString()));
        engine = new DirectoryVolumes(disk);
        engine.write("data", ROWS);
        kept = new KeptVolumes(engine, "data");
    }

    @AfterEach
    void unmountDisk() {
        Commands.require(List.of("umount", disk.toString()));
    }

    @Test
    void theNextNightsImportMakesRoomForItself() throws Exception {
        HandoverMarker.writeImported(directory().path());
        String name = replace();

        assertThat(kept.expireAllBut(name)).isEmpty();
        assertThat(kept.makeRoom(NIGHT.plusSeconds(60), _ -> false))
                .as("after a repeated command")
                .isEmpty();
        assertThat(kept.makeRoom(NEXT_NIGHT, name::equals))
                .as("during its export")
                .isEmpty();
        assertThat(kept.makeRoom(NEXT_NIGHT, _ -> false)).containsExactly(name);
        assertThat(engine.find(name)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportThatMayStillFailDeletesNoUniqueWrites(boolean writtenAfterAnImport) throws Exception {
        if (writtenAfterAnImport) {
            HandoverMarker.writeImported(directory().path());
            engine.write("data", ROWS + "new");
        }
        String name = replace();

        assertThat(kept.makeRoom(NEXT_NIGHT, _ -> false)).isEmpty();
        assertThat(engine.read(name)).startsWith(ROWS);
        assertThat(kept.obstacle()).contains(name);

        engine.remove(name);
        assertThat(kept.obstacle()).isEmpty();
        assertThat(engine.read(replace())).isEqualTo(ROWS);
    }

    private VolumeDirectory directory() throws Exception {
        return VolumeDirectory.of(engine.find("data").orElseThrow());
    }

    private String replace() throws Exception {
        String name = kept.nameAt(NIGHT);
        try (var staged = StagedCopy.beside(directory())) {
            Files.writeString(Files.createDirectories(staged.data()).resolve("rows"), ROWS);
            kept.replace(staged, name, true);
        }
        return name;
    }
}
