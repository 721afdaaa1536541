package io.stackctl.e2e;

import static io.stackctl.e2e.NodeLimitsTest.layer;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.ScriptedRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a real engine against a registry with a token server, whose logins expire. */
@Tag("cluster")
class RegistryTokensTest {
    private static final String STACK = "tokens";
    private static final String SERVICE = "tokens_app";

    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    private final ScriptedRegistry registry = ScriptedRegistry.start();
    private final Installation host = SHARED.host();

    @BeforeEach
    void issueTheFirstLogin() {
        registry.acceptsOnly("ci", "first");
    }

    @AfterEach
    void stop() {
        var _ = host.query("rm", STACK);
        registry.close();
    }

    @Test
    void anExpiredLoginDoesNotBlockAPublicImage() throws IOException {
        registry.hasImage("open/app", "1", layer());
        var file = stackWithoutTasks("open/app:1");
        succeed("first", "deploy", "--with-registry-auth", "-c", file, STACK);
        registry.acceptsOnly("ci", "second");

        assertThat(succeed("first", "deploy", "--strict-images", "-c", file, STACK))
                .contains("is public, and is used without credentials", "stored by an earlier deploy");
        assertThat(registry.manifestFetches()).isEqualTo(1);

        succeed("first", "service", "scale", "--detach", SERVICE + "=1");
        awaitTask("Running");
    }

    @Test
    void aServiceUpdateRenewsAShortLivedLoginWithoutARelease() throws IOException {
        registry.hasImage("private/app", "1", layer());
        var file = stackWithoutTasks("private/app:1");
        succeed("first", "deploy", "--with-registry-auth", "-c", file, STACK);
        registry.acceptsOnly("ci", "second");

        var refused =
                host.runWith(login("first"), "diff", "--with-registry-auth", "--strict-images", "-c", file, STACK);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.errors()).contains("the credentials from DOCKER_AUTH_CONFIG: update or unset");

        succeed("first", "service", "scale", "--detach", SERVICE + "=1");
        awaitTask("stored by an earlier deploy, which came from DOCKER_AUTH_CONFIG");
        renew("second");
        awaitTask("Running");

        var tasks = host.query("ps", "-q", STACK).output();
        var revisions = host.query("history", "-q", STACK);
        assertThat(revisions.code()).as(revisions.all()).isZero();
        registry.acceptsOnly("ci", "third");
        renew("third");
        assertThat(host.query("ps", "-q", STACK).output()).isEqualTo(tasks);
        assertThat(host.query("history", "-q", STACK).output()).isEqualTo(revisions.output());
        // Without the flag, the lookup uses the stored credentials.
        succeed("first", "diff", "--strict-images", "-c", file, STACK);
    }

    @Test
    void anImageOfAnUnknownPlatformIsNotedAndRuns() throws IOException {
        registry.hasOciImage("open/single", "1", layer());
        var file = stackWithoutTasks("open/single:1");

        assertThat(succeed("first", "diff", "--strict-images", "-c", file, STACK))
                .contains("the platform of image " + registry.host() + "/open/single:1 is unknown");
        succeed("first", "deploy", "--strict-images", "-c", file, STACK);
        assertThat(succeed("first", "diff", "-c", file, STACK)).doesNotContain("is unknown");

        succeed("first", "service", "scale", "--detach", SERVICE + "=1");
        awaitTask("Running");
    }

    /** The procedure of the guide. */
    private void renew(String password) {
        for (var service : host.query("services", "-q", STACK).output().lines().toList()) {
            assertThat(succeed(password, "service", "update", "--with-registry-auth", "--detach", service))
                    .doesNotContain("WARNING");
        }
    }

    private void awaitTask(String text) {
        Await.until(
                "a task shows " + text,
                Duration.ofSeconds(40),
                () -> host.query("ps", "--no-trunc", "--format", "{{.CurrentState}} {{.Error}}", STACK)
                        .output()
                        .contains(text));
    }

    private String stackWithoutTasks(String image) throws IOException {
        return host.write("tokens.yml", """
                services:
                  app:
                    image: %s/%s
                    init: true
                    deploy: {replicas: 0, restart_policy: {delay: 1s}}
                """.formatted(registry.host(), image)).toString();
    }

    private String succeed(String password, String... arguments) {
        var ended = host.runWith(login(password), arguments);
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.all();
    }

    private Map<String, String> login(String password) {
        return Map.of(
                "DOCKER_AUTH_CONFIG",
                "{\"auths\": {\"%s\": {\"username\": \"ci\", \"password\": \"%s\"}}}"
                        .formatted(registry.host(), password));
    }
}
