package io.stackctl.node.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.MountSpec;
import java.nio.file.Path;
import java.util.Optional;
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
}
