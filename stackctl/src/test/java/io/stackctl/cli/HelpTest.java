package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.Help;
import io.stackctl.cli.framework.HelpText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HelpTest {
    @Test
    void theCommonCommandsComeFirstAndTheGlobalOptionsLast() {
        assertThat(CommandRun.withoutDaemon("--help").out())
                .startsWith("Usage:  stackctl [OPTIONS] COMMAND\n")
                .containsSubsequence(
                        "\nCommon Commands:\n  deploy ",
                        "\nManagement Commands:\n",
                        "\n  service ",
                        "\nGlobal Options:\n",
                        "\n  -H, --host ADDRESS ",
                        "\n  -v, --version ")
                .doesNotContain("__complete");
    }

    @Test
    void aCommandListsItsAliasesAndOnlyItsOwnOptions() {
        assertThat(CommandRun.withoutDaemon("deploy", "--help").out())
                .startsWith("Usage:  stackctl deploy [OPTIONS] [STACK]\n")
                .contains("\nAliases:\n  stackctl deploy, stackctl up\n", "\n  -d, --detach  ", "\n      --prune  ")
                .doesNotContain("--certificate", "--color", "--context", "--host", "--stale")
                .endsWith("Run 'stackctl --help' for the global options.\n");
    }

    @Test
    void everyFormOfTheRequestGivesTheSameHelp() {
        var help = CommandRun.withoutDaemon("node", "--help").out();
        assertThat(help).startsWith("Usage:  stackctl node COMMAND\n").contains("\nCommands:\n");
        assertThat(List.of(
                        CommandRun.withoutDaemon("node"),
                        CommandRun.withoutDaemon("help", "node"),
                        CommandRun.withoutDaemon("--help", "node")))
                .containsOnly(new CommandRun(0, help, ""));
    }

    @Test
    void helpWrapsToTheWidthOfTheTerminal() {
        assertThat(CommandRun.onTerminal(200, Optional.empty(), "--help").out())
                .contains("unix:///PATH, ssh://[USER@]HOST or tcp://HOST[:2377] (default: $STACKCTL_HOST");
        assertThat(CommandRun.onTerminal(60, Optional.empty(), "--help").out().lines())
                .allMatch(line -> line.length() <= 60);
    }

    @Test
    void noCommandShowsParserArtifactsBreaksAWordOrOverflows() {
        for (var command : Manual.commands()) {
            var line = Manual.commandLine(CommandContext.ofProcess(), command);
            var spec = line.getCommandSpec();
            for (int width : new int[] {60, 80, 120}) {
                var help = Help.of(line, width);
                assertThat(help).as("%s", command).doesNotContain("[=<", "DEFAULT-VALUE", "%%", "%n");
                var joined = help.replaceAll("\\s+", " ");
                for (var option : HelpText.ownOptions(spec)) {
                    assertThat(HelpText.label(option)).as("%s", command).doesNotContain("<");
                    assertThat(joined).contains(HelpText.oneLine(option.description()));
                }
                // Only an example, or a single word, may be wider than the terminal.
                assertThat(help.lines().filter(text -> text.length() > width).map(String::strip))
                        .as("%s at %d columns", command, width)
                        .allMatch(text -> HelpText.examples(spec).contains(text)
                                || !text.replaceFirst(".*   ", "").contains(" "));
            }
        }
    }

    @Test
    void everyOptionOfAReleaseCommandIsInAGroup() {
        assertThat(CommandRun.withoutDaemon("deploy", "--help").out())
                .containsSubsequence(
                        "\nFile Options:\n  -c, --compose-file",
                        "\nImage Options:\n      --build",
                        "\nRelease Options:\n",
                        "\nWait Options:\n  -d, --detach",
                        "\nOutput Options:\n");
        for (var command : List.of("deploy", "diff", "rollback")) {
            assertThat(CommandRun.withoutDaemon(command, "--help").out()).doesNotContain("\nOptions:\n");
        }
    }
}
