package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the help files and man pages that packages ship. */
class ManualTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void write() throws IOException {
        Manual.main(new String[] {
            directory.resolve("help").toString(), directory.resolve("man").toString()
        });
    }

    @Test
    void theHelpOfEachCommandIsWhatTheCommandItselfShows() throws IOException {
        assertThat(directory.resolve("help/--help"))
                .hasContent(CommandRun.withoutDaemon("--help").out());
        assertThat(directory.resolve("help/node/ls/--help"))
                .hasContent(CommandRun.withoutDaemon("node", "ls", "--help").out());
        assertThat(directory.resolve("help/__complete")).doesNotExist();
    }

    @Test
    void aPageNamesOptionsArgumentsExamplesAndThePageAbove() throws IOException {
        assertThat(Files.readString(directory.resolve("man/stackctl-secret-rm.1")))
                .startsWith(".TH STACKCTL-SECRET-RM 1 ")
                .contains(
                        ".SH NAME\nstackctl-secret-rm \\- Remove one or more secrets\n",
                        ".SH ARGUMENTS\n.TP\n\\fISECRET\\fR\nNames or IDs\n",
                        ".TP\n\\fB\\-H\\fR, \\fB\\-\\-host\\fR \\fIADDRESS\\fR\n",
                        ".SH EXAMPLES\n.nf\n  stackctl secret rm db_password\n.fi\n",
                        ".SH SEE ALSO\n.BR stackctl-secret (1)\n");
    }

    @Test
    void thePageOfAGroupLeadsToItsCommands() throws IOException {
        assertThat(Files.readString(directory.resolve("man/stackctl-node.1")))
                .contains(".SH COMMANDS\n", ".TP\n.BR stackctl-node-ls (1)\nList nodes in the swarm\n");
    }
}
