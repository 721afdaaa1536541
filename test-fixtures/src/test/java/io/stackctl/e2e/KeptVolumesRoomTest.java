package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.Privileges;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.sync.KeptExpiry;
import io.stackctl.node.volume.sync.KeptVolumes;
import io.stackctl.node.volume.sync.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules and bursts of imports, on a file system with room for a few copies of the volume. */
@Tag("slow")
class KeptVolumesRoomTest {
    private static final int COPY_BYTES = 1 << 20;

    private final Path disk;
    private final DirectoryVolumes engine;
    private final KeptVolumes kept;
    private Instant now = Instant.parse("2027-01-01T03:00:00Z");
    private Duration importTime = Duration.ofMinutes(1);

    KeptVolumesRoomTest(@TempDir Path disk) throws IOException {
        this.disk = disk;
        engine = new DirectoryVolumes(disk);
        kept = new KeptVolumes(engine, "data");
    }

    @BeforeAll
    static void requireRoot() {
        Assumptions.assumeTrue(Privileges.canMount(), "requires root");
    }

    @AfterEach
    void unmount() {
        Commands.require(List.of("umount", disk.toString()));
    }

    @ParameterizedTest
    @CsvSource({"PT24H, PT3H, 2", "PT1H, PT1M, 2", "PT1H, PT40M, 2", "PT55M, PT1M, 2", "PT1H, PT1M, 9"})
    void aScheduledImportKeepsWorking(Duration interval, Duration duration, int copies) throws Exception {
        mountWithRoomFor(copies);
        importTime = duration;
        for (int run = 1; run <= 8; run++) {
            assertThat(tryImport("run " + run)).as("run %d", run).isTrue();
            now = now.plus(interval).minus(duration);
        }

        assertThat(keptData()).isEqualTo(copies == 2 ? List.of("run 7") : List.of("run 5", "run 6", "run 7"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 9})
    void theOriginalSurvivesRepeatsForHours(int copies) throws Exception {
        mountWithRoomFor(copies);
        assertThat(tryImport("wrong")).isTrue();
        for (int repeat = 1; repeat <= 10; repeat++) {
            now = now.plus(Duration.ofMinutes(40));
            assertThat(tryImport("wrong")).as("repeat %d", repeat).isEqualTo(copies > 2);
            assertThat(keptData()).contains("original").hasSizeLessThanOrEqualTo(3);
        }
    }

    @Test
    void repeatingAnImportThatTakesHoursIsABurst() throws Exception {
        mountWithRoomFor(2);
        importTime = Duration.ofHours(3);
        assertThat(tryImport("wrong")).isTrue();
        now = now.plus(Duration.ofMinutes(10));

        assertThat(tryImport("wrong")).isFalse();
        assertThat(keptData()).containsExactly("original");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 9})
    void aMistakeRightAfterAScheduledImportKeepsThatImport(int copies) throws Exception {
        mountWithRoomFor(copies);
        for (String archive : List.of("good", "wrong", "wrong", "wrong", "also wrong", "wrong")) {
            var _ = tryImport(archive);
        }

        assertThat(keptData()).contains("original", "good");
    }

    @Test
    void aCopyStaysDuringItsExportAndWhileTheVolumeIsEmpty() throws Exception {
        mountWithRoomFor(2);
        assertThat(tryImport("first")).isTrue();
        now = now.plus(Duration.ofDays(1));

        try (var expiry = KeptExpiry.begin(kept, () -> now)) {
            assertThat(expiry.expire(_ -> true)).isEmpty();
            Files.move(directory().path().resolve("rows"), disk.resolve("elsewhere"));
            Files.write(disk.resolve("filler"), new byte[COPY_BYTES * 9 / 20]);
            assertThat(expiry.expire(_ -> false)).isEmpty();
        }
    }

    private void mountWithRoomFor(int copies) throws IOException {
        String size = "size=" + (copies * COPY_BYTES + COPY_BYTES / 2);
        Commands.require(List.of("mount", "-t", "tmpfs", "-o", size, "tmpfs", disk.toString()));
        engine.write("data", rows("original"));
    }

    /** Returns false if the disk is full. */
    private boolean tryImport(String archive) throws Exception {
        try (var expiry = KeptExpiry.begin(kept, () -> now);
                var staged = StagedCopy.beside(directory())) {
            var _ = expiry.expire(_ -> false);
            try {
                Files.writeString(Files.createDirectories(staged.data()).resolve("rows"), rows(archive));
            } catch (IOException _) {
                return false;
            }
            now = now.plus(importTime);
            var lineage = new Lineage(List.of(archive));
            String name = expiry.replace(staged, /* isCurrent= */ true, lineage);
            lineage.recordFor(directory().path());
            var _ = expiry.expire(name::equals);
            return true;
        }
    }

    private VolumeDirectory directory() throws IOException {
        return VolumeDirectory.of(engine.find("data").orElseThrow());
    }

    private static String rows(String text) {
        return text + " ".repeat(COPY_BYTES - text.length());
    }

    private List<String> keptData() throws IOException {
        var data = new ArrayList<String>();
        for (var volume : engine.list()) {
            if (!volume.name().equals("data")) {
                data.add(engine.read(volume.name()).strip());
            }
        }
        return data;
    }
}
