package io.stackctl.node.dataplane.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RulesetChangesTest {
    /** Supports only {@code add}, and reports errors as {@code nft} does. */
    private static final String PROGRAM = """
            echo "start $*" >> log
            while read -r line; do
              case $line in
                add*) echo "$line" >> log ;;
                *) printf 'Error: syntax error, unexpected string\\n%s\\n^^^^^^^^\\n' "$line" ;;
              esac
            done
            """;

    /** Imitates an nft build without interactive mode. */
    private static final String MUTE = """
            echo "start $*" >> log
            [ "$*" = "-f -" ] || { echo "Error: interactive CLI not supported in this build"; exit 1; }
            cat >> log
            """;

    /** Imitates an nft build for terminals, which echoes its input. */
    private static final String ECHOING = """
            echo "start $*" >> log
            [ "$*" != "-f -" ] || exec cat >> log
            while read -r line; do
              printf 'nft> %s\\nError: syntax error, unexpected string\\n%s\\n^\\n' "$line" "$line"
            done
            """;

    @TempDir
    private Path directory = Path.of("");

    private HostProgram program(String text) {
        return HostProgram.of(List.of("/bin/sh", "-c", "cd '" + directory + "'\n" + text, "nft"));
    }

    private List<String> log() throws IOException {
        return Files.readAllLines(directory.resolve("log"));
    }

    @Test
    void oneProcessCreatesManyChangesEachInOneStep() throws IOException {
        var nft = program(PROGRAM);

        nft.change("add 1\nadd 2\n");
        nft.change("add 3\n");

        assertThat(log()).containsExactly("start -i", "add 1; add 2", "add 3");
    }

    @Test
    void whatIsWrongWithAChangeIsReported() throws IOException {
        var nft = program(PROGRAM);

        assertThatThrownBy(() -> nft.change("remove 1\n"))
                .isInstanceOf(HostProgram.CommandFailedException.class)
                .hasMessageContaining("syntax error")
                .hasMessageContaining("remove 1");

        nft.change("add 1\n");
        assertThat(log()).containsExactly("start -i", "add 1");
    }

    @Test
    void aProgramThatTakesNoSingleChangesIsStartedForEach() throws IOException {
        for (var text : List.of(MUTE, ECHOING)) {
            Files.deleteIfExists(directory.resolve("log"));
            var nft = program(text);

            nft.change("add 1\n");
            nft.change("add 2\n");

            assertThat(log()).containsExactly("start -i", "start -f -", "add 1", "start -f -", "add 2");
        }
    }

    @Test
    void aLargeChangeTakesAProcessOfItsOwn() throws IOException {
        var large = "add " + "1".repeat(10_000) + "\n";

        program(PROGRAM).change(large);

        assertThat(log()).containsExactly("start -i", "start -f -", large.strip());
    }
}
