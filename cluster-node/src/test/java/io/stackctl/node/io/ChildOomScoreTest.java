package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChildOomScoreTest {
    private static final Path SCORE = Path.of("/proc/self/oom_score_adj");

    @Test
    void childrenDoNotInheritTheScore() throws Exception {
        String original = Files.readString(SCORE).strip();
        assumeTrue(Integer.parseInt(original) <= 0, "may not be allowed to set a score of 0");
        var command = List.of("cat", "-", SCORE.toString());
        // A negative score would need privileges.
        Files.writeString(SCORE, "1");
        try (var plain = ChildProcess.startWithOutput(command);
                var tied = ChildProcess.startTiedToThread(command, Path.of("/"), Map.of())) {
            for (var child : List.of(plain, tied)) {
                child.input().close();
                assertThat(child.output()).hasContent("0\n");
            }
        } finally {
            Files.writeString(SCORE, original);
        }
    }
}
