package io.stackctl.node.volume.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.node.volume.mirror.Scratch;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real engine whose volumes are a separate mount, so that the daemon's own directories are among them. */
@Tag("e2e")
class SeparateVolumesMountTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final String STORE = "stackctl-standby";

    private final TestEngine engine = TestEngine.start();
    private final DockerRuntime runtime =
            new DockerRuntime(URI.create(engine.host()), new Owner(new ClusterId("c1"), NODE));
    private final EngineVolumes volumes = runtime.volumes().orElseThrow();
    private final Path directory = engine.dataRoot().resolve("volumes");

    @BeforeEach
    void mount() {
        Commands.require(List.of("mount", "--bind", directory.toString(), directory.toString()));
    }

    @AfterEach
    void close() {
        runtime.close();
        engine.close();
    }

    @Test
    void noClientCanDeleteOrMountTheStoreOrAScratchDirectory() throws Exception {
        Path copy = SyncStore.of(volumes, NODE).spare("data", "").directory();
        assertThat(copy).startsWith(directory);
        assertThat(docker("volume create " + STORE)).isNotZero();
        try (var scratch = Scratch.create(volumes);
                var lasting = Scratch.createLasting(volumes)) {
            restartEngine();
            for (Path own : List.of(directory.resolve(STORE), scratch.path(), lasting.path())) {
                assertUnreachable(String.valueOf(own.getFileName()));
            }
            assertThat(List.of(copy, scratch.path(), lasting.path())).allMatch(Files::isDirectory);
        }
    }

    @Test
    void aStartingDaemonProtectsAnOlderStoreAndDeletesOldScratchDirectories() throws Exception {
        Files.createDirectories(directory.resolve(STORE, "n1/data/a"));
        String leftover = "stackctl-scratch-" + UUID.randomUUID() + "-1";
        Files.move(Scratch.create(volumes).path(), directory.resolve(leftover));
        Files.deleteIfExists(directory.resolve(STORE, "_data"));
        restartEngine();

        Scratch.deleteLeftovers(volumes);

        assertThat(docker("volume inspect " + leftover)).isNotZero();
        assertThat(directory.resolve(leftover)).doesNotExist();
        assertUnreachable(STORE);
        assertThat(SyncStore.of(volumes, NODE).volumes()).containsExactly("data");
    }

    @Test
    void aUsersVolumeWithTheNameOfTheStoreStaysVisibleAndReceivesNoCopies() throws Exception {
        assertThat(docker("volume create " + STORE)).isZero();
        assertThatThrownBy(() -> SyncStore.of(volumes, NODE).spare("data", "")).hasMessageContaining("reserved name");
        assertThat(volumes.find(STORE)).isPresent();
    }

    private void assertUnreachable(String name) throws Exception {
        assertThat(docker("volume rm " + name)).isNotZero();
        assertThat(docker("run --rm --network none -v " + name + ":/data " + TestImages.BOX + " true"))
                .isNotZero();
        assertThat(docker("volume create unused")).isZero();
        // Up to API 1.41, a prune includes named volumes. Later versions need --all, which older clients lack.
        assertThat(docker("volume prune --force --all") == 0 || docker("volume prune --force") == 0)
                .isTrue();
        assertThat(docker("system df")).isZero();
        assertThat(volumes.list()).isEmpty();
        assertThat(volumes.find(name)).isEmpty();
        assertThatThrownBy(() -> volumes.ensure(name, Map.of(), Map.of())).hasMessageContaining("reserved");
        var _ = docker("volume rm --force " + name);
        assertThat(directory.resolve(name)).isDirectory();
    }

    private void restartEngine() {
        engine.stop();
        engine.boot();
        // An engine that stops detaches its data root, with the mounts that were added while it ran.
        mount();
    }

    private int docker(String arguments) {
        return Commands.run(
                (Commands.path("docker", "docker.io") + " -H " + engine.host() + " " + arguments).split(" ", -1));
    }
}
