package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the laws of {@code SettingLawsTest} for a sample of settings, on a real container. */
@Tag("cluster")
class SettingsOnEngineTest {
    private static final String FILE = """
            services:
              web:
                image: %s
                command: [sleep, "100000"]
                stop_signal: SIGKILL
                x-drain: 0s
                platform: linux
                dns_opt: ["timeout:3"]
                configs: [site]
                volumes: [/a, /b, {type: volume, source: data, target: /data, volume: {labels: {a: b}}}]
                deploy:
                  labels: {tier: front}
                  update_config: {monitor: 100ms}
                  rollback_config: {monitor: 100ms}
            volumes: {data: {}}
            configs: {site: {content: text}}
            """.formatted(TestImages.BOX);

    @TempDir
    private Path root = Path.of("");

    @Test
    void aContainerIsReplacedExactlyWhenThePlanSaysSo() throws Exception {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.founded(root, engine.host())) {
            deploy(node, FILE);
            var first = containerId(node);

            assertChangesNothing(node, FILE.replace("/a, /b", "/b, /a"));
            assertThat(deploy(node, FILE.replace("front", "back"))).contains("tier", "no task restarts");
            assertThat(containerId(node)).isEqualTo(first);

            assertThat(deploy(node, FILE.replace("timeout:3", "timeout:4"))).contains("dns_opt", "1 task replaced");
            var edited = containerId(node);
            assertThat(edited).isNotEqualTo(first);
            assertThat(good(node, "exec", "demo_web", "cat", "/etc/resolv.conf"))
                    .contains("timeout:4");

            good(node, "rollback", "--to", "1", "demo");
            assertThat(containerId(node)).isNotEqualTo(edited);
            assertThat(good(node, "exec", "demo_web", "cat", "/etc/resolv.conf"))
                    .contains("timeout:3");
            assertChangesNothing(node, FILE);
            assertChangesNothing(node, good(node, "export", "demo"));
        }
    }

    private static void assertChangesNothing(Installation node, String text) throws IOException {
        var before = containerId(node);
        good(
                node,
                "diff",
                "--exit-code",
                "--resolve-image",
                "never",
                "-c",
                node.write("stack.yml", text).toString(),
                "demo");
        assertThat(deploy(node, text)).doesNotContain("--prune");
        assertThat(containerId(node)).isEqualTo(before);
    }

    /** Returns the plan that {@code diff} showed beforehand. */
    private static String deploy(Installation node, String text) throws IOException {
        var file = node.write("stack.yml", text).toString();
        var plan = good(node, "diff", "--resolve-image", "never", "-c", file, "demo");
        good(node, "deploy", "--resolve-image", "never", "-c", file, "demo");
        return plan;
    }

    /** The engine uses the short ID as the default hostname. */
    private static String containerId(Installation node) {
        var id = good(node, "exec", "demo_web", "cat", "/etc/hostname").strip();
        assertThat(id).matches("[0-9a-f]{12}");
        return id;
    }

    private static String good(Installation node, String... arguments) {
        var ended = node.query(arguments);
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.output();
    }
}
