package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.ScriptedRegistry;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.spec.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A real engine's errors must tell a registry that is down from one that rejects the lookup. */
@Tag("e2e")
class UnavailableRegistryTest {
    private static final String KEPT = "service outage_db keeps its recorded digest";
    private static final String FAILED = "nothing was changed: cannot look up image";

    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    @TempDir
    private Path directory = Path.of("");

    private int builds;

    @Test
    void aNewBuildIsDeployedOnlyIfTheOtherRegistryIsDown() throws IOException {
        try {
            try (var registry = ScriptedRegistry.start()) {
                registry.has("team/db", "1", new Platform("linux", "amd64"), new Platform("linux", "arm64"));
                Files.writeString(directory.resolve("compose.yml"), """
                        services:
                          app: {build: ., deploy: {replicas: 0}}
                          db: {image: "%s/team/db:1", deploy: {replicas: 0}}
                        """.formatted(registry.host()));
                assertThat(deployNewBuild(0)).doesNotContain(KEPT);

                registry.refuses(404, error("MANIFEST_UNKNOWN"));
                assertThat(deployNewBuild(1)).contains(FAILED);
                registry.refuses(404, error("NAME_UNKNOWN"));
                assertThat(deployNewBuild(1)).contains(FAILED);
                registry.refuses(403, error("DENIED"));
                assertThat(deployNewBuild(1)).contains(FAILED);

                registry.refuses(429, error("TOOMANYREQUESTS"));
                assertThat(deployNewBuild(0)).contains(KEPT);
                registry.refuses(503, "<html>No server is available</html>");
                assertThat(deployNewBuild(0)).contains(KEPT);
            }
            assertThat(deployNewBuild(0)).contains(KEPT);
            assertThat(deploy(1)).contains(FAILED);
        } finally {
            var _ = SHARED.host().query("rm", "outage");
        }
    }

    private static String error(String code) {
        return "{\"errors\": [{\"code\": \"%s\", \"message\": \"no\"}]}".formatted(code);
    }

    private String deployNewBuild(int code) throws IOException {
        builds++;
        Files.writeString(
                directory.resolve("Dockerfile"), "FROM " + TestImages.IDLE + "\nLABEL build=" + builds + "\n");
        return deploy(code);
    }

    private String deploy(int code) {
        String file = directory.resolve("compose.yml").toString();
        var ended = SHARED.host()
                .runWith(Map.of("DOCKER_HOST", SHARED.engine().host()), "deploy", "--project", "-c", file, "outage");
        assertThat(ended.code()).as(ended.all()).isEqualTo(code);
        return ended.errors();
    }
}
