package io.stackctl.cli.commands.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonLogTest {
    private static final String TRACE = """
            2026-01-01T00:00:00.000Z ERROR Main - thread main failed
            java.lang.IllegalStateException: no room
            \tat io.stackctl.node.Main.main(Main.java:1)
            Caused by: java.io.IOException: no room
            \t... 3 more
            """;

    @TempDir
    private Path directory;

    private String cause(String before, String after) throws IOException {
        var file = Files.writeString(directory.resolve("stackd.log"), before + after);
        return new DaemonLog(file, before.length()).cause();
    }

    @Test
    void theDaemonsOwnMessageIsTheCauseAndNotOneOfAnEarlierStart() throws IOException {
        assertThat(cause("stackd: old\n", TRACE + "stackd: cannot listen on /run/x: in use\n"))
                .startsWith(": cannot listen on /run/x: in use (full log: ")
                .doesNotContain("\n", "old");
    }

    @Test
    void withoutAReasonTheEndOfTheLogIsShownWithoutTraces() throws IOException {
        assertThat(cause("", TRACE))
                .contains("thread main failed", "IllegalStateException: no room")
                .doesNotContain("Main.java", "Caused by", "3 more");
    }
}
