package io.stackctl.node.docker.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.DockerObject;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.DockerRuntime;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Damages an engine's files as a power cut does. */
@Tag("e2e")
class DamagedEngineTest {
    private static final Owner OWNER = new Owner(new ClusterId("c"), new NodeId("n"));

    @Test
    void anImageThatWasNotSyncedIsUnpackedAgainOnceItsSourceIsAvailable(@TempDir Path markers) throws Exception {
        try (var engine = TestEngine.start();
                var runtime = new DockerRuntime(URI.create(engine.host()), OWNER)) {
            DockerClient docker = engine.client();
            String container = docker.createContainerCmd(TestImages.BOX)
                    .withCmd("sh", "-c", "echo intact >/file")
                    .withNetworkDisabled(true)
                    .exec()
                    .getId();
            docker.startContainerCmd(container).exec();
            docker.waitContainerCmd(container).start().awaitCompletion();
            docker.commitCmd(container).withRepository("app").withTag("1").exec();
            byte[] archive;
            try (var saved = docker.saveImageCmd("app:1").exec()) {
                archive = saved.readAllBytes();
            }
            docker.removeImageCmd("app:1").exec();
            UnsyncedImages.Transfer load = () -> runtime.images().orElseThrow().load(output -> output.write(archive));
            Path atCut = markers.resolve("at-cut");
            new UnsyncedImages(runtime, markers.resolve("live"), _ -> Files.move(markers.resolve("live"), atCut))
                    .fetch("app:1", load);
            Files.writeString(topLayer(docker).resolve("file"), "");

            var offline = new UnsyncedImages(runtime, atCut, _ -> {});
            assertThat(offline.contains("app:1")).isTrue();
            offline.fetch("app:1", () -> {
                throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the registry is down");
            });
            assertThat(offline.contains("app:1")).isFalse();
            assertThat(runtime.hasImage("app:1")).isTrue();

            new UnsyncedImages(runtime, atCut, _ -> {}).fetch("app:1", load);
            assertThat(topLayer(docker).resolve("file")).hasContent("intact");
            assertThat(atCut).isEmptyDirectory();
        }
    }

    @Test
    void aContainerThatCannotBeInspectedHasFailedAndCanBeRemoved() throws Exception {
        try (var engine = TestEngine.start();
                var runtime = new DockerRuntime(URI.create(engine.host()), OWNER)) {
            DockerClient docker = engine.client();
            String id = docker.createContainerCmd(TestImages.IDLE)
                    .withName("task")
                    .withLabels(Map.of(Labels.CLUSTER, "c", Labels.NODE, "n", Labels.TASK, "t"))
                    .exec()
                    .getId();
            Path layer = upperDirectory(docker.inspectContainerCmd(id).exec())
                    .resolveSibling(".")
                    .normalize();
            Files.move(layer, layer.resolveSibling("lost"));
            assertThatThrownBy(() -> docker.inspectContainerCmd(id).exec()).hasMessageContaining("500");

            ContainerState state = runtime.inspect("task").orElseThrow();
            assertThat(state.condition()).isEqualTo(ContainerState.Condition.DEAD);
            assertThat(state.exitCode()).isNotZero();
            assertThat(state.label(Labels.TASK)).contains("t");

            runtime.remove(id);
            assertThat(runtime.inspect(id)).isEmpty();
        }
    }

    private static Path topLayer(DockerClient docker) {
        return upperDirectory(docker.inspectImageCmd("app:1").exec());
    }

    private static Path upperDirectory(DockerObject inspected) {
        JsonNode driver =
                JsonMapper.shared().valueToTree(inspected.getRawValues()).path("GraphDriver");
        Assumptions.assumeTrue(
                driver.path("Name").asString("").equals("overlay2"), "requires the overlay2 storage driver");
        return Path.of(driver.required("Data").required("UpperDir").asString());
    }
}
