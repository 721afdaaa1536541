package io.stackctl.node.control.api;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OlderClientDeployTest {
    @Test
    void onlyACurrentClientMayReplaceAVolumeWithACopy() {
        var web = SpecBuilder.service("demo_web").build();
        var labels = Immutable.sorted(Map.of(ArchiveConfigs.SOURCE_LABEL, "./addons"));
        var volume = new MountSpec.Volume(
                Optional.of("addons"), "/addons", false, false, Optional.empty(), labels, Optional.empty());
        var running = List.of(web.withContainer(web.container().withMounts(List.of(volume))));
        var copy = new FileReference("files", Optional.empty(), "/addons", "0", "0", ArchiveConfigs.WRITABLE);
        var older = web.withContainer(web.container().withFiles(List.of(), List.of(copy)));
        var current = AnonymousVolumes.withGeneration(older, AnonymousVolumes.FIRST_GENERATION, List.of());

        assertThatThrownBy(() -> DeployRequests.refuseOlderClient(List.of(older), running))
                .hasMessageContaining("would replace volume addons of service demo_web");
        assertThatCode(() -> DeployRequests.refuseOlderClient(List.of(current), running))
                .doesNotThrowAnyException();
    }
}
