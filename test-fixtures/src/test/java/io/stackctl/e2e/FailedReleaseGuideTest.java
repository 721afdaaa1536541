package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands under "Find the cause and roll back" in docs/guides/undo-a-release.md. */
@Tag("e2e")
class FailedReleaseGuideTest {
    @Test
    void theCommandsExplainAndUndoABadVersionOfASingleReplica(@TempDir Path root) throws IOException {
        Matcher section = Pattern.compile("(?s)## Find the cause and roll back\\s+```sh\n(.*?)```")
                .matcher(Files.readString(Path.of("..", "docs", "guides", "undo-a-release.md")));
        assertThat(section.find()).isTrue();
        String file =
                "services: {web: {image: '" + TestImages.BOX + "', stop_grace_period: 0s, command: [sh, -c, '%s']}}";
        String deploy = "stackctl deploy --resolve-image never -c shop.yml shop";
        try (var engine = TestEngine.start();
                var node = Installation.alone(root, engine.host())) {
            node.write("shop.yml", file.formatted("sleep 600"));
            assertThat(node.shell("stackctl swarm init " + node.initOptions() + " && " + deploy)
                            .code())
                    .isZero();
            node.write("shop.yml", file.formatted("echo no such table; exit 9"));
            assertThat(node.shell(deploy + " --on-failure pause").code()).isEqualTo(4);

            var codes = new ArrayList<Integer>();
            var output = new StringBuilder();
            for (String command : section.group(1).lines().toList()) {
                var result = node.shell(command);
                codes.add(result.code());
                output.append(result.all());
            }

            assertThat(codes).as("%s", output).containsExactly(4, 0, 0, 0);
            assertThat(output).containsSubsequence("exit 9", "| no such table", "converged");
            assertThat(node.shell("stackctl status shop").all()).contains("converged", "1/1");
        }
    }
}
