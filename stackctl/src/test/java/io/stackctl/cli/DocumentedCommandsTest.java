package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.HelpText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the documented commands. {@code docs/cli} has the help examples, which {@link CliReferenceTest} ensures. */
class DocumentedCommandsTest {
    /** Values for the placeholders that are not valid as they are written. */
    private static final Map<String, String> PLACEHOLDERS =
            Map.of("CODE", "unknown-key", "COMMAND", "ls", "ID", "12345678", "N", "1");

    @TempDir
    private Path directory;

    @Test
    void everyDocumentedCommandIsAccepted() throws IOException {
        List<Document.Command> commands = Document.all().stream()
                .flatMap(document -> document.commands().stream())
                .toList();

        assertThat(commands).hasSizeGreaterThan(700);
        assertThat(problems(commands)).isEmpty();
    }

    @Test
    void theExamplesOfTheRootCommandAreAccepted() throws IOException {
        List<String> examples =
                HelpText.examples(CommandTree.build(CommandContext.ofProcess()).getCommandSpec());
        var help = new Document("stackctl --help", String.join("\n", examples));

        assertThat(help.commands()).hasSameSizeAs(examples);
        assertThat(problems(help.commands())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stackctl node list-all",
                "stackctl volume move shop_data",
                "stackctl deploy --project=false -c shop.yml",
                "m1$ stackctl deploy -c shop.yml \\\n  --timeout soon shop",
                "stackctl deploy -c shop.yml --resolve-image sometimes shop",
                "stackctl deploy -c shop.yml --report xml=out.xml shop",
                "cat url | stackctl notify add pager --type email - # a comment",
                "A=b stackctl logs --since yesterday shop > log",
                "echo $(stackctl node ls --filter color=red)",
                "docker exec stackd stackctl ls --format '{{.Name'",
                "stackctl service update --limit-memory much web",
                "stackctl backup repository update --keep often=3 offsite",
                "stackctl context create production --host http://m1"
            })
    void anInvalidCommandIsReportedWithItsFileAndLine(String command) throws IOException {
        var page = new Document("page.md", "# Title\n\n```sh\nstackctl ls\n" + command + "\n```\n");

        assertThat(problems(page.commands())).singleElement().asString().startsWith("page.md:5: stackctl ");
    }

    @Test
    void anInlineCommandMayOmitArgumentsButNotInventOptions() throws IOException {
        var page = new Document("page.md", "Use `stackctl volume move`,\nnot `volume move\n--fast`.");

        assertThat(problems(page.commands()))
                .singleElement()
                .asString()
                .contains("page.md:2: ", "unknown flag: --fast");
    }

    private List<String> problems(List<Document.Command> commands) throws IOException {
        var check = new ArgumentCheck(directory);
        List<String> problems = new ArrayList<>();
        for (Document.Command command : commands) {
            List<String> arguments = command.arguments().stream()
                    .map(argument -> PLACEHOLDERS.getOrDefault(argument, argument))
                    .toList();
            check.problem(arguments, command.inline())
                    .ifPresent(problem -> problems.add(command.location() + ": " + problem));
        }
        return problems;
    }
}
