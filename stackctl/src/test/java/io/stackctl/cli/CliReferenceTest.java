package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandCategory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/cli} matches the command definitions. {@code -Dgolden.update=true} regenerates it. */
class CliReferenceTest {
    private static final Path DIRECTORY = Path.of("..", "docs", "cli");
    private static final SortedMap<String, String> PAGES = CliReference.pages();

    @Test
    void theCommittedPagesAreCurrent() throws IOException {
        if (Boolean.getBoolean("golden.update")) {
            regenerate();
        }
        assertThat(committedPages())
                .as("the pages in docs/cli; regenerate them with: %s", CliReference.UPDATE_COMMAND)
                .containsExactlyInAnyOrderElementsOf(PAGES.keySet());
        for (var page : PAGES.entrySet()) {
            assertThat(Files.readString(DIRECTORY.resolve(page.getKey())))
                    .as("docs/cli/%s; regenerate it with: %s", page.getKey(), CliReference.UPDATE_COMMAND)
                    .isEqualTo(page.getValue());
        }
    }

    private static void regenerate() throws IOException {
        Files.createDirectories(DIRECTORY);
        for (var name : committedPages()) {
            if (!PAGES.containsKey(name)) {
                Files.delete(DIRECTORY.resolve(name));
            }
        }
        for (var page : PAGES.entrySet()) {
            Files.writeString(DIRECTORY.resolve(page.getKey()), page.getValue());
        }
    }

    private static List<String> committedPages() throws IOException {
        if (!Files.isDirectory(DIRECTORY)) {
            return List.of();
        }
        try (var files = Files.list(DIRECTORY)) {
            return files.map(file -> DIRECTORY.relativize(file).toString())
                    .filter(name -> name.endsWith(".md"))
                    .toList();
        }
    }

    @Test
    void theIndexListsEveryCommandOnce() {
        var listed = Stream.of(CommandCategory.values())
                .flatMap(category -> category.commands().stream())
                .map(command -> command + ".md")
                .toList();
        var generated = PAGES.keySet().stream()
                .filter(name -> !name.equals("README.md"))
                .toList();
        assertThat(listed).as("the commands in CommandCategory").containsExactlyInAnyOrderElementsOf(generated);
    }

    @Test
    void aPageShowsUsageAliasesDefaultsAndExamples() {
        assertThat(page("deploy.md"))
                .contains(
                        "\nstackctl deploy [OPTIONS] [STACK]\n",
                        "Aliases: `stackctl up`",
                        "| `-d, --detach` |  | ",
                        "| `--keep N` | 10 | ",
                        "\nstackctl deploy -c docker-compose.yml demo\n");
        assertThat(page("swarm.md"))
                .contains("\n## stackctl swarm client create\n", "| `--token TOKEN` | (required) | ");
        assertThat(page("secret.md")).contains("printf %s ");
    }

    @Test
    void onlyServiceFlagsThatAccumulateAreRepeatable() {
        assertThat(page("service.md"))
                .contains("| Environment variables (repeatable) |", "| `--replicas N` |  | Number of tasks |");
    }

    @Test
    void globalOptionsAppearOnlyInTheIndex() {
        assertThat(PAGES.keySet().stream()
                        .filter(name -> page(name).contains("| `--color WHEN` |"))
                        .toList())
                .containsExactly("README.md");
    }

    @Test
    void noPageShowsParserArtifacts() {
        PAGES.forEach((name, text) -> assertThat(text).as(name).doesNotContain("[=<", "DEFAULT-VALUE", "%%", "%n"));
    }

    @Test
    void helpTextIsEscapedForMarkdown() {
        assertThat(CliReference.markdown("<name|uid>[:gid] *all* _x_ update_config"))
                .isEqualTo("\\<name\\|uid\\>\\[:gid\\] \\*all\\* \\_x\\_ update_config");
        assertThat(CliReference.markdown("--rm=false, start-first, ssh://[USER@]HOST, or $STACKCTL_HOST"))
                .isEqualTo("`--rm=false`, start-first, `ssh://[USER@]HOST`, or `$STACKCTL_HOST`");
    }

    private static String page(String name) {
        return PAGES.getOrDefault(name, "");
    }
}
