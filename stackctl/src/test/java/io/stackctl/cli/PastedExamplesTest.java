package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.HelpText;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that examples mean the same in an interactive zsh, which is the shell of macOS, as in bash. */
class PastedExamplesTest {
    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?ms)<< ?'?(\\w+)'?.*?^ *\\1$");
    private static final Pattern QUOTED = Pattern.compile("(?s)\\\\.|'[^']*'|\"(?:\\\\.|[^\"\\\\])*\"|\\$\\?");

    /** zsh passes a comment as arguments, refuses a pattern that matches no file, and takes {@code =word} for a program. */
    private static final Pattern TRAP = Pattern.compile("(?:^|\\s)(?:#|=\\S)|[*?]|\\[\\S");

    /** A pattern for local files, which the shell is meant to expand. */
    private static final Pattern LOCAL_FILES = Pattern.compile("(?<!\\S)[\\w~.-]*/[\\w./*-]+");

    /** Samples and templates have their examples in indented comments. */
    private static final Pattern COMMENTED_EXAMPLE =
            Pattern.compile("(?m)^# {3}((?:stackctl|docker|curl|echo|printf|cd).*)");

    @Test
    void everyExampleCanBePastedIntoZsh() throws IOException {
        List<Document> documents = new ArrayList<>(Document.all());
        documents.add(new Document("CONTRIBUTING.md", Files.readString(Document.ROOT.resolve("CONTRIBUTING.md"))));

        assertThat(documents.stream().flatMap(document -> traps(document).stream()))
                .as("Move comments into the text, and quote patterns and brackets")
                .isEmpty();
    }

    /** The examples of the other commands are in {@code docs/cli}. */
    @Test
    void theExamplesOfTheRootCommandCanBePastedIntoZsh() {
        assertThat(HelpText.examples(
                        CommandTree.build(CommandContext.ofProcess()).getCommandSpec()))
                .isNotEmpty()
                .noneMatch(PastedExamplesTest::hasTrap);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "```sh\nstackctl ls    # the stacks\n```",
                "```sh\n# The stacks:\nstackctl ls\n```",
                "```\nm1$ stackctl ls # the stacks\n```",
                "```sh\ncurl http://shop/?page=1\n```",
                "```sh\nstackctl swarm init --advertise-addr [fd00::1]:2377\n```",
                "```sh\nscp root@m1:/backups/* .\n```"
            })
    void aTrapIsReportedWithItsFileAndLine(String page) {
        assertThat(traps(new Document("page.md", page)))
                .singleElement()
                .asString()
                .startsWith("page.md:2: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "```sh\ncurl 'http://shop/?page=1' \"a # b\" Test#method; echo $?\n```",
                "```sh\ncat > job.yml <<'EOF'\nx-schedule: 0 3 * * * # daily\nEOF\n```",
                "```sh\ndu -sh /var/lib/docker/*\n```",
                "```yaml\nimage: nginx # a comment\n```",
                "```\n$ stackctl context ls\ndefault *\n```"
            })
    void quotedTextLocalFilesAndOutputAreNoTraps(String page) {
        assertThat(traps(new Document("page.md", page))).isEmpty();
    }

    private static List<String> traps(Document document) {
        if (!document.path().endsWith(".md")) {
            return COMMENTED_EXAMPLE
                    .matcher(document.text())
                    .results()
                    .filter(example -> hasTrap(example.group(1)))
                    .map(example -> document.location(example.start()) + ": " + example.group(1))
                    .toList();
        }
        var page = new Document(
                document.path(),
                HERE_DOCUMENT
                        .matcher(document.text())
                        .replaceAll(body -> body.group().replaceAll("[^\n]", " ")));
        return page.shellLines().stream()
                .filter(line -> hasTrap(line.text()))
                .map(line -> page.location(line.offset()) + ": " + line.text())
                .toList();
    }

    private static boolean hasTrap(String line) {
        String unquoted = QUOTED.matcher(line).replaceAll("x");
        return TRAP.matcher(LOCAL_FILES.matcher(unquoted).replaceAll("x")).find();
    }
}
