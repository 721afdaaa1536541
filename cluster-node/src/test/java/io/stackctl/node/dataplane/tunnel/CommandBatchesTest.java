package io.stackctl.node.dataplane.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.Await;
import io.stackctl.node.dataplane.tunnel.CommandBatches.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandBatchesTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    /** Supports only {@code add}, and reports other commands as {@code ip} does. */
    private static final String PROGRAM = """
            echo $$ > pid
            echo "start $*" >> log
            number=0
            while read -r command words; do
              number=$((number + 1))
              case $command in
                add) echo "$words" >> log ;;
                end) echo "Out of order"; exit 1 ;;
                hang) while read -r command; do :; done ;;
                *) printf 'Object "%s" is unknown, try "ip help".\\nCommand failed -:%d\\n' "$command" "$number" >&2 ;;
              esac
            done
            """;

    private static final String START = "start -force -batch -";

    @TempDir
    private Path directory = Path.of("");

    private CommandBatches program(Duration limit, Duration idle) {
        return new CommandBatches(
                List.of("/bin/sh", "-c", "cd '" + directory + "'\n" + PROGRAM, "ip"), limit, idle, interfaces());
    }

    private InterfaceIndexes interfaces() {
        return new InterfaceIndexes(directory);
    }

    private List<String> log() throws IOException {
        return Files.readAllLines(directory.resolve("log"));
    }

    @Test
    void oneProcessDoesManyBatches() throws IOException {
        var program = program(LONG, LONG);

        assertThat(program.run(List.of("add 1", "add 2"))).isEmpty();
        assertThat(program.run(List.of("add 3"))).isEmpty();

        assertThat(log()).containsExactly(START, "1", "2", "3");
    }

    @Test
    void whatFailsIsNamedAndKeepsNothingElseFromBeingDone() throws IOException {
        var program = program(LONG, LONG);

        for (int batch = 0; batch < 2; batch++) {
            assertThat(program.run(List.of("add 1", "remove 1", "add 2", "change 2")))
                    .containsExactly(
                            new Failure("remove 1", "Object \"remove\" is unknown, try \"ip help\"."),
                            new Failure("change 2", "Object \"change\" is unknown, try \"ip help\"."));
        }

        assertThat(log()).containsExactly(START, "1", "2", "1", "2");
    }

    @Test
    void moreThanAPipeHoldsIsDoneAndReported() throws IOException {
        var commands = new ArrayList<String>();
        IntStream.range(0, 5_000).forEach(number -> commands.addAll(List.of("add " + number, "remove " + number)));

        var failures = program(LONG, LONG).run(commands);

        assertThat(failures).hasSize(5_000);
        assertThat(failures.getLast().command()).isEqualTo("remove 4999");
        assertThat(log())
                .containsExactlyElementsOf(Stream.concat(
                                Stream.of(START), IntStream.range(0, 5_000).mapToObj(Integer::toString))
                        .toList());
    }

    @Test
    void oneThatHasEndedIsStartedAgain() throws IOException {
        var program = program(LONG, LONG);
        assertThat(program.run(List.of("add 1"))).isEmpty();

        assertThatThrownBy(() -> program.run(List.of("end")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Out of order");

        assertThat(program.run(List.of("add 2"))).isEmpty();
        assertThat(log()).containsExactly(START, "1", START, "2");
    }

    @Test
    void oneThatHangsIsEnded() throws Exception {
        var program = program(Duration.ofSeconds(1), LONG);

        awaitDone(program, "add 0");

        assertThatThrownBy(() -> program.run(List.of("hang"))).hasMessage("timed out after 1 s");

        awaitDone(program, "add 1");
        assertThat(log()).as("the process was replaced").containsSubsequence(START, "0", START, "1");
    }

    /** A process may take longer than the limit to start. */
    private static void awaitDone(CommandBatches program, String command) throws Exception {
        Await.until(command, () -> {
            try {
                return program.run(List.of(command)).isEmpty();
            } catch (IOException slow) {
                return false;
            }
        });
    }

    @Test
    void oneThatNothingNeedsEnds() throws Exception {
        var program = program(LONG, Duration.ofMillis(1));

        assertThat(program.run(List.of("add 1"))).isEmpty();

        long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
        Await.until(
                "the process has ended",
                () -> ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty());
        assertThat(program.run(List.of("add 2"))).isEmpty();
        assertThat(log()).containsExactly(START, "1", START, "2");
    }

    @Test
    void aProgramThatIsNotThereFails() {
        var program = new CommandBatches(List.of(directory.resolve("nothing").toString()), LONG, LONG, interfaces());

        assertThatThrownBy(() -> program.run(List.of("add 1"))).isInstanceOf(IOException.class);
    }

    @Test
    void anInterfaceThatWasRecreatedIsSearchedForByANewProcess() throws IOException {
        var program = program(LONG, LONG);
        var number = Files.createDirectory(directory.resolve("br-1")).resolve("ifindex");

        for (var made : List.of("5", "5", "6")) {
            Files.writeString(number, made);
            assertThat(program.run(List.of("add 1 dev br-1", "add 2 dev br-2"))).isEmpty();
        }

        assertThat(log())
                .containsExactly(
                        START,
                        "1 dev br-1",
                        "2 dev br-2",
                        "1 dev br-1",
                        "2 dev br-2",
                        START,
                        "1 dev br-1",
                        "2 dev br-2");
    }

    /** The programs read all interfaces when they start, and not only those that commands name. */
    @Test
    void anInterfaceThatNoCommandHasNamedGetsANewProcess() throws IOException {
        var program = program(LONG, LONG);
        assertThat(program.run(List.of("add 1"))).isEmpty();
        Files.writeString(Files.createDirectory(directory.resolve("vx-1")).resolve("ifindex"), "6");

        assertThat(program.run(List.of("add 2 dev vx-1"))).isEmpty();
        assertThat(program.run(List.of("add 3 dev vx-1"))).isEmpty();

        assertThat(log()).containsExactly(START, "1", START, "2 dev vx-1", "3 dev vx-1");
    }

    @Test
    void anInterfaceIsCreatedByANewProcess() throws IOException {
        var program = program(LONG, LONG);
        assertThat(program.run(List.of("add 1"))).isEmpty();

        program.run(List.of("link add vx-1 type vxlan", "add 2 dev vx-1"));

        assertThat(log()).containsExactly(START, "1", START, "2 dev vx-1");
    }
}
