package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.engine.TestRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Counts the manifest requests of the CI templates' commands at a real registry. Docker Hub counts each GET as a pull. */
@Tag("cluster")
class RegistryRequestsTest {
    private static final String REPOSITORY = "counted/db";

    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    @TempDir
    private Path directory = Path.of("");

    private record Cost(long gets, long heads) {}

    @Test
    void aManifestIsFetchedOnlyWhenItsTagHasMoved() throws IOException {
        try (var registry = TestRegistry.start(directory, "jane", "secret")) {
            var image = push(registry, TestImages.IDLE);
            var context = Files.createDirectories(directory.resolve("app"));
            Files.writeString(context.resolve("Dockerfile"), "FROM " + TestImages.IDLE + "\nCOPY Dockerfile /\n");
            // Without tasks, no pull adds to the counts.
            Files.writeString(directory.resolve("compose.yml"), """
                    services:
                      app: {build: ./app, deploy: {replicas: 0}}
                      db: {image: "%s", deploy: {replicas: 0}}
                    """.formatted(image));

            assertThat(cost(registry, "deploy").gets()).isEqualTo(1);
            var first = deployedImage();
            assertThat(first).startsWith(image + "@sha256:");

            assertThat(cost(registry, "diff")).isEqualTo(new Cost(0, 1));
            assertThat(cost(registry, "deploy")).isEqualTo(new Cost(0, 1));

            push(registry, TestImages.IDLE_2);
            assertThat(cost(registry, "diff").gets()).isEqualTo(1);
            assertThat(cost(registry, "deploy")).isEqualTo(new Cost(0, 1));
            assertThat(deployedImage()).startsWith(image + "@sha256:").isNotEqualTo(first);
        } finally {
            var _ = SHARED.host().query("rm", "counted");
        }
    }

    private static String push(TestRegistry registry, String image) {
        var engine = SHARED.engine().client();
        engine.tagImageCmd(image, REPOSITORY, "1").exec();
        return registry.push(engine, REPOSITORY + ":1");
    }

    private Cost cost(TestRegistry registry, String command) throws IOException {
        long gets = registry.manifestRequests("GET", REPOSITORY);
        long heads = registry.manifestRequests("HEAD", REPOSITORY);
        var arguments = new ArrayList<>(List.of(command, "--project", "--strict-images", "--with-registry-auth"));
        arguments.addAll(List.of("-c", directory.resolve("compose.yml").toString(), "counted"));
        var variables = Map.of(
                "DOCKER_HOST", SHARED.engine().host(),
                "DOCKER_CONFIG", registry.logIn(directory.resolve("docker")).toString());
        var ended = SHARED.host().runWith(variables, arguments.toArray(String[]::new));
        assertThat(ended.code()).as(ended.all()).isZero();
        return new Cost(
                registry.manifestRequests("GET", REPOSITORY) - gets,
                registry.manifestRequests("HEAD", REPOSITORY) - heads);
    }

    private static String deployedImage() {
        return SHARED.host()
                .query("service", "inspect", "--format", "{{.Spec.TaskTemplate.ContainerSpec.Image}}", "counted_db")
                .output();
    }
}
