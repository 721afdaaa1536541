package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.PrintedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the syntax of the commands in messages. The {@code *RemediesTest} classes check that they solve the problem. */
@Tag("slow")
class RecommendedCommandsTest {
    private static final List<String> MODULES =
            List.of("reconciler", "schemas/wire", "compose-model", "cluster-node", "stackctl");

    private static final Pattern MAY_HAVE_COMMAND = Pattern.compile("stackctl[ \"]|Remedy");

    /** What follows "stackctl" where it is the product's name, or part of a key derivation label. */
    private static final Pattern NOT_A_COMMAND = Pattern.compile(
            "(daemon|does|into|is|message|rule|supports|that|was|raft data|key id|\\w+ key|version 1)( .*)?");

    /** Values for the expressions that are part of a command's syntax. */
    private static final Map<String, String> SAMPLES = Map.ofEntries(
            Map.entry("AttachContainerCommand.java:action.flag", "--network-add"),
            Map.entry("ContentCommands.java:noun", "secret"),
            Map.entry("DiscardedVolumes.java:quoted(source + \":\" + path)", "db:/data"),
            Map.entry("ManagerSelection.java:host", "ssh://m1"),
            Map.entry("PlainTextHazards.java:freePort(state)", "4790"),
            Map.entry("ProjectLifecycle.java:shortName(spec, stack)", "web"),
            Map.entry("RecoveryPlan.java:snapshot.shortId()", "12345678"),
            Map.entry("RollbackText.java:id", "12345678"),
            Map.entry("RunTemplate.java:service.shortName()", "web"),
            Map.entry("SwarmCalls.java:command", "init"),
            Map.entry(
                    "WritableUploadLosses.java:DiscardedVolumes.quoted(upload.service() + \".SLOT:\" + upload.path())",
                    "web.1:/data"));

    private static final Map<String, String> PLACEHOLDERS =
            Map.of("ADDRESS", "192.0.2.1", "PORT", "4790", "REVISION", "2", "RANGE", "10.99.0.0/16");

    @TempDir
    private Path directory;

    @Test
    void everyCommandInAMessageIsAccepted() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : MODULES) {
            try (var paths = Files.walk(Document.ROOT.resolve(module).resolve("src/main/java"))) {
                for (Path file : paths.filter(Files::isRegularFile).toList()) {
                    if (MAY_HAVE_COMMAND.matcher(Files.readString(file)).find()) {
                        sources.add(file);
                    }
                }
            }
        }
        List<Document.Command> commands = commands(sources);

        assertThat(commands).hasSizeGreaterThan(200);
        assertThat(problems(commands)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"run stackctl volumes ls\"",
                "Remedy.run(\"run\", \"ls\").thenRun(\", then\", \"node\", \"delete\", id)",
                "\"run `stackctl volume \" + \"move \" + volume + \"`\"",
                "\"run stackctl node rm \" + (up ? \"--hard \" : \"\") + node + \", and wait\"",
                "\"failed\" + hint.map(name -> \"; see stackctl ps --why %s\".formatted(name))"
            })
    void anInvalidCommandIsReportedWithItsFile(String expression) throws IOException {
        Path source = Files.writeString(directory.resolve("A.java"), "class A { String text = " + expression + "; }");

        assertThat(problems(commands(List.of(source))))
                .singleElement()
                .asString()
                .startsWith("A.java: stackctl ");
    }

    private static List<Document.Command> commands(List<Path> sources) throws IOException {
        List<Document.Command> commands = new ArrayList<>();
        for (SourceMessages.Message message : SourceMessages.in(sources, SAMPLES)) {
            for (PrintedCommand remedy : PrintedCommand.allIn(message.text().replaceAll("%(\\d\\$)?[sd]|\\{}", "1"))) {
                String line = String.join(" ", remedy.arguments());
                if (!NOT_A_COMMAND.matcher(line).matches()) {
                    List<String> arguments = remedy.arguments().stream()
                            .map(word -> PLACEHOLDERS.getOrDefault(word, word))
                            .toList();
                    // A message may just name a command or an option. With a value, the command must be complete.
                    commands.add(new Document.Command(message.file(), arguments, line.matches("[a-z -]+")));
                }
            }
        }
        return commands.stream().distinct().toList();
    }

    private List<String> problems(List<Document.Command> commands) throws IOException {
        var check = new ArgumentCheck(directory);
        List<String> problems = new ArrayList<>();
        for (Document.Command command : commands) {
            check.problem(command.arguments(), command.inline())
                    .ifPresent(problem -> problems.add(command.location() + ": " + problem));
        }
        return problems;
    }
}
