package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release and its uploaded images are named by their commit, with real Git and a whole daemon. */
@Tag("slow")
class CommitNamesTest {
    private static final String FILE = """
            services:
              web:
                image: %s
                network_mode: host
                deploy: {update_config: {monitor: 1ms}}
              worker:
                image: %s
                network_mode: host
                deploy: {update_config: {monitor: 1ms}}
            """;

    @TempDir
    private Path root;

    @Test
    void progressStatusHistoryAndPsNameTheCommit() throws Exception {
        Path file = Files.createDirectories(root.resolve("shop")).resolve("compose.yaml");
        git("init", "-q");
        try (var manager = new LocalDaemon(root, "a")) {
            manager.init();
            String old = upload(manager, 1);
            Files.writeString(file, FILE.formatted(old, old));
            String first = commit("Open the shop");
            manager.good("deploy", "--project", "--keep", "2", "-c", file.toString(), "shop");

            Files.writeString(file, FILE.formatted(upload(manager, 2), old));
            String second = commit("Fix the cart\033[8m\n\nThe body is not shown.");
            git("gc", "-q");
            var deploy = manager.query("deploy", "--project", "-c", file.toString(), "shop");

            assertThat(deploy.err())
                    .contains("revision 1 -> 2 (" + second + " Fix the cart")
                    .doesNotContain("\033", "body");
            assertThat(manager.good("status", "shop")).contains("revision 2, git " + second, ": Fix the cart");
            assertThat(manager.good("history", "shop")).contains("Open the shop", "Fix the cart");
            assertThat(manager.good("ps", "shop"))
                    .containsPattern("shop_web.1 +app \\(git " + second)
                    .containsPattern("shop_worker.1 +app \\(git " + first);
            assertThat(manager.good("ps", "--format", "{{.Image}}", "shop").lines())
                    .containsOnly("stackctl.internal/app:latest");

            Files.writeString(file, FILE.formatted(upload(manager, 3), old));
            commit("Not recorded");
            manager.good("deploy", "--project", "-m", "my own words", "-c", file.toString(), "shop");
            assertThat(manager.good("history", "shop"))
                    .contains("my own words")
                    .doesNotContain("Not recorded", "Open the shop");
            assertThat(manager.good("ps", "shop"))
                    .as("the revision that released the worker's image is gone")
                    .containsPattern("shop_worker.1 +stackctl.internal/app:latest");
        }
    }

    private static String upload(LocalDaemon manager, int seed) throws Exception {
        return ImageReplicationTest.push(manager, "shop", "app", false, new RandomImage(seed))
                .reference();
    }

    /** Returns the commit's ID as the CLI shortens it. */
    private String commit(String message) {
        git("add", "-A");
        git("commit", "-q", "-m", message);
        return git("rev-parse", "HEAD").getFirst().substring(0, 12);
    }

    private List<String> git(String... arguments) {
        var command = new ArrayList<>(List.of(
                "env",
                "GIT_CONFIG_GLOBAL=/dev/null",
                "git",
                "-C",
                root.resolve("shop").toString()));
        command.addAll(List.of("-c", "user.name=test", "-c", "user.email=test@example.com"));
        command.addAll(List.of(arguments));
        return Commands.output(command.toArray(String[]::new));
    }
}
