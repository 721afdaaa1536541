package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.ScriptedRegistry;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.spec.Platform;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * When the registry does not reveal whether there is a newer image, the output must never claim that nothing changed.
 */
@Tag("e2e")
class RegistryMessagesTest {
    private static final String UNKNOWN = "cannot check for a newer image";

    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    private static Installation host;
    private static ScriptedRegistry registry;
    private static String image;
    private static String file;

    @BeforeAll
    static void deploy() throws IOException {
        host = SHARED.host();
        registry = ScriptedRegistry.start();
        image = registry.host() + "/team/app:latest";
        // The node already has the image from an earlier pull.
        SHARED.engine()
                .client()
                .tagImageCmd(TestImages.IDLE, registry.host() + "/team/app", "latest")
                .exec();
        file = host.write(
                        "words.yml",
                        "services:\n  app:\n    image: " + image + "\n    deploy: {update_config: {monitor: 1s}}\n")
                .toString();
        registry.refuses(404, error("MANIFEST_UNKNOWN", "manifest unknown"));
        var first = host.run("deploy", "-c", file, "words");
        assertThat(first.code()).as(first.all()).isZero();
        assertThat(first.errors())
                .contains("WARNING: cannot resolve the digest of image " + image
                        + " for service words_app: manifest unknown")
                .contains(UNKNOWN);
    }

    @AfterAll
    static void stop() {
        var _ = host.query("rm", "words");
        registry.close();
    }

    private static String error(String code, String message) {
        return "{\"errors\": [{\"code\": \"%s\", \"message\": \"%s\"}]}".formatted(code, message);
    }

    @Test
    void aRegistryThatGivesNothingIsQuotedAndNothingIsCalledUnchanged() {
        registry.refuses(429, error("TOOMANYREQUESTS", "You have reached your pull rate limit"));
        unchecked("You have reached your pull rate limit", UNKNOWN);
        registry.refuses(503, "<html>\n<body><h1>No server is available</h1>" + "<p>sorry</p>".repeat(500) + "</html>");
        unchecked("unexpected HTTP status: 503", UNKNOWN);
        registry.refuses(200, "{\"not\": \"a manifest\"}");
        unchecked(UNKNOWN);
        registry.fallsSilent();
        unchecked("no response within 60 s", UNKNOWN);
    }

    @Test
    void aRegistrysRequestForOtherCredentialsLeadsToTheRemedy() {
        var remedy = "run docker login " + registry.host() + ", then deploy with --with-registry-auth";
        for (var message : List.of("denied", "Your authorization token has expired. Reauthenticate and try again.")) {
            registry.refuses(403, error("DENIED", message));
            unchecked("denied: " + message.replaceFirst("\\.$", "; "), remedy);
        }
        registry.refuses(401, error("UNAUTHORIZED", "authentication required"));
        unchecked(remedy);
    }

    private static void unchecked(String... words) {
        // Beside the deploy, because each waits a minute for a silent registry.
        var diff = CompletableFuture.supplyAsync(() -> host.query("diff", "-c", file, "words"));
        var ended = host.query("deploy", "-c", file, "words");
        assertThat(ended.code()).as(ended.all()).isZero();
        assertThat(ended.errors())
                .contains("service words_app")
                .contains(words)
                .contains("no known changes: could not check the image of words_app");
        assertThat(ended.errors().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(700));
        assertThat(diff.join().output()).contains("no known changes").contains(words);
    }

    @Test
    void anImageForOtherHostsIsNotPlacedHere() throws IOException {
        registry.responds();
        // The second entry is not a platform but an attestation manifest.
        registry.has("team/elsewhere", "1", new Platform("linux", "s390x"), new Platform("unknown", "unknown"));
        var elsewhere =
                host.write("elsewhere.yml", "services:\n  app:\n    image: " + registry.host() + "/team/elsewhere:1\n");
        var refused = host.query("deploy", "-c", elsewhere.toString(), "elsewhere");
        assertThat(refused.code()).as(refused.all()).isEqualTo(6);
        assertThat(refused.errors()).contains("the image does not run on linux/");
    }

    @Test
    void anImageThatWasBuiltAgainUnderItsNameIsReported() throws IOException {
        var engine = SHARED.engine().client();
        engine.tagImageCmd(TestImages.IDLE, "local/moved", "dev").exec();
        var moved = host.write(
                        "moved.yml",
                        "services:\n  app: {image: 'local/moved:dev', deploy: {update_config: {monitor: 1s}}}\n")
                .toString();
        var first = host.query("deploy", "-c", moved, "moved");
        assertThat(first.code()).as(first.all()).isZero();
        assertThat(first.errors()).doesNotContain("--force");

        engine.tagImageCmd(TestImages.IDLE_2, "local/moved", "dev").exec();
        Await.until(
                "a deploy warns about the older image",
                Duration.ofMinutes(2),
                () -> host.query("deploy", "-c", moved, "moved").errors().contains("older image"));
        var second = host.query("deploy", "-c", moved, "moved");
        assertThat(second.code()).as(second.all()).isZero();
        assertThat(second.errors())
                .contains("service moved_app: a task runs an older image than the one now tagged local/moved:dev")
                .contains("to replace it, run stackctl service update --force moved_app");

        var replaced = host.query("service", "update", "--force", "moved_app");
        assertThat(replaced.code()).as(replaced.all()).isZero();
        assertThat(host.query("deploy", "-c", moved, "moved").errors()).doesNotContain("--force");
        assertThat(host.query("rm", "moved").code()).isZero();
    }

    @Test
    void servicesByThemselvesWarnLikewise() {
        registry.refuses(403, error("DENIED", "denied"));
        var warning = "WARNING: cannot resolve the digest of image " + image + " for service ";
        var created = host.query("service", "create", "--name", "alone", "--detach", image);
        assertThat(created.code()).as(created.all()).isZero();
        assertThat(created.errors()).contains(warning + "alone: ");
        var updated = host.query("service", "update", "--detach", "--image", image, "alone");
        assertThat(updated.code()).as(updated.all()).isZero();
        assertThat(updated.errors()).contains(warning + "alone: ");
        assertThat(host.query("service", "rm", "alone").code()).isZero();
    }
}
