package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What tasks write to a project's bound directories, through deploys on a real engine. */
@Tag("e2e")
class BoundDirectoriesTest {
    private static final String SERVICE = """
            {image: "%s", command: [sleep, "100000"], network_mode: none, stop_grace_period: 1ms, restart: always, x-drain: 0s,
                deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}, volumes:""".formatted(TestImages.BOX);

    @TempDir
    private Path root = Path.of("");

    private Path write(String name, String content) throws IOException {
        var file = root.resolve("project").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private static String succeed(Installation node, String... arguments) {
        var ended = node.query(arguments);
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.output();
    }

    /** Each argument lists the mounts of one service; the services are named s0, s1 and so on. */
    private void deploy(Installation node, String... mounts) throws IOException {
        var text = new StringBuilder("services:\n");
        for (int i = 0; i < mounts.length; i++) {
            text.append("  s%d: %s [%s]}\n".formatted(i, SERVICE, mounts[i]));
        }
        var file = write("compose.yml", text.toString()).toString();
        succeed(node, "deploy", "--project", "--resolve-image", "never", "--timeout", "2m", "-c", file, "wiki");
    }

    private static String shell(Installation node, String service, String script) {
        return succeed(node, "exec", "wiki_" + service, "--", "sh", "-ec", script);
    }

    @Test
    void writesSurviveWhileTheProjectsFilesFollowTheRevision() throws IOException {
        write("settings/app.conf", "one ");
        var obsolete = write("settings/old.conf", "old ");
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.founded(root, engine.host())) {
            // Earlier versions deployed every writable directory with files like this.
            deploy(node, "{type: bind, source: ./settings, target: /etc/app, x-bind: upload}, ./pages:/pages");
            shell(node, "s0", "printf 'copy ' > /etc/app/own; mkdir /pages/images; printf 'image ' > /pages/images/a");

            write("pages/start.txt", "start ");
            deploy(node, "./settings:/etc/app, ./pages:/pages");
            assertThat(shell(
                            node,
                            "s0",
                            "cat /etc/app/own /pages/images/a /pages/start.txt; printf 'task ' > /etc/app/app.conf"))
                    .isEqualTo("copy image start ");

            write("settings/app.conf", "two ");
            Files.delete(obsolete);
            deploy(
                    node,
                    "./settings:/etc/app, ./pages:/pages",
                    "./pages/images:/images, ./settings/app.conf:/app.conf");
            assertThat(shell(node, "s1", "cat /images/a /app.conf; printf 'inner ' > /images/b"))
                    .isEqualTo("image two ");
            assertThat(shell(node, "s0", "cd /etc/app; cat *.conf .app.conf.saved-1 own /pages/images/b"))
                    .isEqualTo("two task copy inner ");

            succeed(node, "rollback", "wiki");
            assertThat(shell(node, "s0", "cd /etc/app; cat *.conf own")).isEqualTo("one old copy ");

            succeed(node, "rm", "wiki");
            deploy(node, ".:/project");
            assertThat(shell(node, "s0", "cd /project; cat settings/*.conf settings/own pages/images/*"))
                    .isEqualTo("two copy image inner ");

            writesToSingleFilesSurvive(node);
        }
    }

    private void writesToSingleFilesSurvive(Installation node) throws IOException {
        var state = write("../files/state.json", "sent ");
        write("../files/copy", "uploaded ");
        var mounts =
                "../files/acme.json:/acme.json, ../files/state.json:/state.json, {type: bind, source: ../files/copy, target: /copy, x-bind: ";
        deploy(node, mounts + "upload}");
        shell(node, "s0", "printf 'written ' | tee -a /acme.json /state.json /copy");

        Files.delete(state);
        write("../files/acme.json", "local ");
        deploy(node, mounts + "data}");

        assertThat(shell(node, "s0", "cat /acme.json /state.json /copy; stat -c %a /acme.json")
                        .strip())
                .isEqualTo("written sent written uploaded written 600");
    }
}
