package io.stackctl.node.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSocketsTest {
    private final ClusterSockets sockets =
            new ClusterSockets("unix:///srv/engine.sock", Path.of("/run/stackctl/docker.sock"));

    @ParameterizedTest
    @CsvSource({
        "/var/run/docker.sock, true",
        "/run/docker.sock, true",
        "//var/run/./docker.sock, true",
        "/srv/engine.sock, true",
        "/run/stackctl/docker.sock, true",
        "/var/run/stackctl/docker.sock, true",
        "/run/stackctl, false",
        "/var/run, false",
        "/run/user/1000/docker.sock, false",
        "var/run/docker.sock, false"
    })
    void onlyTheEnginesAndTheDaemonsSocketsAreRedirected(String source, boolean redirected) {
        var container = SpecBuilder.service("web").build().container();

        assertThat(sockets.redirects(container, new MountSpec.Bind(source, "/socket", true, Optional.empty(), false)))
                .isEqualTo(redirected);
    }

    @Test
    void theVolumesOfTheImageAreKeptBesideTheSocket(@TempDir Path directory) throws Exception {
        var daemon = directory.resolve("docker.sock");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(daemon));
        }
        // A hard link counts as published, so nothing is mounted.
        var published = Files.createLink(
                Files.createDirectory(directory.resolve("tasks")).resolve("docker.sock"), daemon);
        var plain = SpecBuilder.service("web").build();
        var bind = new MountSpec.Bind(daemon.toString(), "/socket", true, Optional.empty(), false);
        var spec = AnonymousVolumes.withGeneration(
                plain.withContainer(plain.container().withMounts(List.of(bind))), 1, List.of("/data"));
        var mounts = AnonymousVolumes.mounts(spec);
        var definition = new ContainerDefinition(
                "web.1.t1",
                "t1",
                spec,
                spec.labels(),
                List.of(),
                Optional.empty(),
                mounts,
                List.of(),
                new ContainerDefinition.Networking.Predefined("none"));

        assertThat(new ClusterSockets("unix://" + directory.resolve("engine.sock"), daemon)
                        .redirect(definition)
                        .mounts())
                .containsExactly(
                        new MountSpec.Bind(published.toString(), "/socket", true, Optional.of("rslave"), false),
                        mounts.get(1));
    }
}
