package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.GlobalOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the fast parser and picocli read simple command lines identically. */
@Tag("slow")
class FastParserTest {
    @TempDir
    private Path directory;

    private Path forms = Path.of("");

    @BeforeEach
    void writeForms() throws IOException {
        forms = directory.resolve("forms");
        CommandIndexWriter.main(new String[] {forms.toString()});
    }

    /** The command object and global options that either parser produces. */
    private record Read(Object command, Object globals) {}

    private boolean isPlain(String... line) {
        return read(CommandContext.ofProcess(), forms, line).isPresent();
    }

    private static Optional<Callable<?>> read(CommandContext context, Path index, String... line) {
        try {
            return FastParser.command(context, index, line);
        } catch (NoProjectException _) {
            return Optional.empty();
        } catch (CommandException failure) {
            throw new AssertionError(failure);
        }
    }

    private void sameAsParser(List<String> line) {
        var words = line.toArray(String[]::new);
        var quick = CommandContext.ofProcess();
        var command = read(quick, forms, words);
        assertThat(command).as(String.join(" ", line)).isPresent();

        var parsed = CommandContext.ofProcess();
        var result = Stackctl.createParser(parsed, words).parseArgs(words);
        Stackctl.reportOptions(parsed, result);
        while (result.hasSubcommand()) {
            result = result.subcommand();
        }
        assertThat(new Read(command.get(), quick.globals()))
                .as(String.join(" ", line))
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*context.*")
                .isEqualTo(new Read(result.commandSpec().userObject(), parsed.globals()));
    }

    @Test
    void everyOptionAndArgumentOfEveryCommandIsReadAsTheParserReadsIt() throws IOException {
        var lines = Files.readAllLines(forms);
        int commands = 0;
        for (int at = 0; at < lines.size(); ) {
            var names = List.of(lines.get(at).split("\t", -1));
            var words = List.of(names.getFirst().split(" ", -1));
            boolean plain = true;
            at++;
            var arguments = new ArrayList<String>();
            var options = new ArrayList<List<String>>();
            for (; at < lines.size() && lines.get(at).startsWith("\t"); at++) {
                var part = lines.get(at).split("\t", -1);
                for (var name : part[2].split(" ", -1)) {
                    switch (part[1]) {
                        case CommandIndexWriter.FLAG -> options.add(List.of(name));
                        case CommandIndexWriter.TEXT -> options.add(List.of(name, "a value=1"));
                        case CommandIndexWriter.LIST -> options.add(List.of(name, "one,two", name, "-three"));
                        case CommandIndexWriter.ARGUMENT, CommandIndexWriter.OPTIONAL_ARGUMENT ->
                            arguments.add("given");
                        case CommandIndexWriter.TYPE -> {
                            // This entry describes the command itself.
                        }
                        case CommandIndexWriter.NEEDS_PICOCLI -> plain = false;
                        default -> arguments.addAll(List.of("first", "second"));
                    }
                }
            }
            if (!plain) {
                assertThat(isPlain(words.toArray(String[]::new))).isFalse();
                continue;
            }
            commands++;
            for (var name : names) {
                var all = new ArrayList<>(List.of(name.split(" ", -1)));
                all.addAll(arguments);
                sameAsParser(all);
                all.addAll(0, List.of("--host", "tcp://a", "--certificate", "client.pem"));
                sameAsParser(all);
            }
            for (var option : options) {
                var line = new ArrayList<>(words);
                line.addAll(option);
                line.addAll(arguments);
                sameAsParser(line);
            }
        }
        assertThat(commands).isGreaterThan(50);
    }

    @Test
    void whatIsTypedAllDayIsPlain() {
        assertThat(isPlain("ls")).isTrue();
        assertThat(isPlain("list", "--format", "json")).isTrue();
        assertThat(isPlain("ps", "demo", "--no-trunc")).isTrue();
        assertThat(isPlain("stack", "services", "demo")).isTrue();
        assertThat(isPlain("config", "-c", "docker-compose.yml")).isTrue();
        assertThat(isPlain("deploy", "-c", "docker-compose.yml", "demo", "--detach"))
                .isTrue();
        assertThat(isPlain("node", "ls", "--filter=role=manager")).isTrue();
    }

    @Test
    void theWordsAfterATaskBelongToItsCommand() {
        sameAsParser(List.of("exec", "-T", "demo_web", "ls", "-l", "--user", "root", "--host=a", "-"));
        sameAsParser(List.of("run", "demo_web", "ls", "--help"));
        sameAsParser(List.of("run", "demo_web"));
    }

    @Test
    void anOptionalArgumentMayBeMissing() {
        sameAsParser(List.of("status"));
        assertThat(isPlain("status", "one", "two")).isFalse();
    }

    @Test
    void aProjectSuppliesTheStackOfATopLevelCommand() throws IOException {
        Path file = Files.writeString(directory.resolve("compose.yaml"), "{name: shop, services: {web: {image: a}}}");
        var process = CommandContext.ofProcess();
        var context = new CommandContext(
                process.terminal(),
                Map.of("COMPOSE_FILE", file.toString()),
                process.clock(),
                process.connector(),
                new GlobalOptions());

        assertThat(read(context, forms, "ps", "--no-trunc").orElseThrow())
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*context.*", "fromProject")
                .isEqualTo(read(context, forms, "ps", "--no-trunc", "shop").orElseThrow());
        assertThat(read(context, forms, "stack", "ps")).isEmpty();
    }

    @Test
    void globalOptionsMayPrecedeTheCommand() {
        sameAsParser(List.of("--context", "ls", "ps", "demo"));
        sameAsParser(List.of("-H", "unix:///a", "node", "ls", "-H", "unix:///b"));
        assertThat(isPlain("--host")).isFalse();
        assertThat(isPlain("--host", "ls")).isFalse();
    }

    @Test
    void theRestIsForTheParser() {
        assertThat(isPlain()).isFalse();
        assertThat(isPlain("--version")).isFalse();
        assertThat(isPlain("ps")).isFalse();
        assertThat(isPlain("ps", "one", "two")).isFalse();
        assertThat(isPlain("ps", "--help")).isFalse();
        assertThat(isPlain("ps", "--no-such", "demo")).isFalse();
        assertThat(isPlain("ps", "--format")).isFalse();
        assertThat(isPlain("ps", "--no-trunc=false", "demo")).isFalse();
        assertThat(isPlain("ps", "--no-trunc", "true", "demo")).isFalse();
        assertThat(isPlain("deploy", "-cfile", "demo")).isFalse();
        assertThat(isPlain("deploy", "-c", "file", "demo", "-", "other")).isFalse();
        assertThat(isPlain("cp", "demo_web:/dump", "-", "--context", "prod")).isFalse();
        assertThat(isPlain("node")).isFalse();
        assertThat(isPlain("exec", "demo_web")).isFalse();
        assertThat(isPlain("exec", "-it", "demo_web", "sh")).isFalse();
        assertThat(isPlain("exec", "demo_web", "--", "ls")).isFalse();
        assertThat(isPlain("service", "create", "image:1")).isFalse();
    }

    @Test
    void aLineThatIsNotPlainChangesNothing() {
        var context = CommandContext.ofProcess();
        assertThat(read(context, forms, "ps", "--host", "unix:///a", "--no-such"))
                .isEmpty();
        assertThat(context.globals().host).isEmpty();
    }

    @Test
    void withoutFormsTheParserReadsEverything() {
        assertThat(read(CommandContext.ofProcess(), directory.resolve("none"), "ls"))
                .isEmpty();
    }
}
