package io.stackctl.node.backup.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands in real shells. On Debian 12, {@code sh} is a dash without {@code pipefail}. */
class PipelineFailuresTest {
    private static final List<String> SHELLS = Files.isExecutable(Path.of("/bin/busybox"))
            ? List.of("sh", "bash", "/bin/busybox sh")
            : List.of("sh", "bash");

    private record Result(int code, String output) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo rows | cat",
                "yes | head -n 1",
                "echo 'a|b' \"c|$(echo \"d)\" | cat)\" e\\|f ${none:-g|h} `echo i | cat` | cat",
                "echo 'a\\tb' 2>&1 |\n  cat # it's | a comment",
                "echo a \\\n b | cat >&1",
                "code=1; cd / && echo $code | cat; pwd; echo $code",
                "for db in a done; do echo $db | cat; done | sort -r",
                "if false | true; then echo yes; else echo no; fi",
                "! false | true || echo negated",
                "f() { echo $1 | cat; }; f a",
                "echo a | while read x; do echo $x; done",
                "case a in a|b) echo rows | cat;; esac",
                "cat <<END | cat\nit's\nEND",
                "false | cat; echo $0",
                "sh -c 'echo '\\''a  b'\\'' | cat'",
                "echo a | cat & wait",
                "echo a | (grep b || true) | wc -l",
                "set -eu\n\necho %s | cat\n"
            })
    void aWorkingCommandKeepsItsOutput(String command) throws Exception {
        for (var shell : SHELLS) {
            assertThat(run(shell, PipelineFailures.detectIn(command)))
                    .isEqualTo(new Result(0, run(shell, command).output()));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(exit 3) | cat",
                "echo half | (cat; exit 3) | cat",
                "echo a | (exit 3)",
                "cd / && { echo half; exit 3; } | cat && echo end",
                "set -e; (exit 3) | cat; echo end",
                "(set -e; (exit 3); echo end) | cat",
                "for db in a; do (exit 3) | cat; done",
                "sh -c '(exit 3) | cat'",
                "/bin/sh -ec \"(exit 3) | cat\"",
                "A=\"$(echo a)\" sh -c 'exit 3' | cat"
            })
    void aFailedStageFailsTheCommandWithoutPipefail(String command) throws Exception {
        assertThat(PipelineFailures.detectIn(command)).doesNotContain("pipefail");
        for (var shell : SHELLS) {
            assertThat(run(shell, PipelineFailures.detectIn(command)).code()).isEqualTo(3);
        }
    }

    @Test
    void otherSyntaxUsesPipefailAndStillRunsWhereNoShellHasIt() throws Exception {
        var script = "case a in a) (exit %d) | echo rows;; esac";
        assertThat(run("sh", PipelineFailures.detectIn(script.formatted(3))).code())
                .isEqualTo(3);
        assertThat(run("sh", "PATH=/none; " + PipelineFailures.detectIn(script.formatted(0))))
                .isEqualTo(new Result(0, "rows\n"));
    }

    @Test
    void brokenOrDeeplyNestedSyntaxIsLeftToTheShell() {
        for (var command :
                List.of("a | 'b", "a | \\", "a | )", "a | " + "$( ".repeat(50_000), "a | " + "\"${".repeat(50_000))) {
            assertThat(PipelineFailures.detectIn(command)).endsWith("\n" + command);
        }
    }

    private static Result run(String shell, String command) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of(shell.split(" ")));
        arguments.addAll(List.of("-c", command));
        var process = new ProcessBuilder(arguments)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
