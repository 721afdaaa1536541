package io.stackctl.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Slot;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Command;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SourceLabel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComposeHostnameTest {
    private static final Slot FIRST = new Slot.Replica(1);
    private static final MountSpec SOCKET = bind("/var/run/docker.sock", false);

    @Test
    void aClientOfDockerGetsItsIdAsHostNameAndKeepsItsNameInDns() {
        ServiceSpec plain = mounting();
        var command = new Command(
                List.of(),
                List.of(),
                List.of("DOCKER_HOST=tcp://proxy:2375"),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                false,
                Optional.empty());

        assertThat(List.of(
                        mounting(SOCKET),
                        mounting(SOCKET, spreadingFile()),
                        mounting(SOCKET, volume(true), bind("/etc/localtime", true)),
                        plain.withContainer(plain.container().withCommand(command))))
                .allSatisfy(spec -> {
                    assertThat(ComposeIdentity.defaultHostname(spec, FIRST)).isEmpty();
                    assertThat(ComposeIdentity.stableHostname(spec, FIRST)).contains("shop-tool-1");
                });
    }

    @Test
    void aServiceThatMayKeepDataOrHasNoSocketKeepsItsHostName() {
        assertThat(List.of(
                        mounting(),
                        mounting(SOCKET, volume(false)),
                        mounting(SOCKET, bind("/srv/queue", false)),
                        AnonymousVolumes.withGeneration(mounting(SOCKET), 1, List.of("/var/lib/rabbitmq"))))
                .allSatisfy(spec ->
                        assertThat(ComposeIdentity.defaultHostname(spec, FIRST)).contains("shop-tool-1"));
    }

    private static ServiceSpec mounting(MountSpec... mounts) {
        ServiceSpec spec = ProjectLifecycle.withLifecycleLabel(
                SpecBuilder.service("shop_tool").ofStack("shop").build(), false);
        return spec.withContainer(spec.container().withMounts(List.of(mounts)));
    }

    private static MountSpec bind(String path, boolean readOnly) {
        return new MountSpec.Bind(path, path, readOnly, Optional.empty(), false);
    }

    private static MountSpec volume(boolean readOnly) {
        return new MountSpec.Volume(
                Optional.of("shop_data"),
                "/data",
                readOnly,
                false,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty());
    }

    private static MountSpec spreadingFile() {
        var labels = Map.of(SourceLabel.FILE_LABEL, "true", MountSpec.Volume.DISPOSABLE_LABEL, "true");
        return new MountSpec.Volume(
                Optional.of("conf"),
                "/conf",
                false,
                true,
                Optional.of("conf"),
                Immutable.sorted(labels),
                Optional.empty());
    }
}
