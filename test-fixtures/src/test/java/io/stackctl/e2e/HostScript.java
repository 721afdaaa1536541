package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.HostProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A bash script on a lab host that calls the real CLI as {@code stackctl}. It fails with its first failing command. */
record HostScript(HostProcess process, Path directory) {
    private static final Duration LIMIT = Duration.ofMinutes(15);

    static HostScript start(Member member, Path directory, String lines) throws IOException {
        Path state = Files.createTempDirectory(member.host().directory(), "script");
        Path script = Files.writeString(state.resolve("script"), """
                set -eo pipefail
                exec </dev/null
                trap 'echo "line $LINENO failed: $BASH_COMMAND"' ERR
                cd '%s'
                export PATH='%s':$PATH STACKCTL_HOST='unix://%s' STACKCTL_CONFIG='%s'
                %s
                touch '%4$s/succeeded'
                """.formatted(
                        directory, Member.STACKCTL.getParent(), member.socket(), state, lines));
        Path log = Files.createFile(state.resolve("log"));
        // A build that runs in the background passes on an ignored SIGINT, which no child could then handle.
        return new HostScript(
                member.host().start(List.of("env", "--default-signal", "bash", script.toString()), Map.of(), log),
                state);
    }

    void awaitOutput(String text) {
        Await.until("the script prints " + text, LIMIT, () -> !process.alive() || output().contains(text));
        assertThat(output()).contains(text);
    }

    /** Waits for the script to succeed, and returns its stdout and stderr. */
    String finish() {
        Await.until("the script ends", LIMIT, () -> !process.alive());
        assertThat(directory.resolve("succeeded")).as(output()).exists();
        return output();
    }

    private String output() {
        try {
            return Files.readString(directory.resolve("log"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
