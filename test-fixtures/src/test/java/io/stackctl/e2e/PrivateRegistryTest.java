package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.engine.TestRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests images that require registry credentials, against a real registry. */
@Tag("e2e")
class PrivateRegistryTest {
    private static final String PASSWORD = UUID.randomUUID().toString();

    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    @TempDir
    static Path directory;

    private static Installation host;
    private static TestRegistry registry;
    private static String first;
    private static String second;

    @BeforeAll
    static void fill() {
        host = SHARED.host();
        registry = TestRegistry.start(directory, "jane", PASSWORD);
        first = registry.push(SHARED.engine().client(), TestImages.IDLE);
        second = registry.push(SHARED.engine().client(), TestImages.IDLE_2);
    }

    @AfterAll
    static void stop() {
        var _ = host.query("rm", "locked");
        registry.close();
    }

    @Test
    void aLoginIsRequestedThenUsedThenKept() throws Exception {
        var refused = deploy(first, Map.of());
        assertThat(refused.code()).as(refused.all()).isEqualTo(4);
        assertThat(refused.errors())
                .contains("cannot resolve the digest of image " + first)
                .contains("cannot pull image " + first)
                .contains("run docker login " + registry.host() + ", then deploy with --with-registry-auth");

        var loggedIn = deploy(first, Map.of("DOCKER_CONFIG", login().toString()), "--with-registry-auth");
        assertThat(loggedIn.code()).as(loggedIn.all()).isZero();
        assertThat(images()).contains(first + "@sha256:");

        var later = deploy(second, Map.of());
        assertThat(later.code()).as(later.all()).isZero();
        assertThat(later.errors()).doesNotContain("--with-registry-auth");
        assertThat(images()).contains(second + "@sha256:");

        assertThat(host.query("service", "inspect", "locked_app").all()).doesNotContain(PASSWORD, encoded());
        assertThat(Files.readString(host.daemonLog())).doesNotContain(PASSWORD, encoded());
    }

    private static Installation.Ended deploy(String image, Map<String, String> variables, String... flags)
            throws IOException {
        host.write("locked.yml", """
                services:
                  app:
                    image: %s
                    deploy:
                      restart_policy: {condition: none}
                      update_config: {monitor: 1s}
                """.formatted(image));
        var arguments = new ArrayList<>(List.of("deploy", "-c", "locked.yml"));
        arguments.addAll(List.of(flags));
        arguments.add("locked");
        return host.runWith(variables, arguments.toArray(String[]::new));
    }

    private static String images() {
        return host.query("ps", "--no-trunc", "--filter", "desired-state=running", "--format", "{{.Image}}", "locked")
                .output();
    }

    /** A configuration directory as written by {@code docker login}. */
    private static Path login() throws IOException {
        return registry.logIn(directory.resolve("docker"));
    }

    private static String encoded() {
        return Base64.getEncoder().encodeToString(("jane:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }
}
