package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/guides/first-stack.md in a shell and compares their output with what the page shows. Only the ports
 * and the address pool differ from the page, so that other tests can run at the same time.
 */
@Tag("e2e")
class TutorialTest {
    private static final Path PAGE = Path.of("..", "docs", "guides", "first-stack.md");
    private static final String PUBLISHED_PORT = "8080";

    private static final Pattern COMPOSE_FILE = Pattern.compile("(?s)```yaml\n(# (\\S+)\n.*?)```");
    private static final Pattern IMAGE = Pattern.compile("image: (\\S+):(\\S+)");

    /** A command, and its output up to the next command or the end of the code block. */
    private static final Pattern STEP = Pattern.compile("(?ms)^\\$ ([^\n]+)\n(.*?)(?=^\\$ |^```)");

    @Test
    void everyCommandSucceedsAndPrintsWhatThePageShows(@TempDir Path root) throws IOException {
        var page = Files.readString(PAGE).replace(PUBLISHED_PORT, String.valueOf(FreePorts.next()));
        var file = matches(COMPOSE_FILE, page).getFirst();
        try (var engine = TestEngine.start();
                var node = Installation.alone(root, engine.host())) {
            for (var image : matches(IMAGE, file.group(1))) {
                engine.client()
                        .tagImageCmd(TestImages.BOX, image.group(1), image.group(2))
                        .exec();
            }
            node.write(file.group(2), file.group(1));
            for (var step : matches(STEP, page)) {
                var command = step.group(1);
                var ended = node.shell(command.replace("swarm init", "swarm init " + node.initOptions()));
                assertThat(ended.code()).as("%s: %s", command, ended.all()).isZero();
                if (!step.group(2).isEmpty()) {
                    assertThat(ended.output()).as(command).isEqualTo(step.group(2));
                }
            }
            assertThat(node.query("service", "ls", "-q").output()).isEmpty();
        }
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        var matches = pattern.matcher(text).results().toList();
        assertThat(matches).as("matches of %s in %s", pattern, PAGE).isNotEmpty();
        return matches;
    }
}
