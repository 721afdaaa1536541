package io.stackctl.node.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.engine.TestRegistry;
import io.stackctl.node.docker.engine.DockerRuntime;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how a real engine and a real registry report authentication errors. */
@Tag("e2e")
class PrivateImagesTest {
    private static final Owner OWNER = new Owner(new ClusterId("c"), new NodeId("n"));

    @TempDir
    private Path directory = Path.of("");

    private static Optional<RegistryLogin> login(String registry, String password) {
        var json = "{\"username\":\"jane\",\"password\":\"%s\",\"serveraddress\":\"%s\"}".formatted(password, registry);
        return Optional.of(
                new RegistryLogin(Base64.getUrlEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void aLoginOpensWhatIsRefusedWithoutOneOrWithAWrongOne() throws Exception {
        try (var engine = TestEngine.start();
                var registry = TestRegistry.start(directory, "jane", "right");
                var runtime = new DockerRuntime(URI.create(engine.host()), OWNER)) {
            var image = registry.push(engine.client(), TestImages.IDLE);
            var right = login(registry.host(), "right");
            var wrong = login(registry.host(), "wrong");

            refuses(() -> runtime.pull(image, Optional.empty()));
            refuses(() -> runtime.pull(image, wrong));
            refuses(() -> runtime.lookUp(image, Optional.empty()));
            refuses(() -> runtime.lookUp(image, wrong));
            assertThat(runtime.hasImage(image)).isFalse();

            var there = runtime.lookUp(image, right).orElseThrow();
            assertThat(there.digest()).startsWith("sha256:");
            runtime.pull(image, right);
            assertThat(runtime.hasImage(image)).isTrue();
            assertThatThrownBy(() -> runtime.pull(registry.host() + "/nothing:1", right))
                    .isInstanceOfSatisfying(
                            RuntimeFailure.class,
                            failure -> assertThat(failure.kind()).isNotEqualTo(RuntimeFailure.Kind.LOGIN));
        }
    }

    private interface Call {
        void make() throws RuntimeFailure;
    }

    private static void refuses(Call call) {
        var failure = Objects.requireNonNull(catchThrowableOfType(RuntimeFailure.class, call::make));
        assertThat(failure.kind()).as(failure.text()).isEqualTo(RuntimeFailure.Kind.LOGIN);
    }
}
