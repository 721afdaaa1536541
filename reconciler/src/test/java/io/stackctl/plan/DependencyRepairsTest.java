package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which repairs would change the project files of another service. */
class DependencyRepairsTest {
    private final ServiceSpec running = mounting("conf", "v1");

    @Test
    void newFilesInASharedDirectoryReachTheOtherService() {
        assertThat(DependencyRepairs.replacesFilesOf(running, mounting("conf", "v2"), mounting("conf", "v1")))
                .isTrue();
    }

    @Test
    void newFilesInADirectoryOfItsOwnDoNot() {
        assertThat(DependencyRepairs.replacesFilesOf(running, mounting("conf", "v2"), mounting("site", "v1")))
                .isFalse();
    }

    @Test
    void aSharedDirectoryWithTheSameFilesIsNoObstacle() {
        assertThat(DependencyRepairs.replacesFilesOf(running, mounting("conf", "v1"), mounting("conf", "v1")))
                .isFalse();
    }

    private static ServiceSpec mounting(String directory, String files) {
        String target = "/" + directory;
        var version = new ContentVersion(files).templated(Optional.of(ArchiveConfigs.DRIVER));
        var archive = new FileReference(directory, Optional.of(version), target, "0", "0", ArchiveConfigs.SYNCED);
        ServiceSpec spec = NewService.of("demo_service", "image");
        var volume = new MountSpec.Volume(
                Optional.of("demo_" + directory),
                target,
                false,
                false,
                Optional.empty(),
                Immutable.sorted(Map.of(ArchiveConfigs.SOURCE_LABEL, directory)),
                Optional.empty());
        return spec.withContainer(spec.container().withMounts(List.of(volume)).withFiles(List.of(), List.of(archive)));
    }
}
