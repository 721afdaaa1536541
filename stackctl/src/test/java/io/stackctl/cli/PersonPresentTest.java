package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PersonPresentTest {
    @Test
    void aPersonHasTerminalsOnStdinAndStdout() {
        assertThat(context(true, true, Map.of()).isPersonPresent()).isTrue();
        assertThat(context(false, true, Map.of()).isPersonPresent()).isFalse();
        assertThat(context(true, false, Map.of()).isPersonPresent()).isFalse();
    }

    @Test
    void aCiJobWithTerminalsIsNotAPerson() {
        assertThat(context(true, true, Map.of("CI", "true")).isPersonPresent()).isFalse();
        assertThat(context(true, true, Map.of("CI", "woodpecker")).isPersonPresent())
                .isFalse();
    }

    private static CommandContext context(boolean inIsTerminal, boolean outIsTerminal, Map<String, String> variables) {
        var discarded = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        var terminal =
                new Terminal(discarded, discarded, InputStream.nullInputStream(), inIsTerminal, outIsTerminal, true);
        return new CommandContext(
                terminal,
                variables,
                InstantSource.system(),
                new CommandContext.NetworkConnector(),
                new GlobalOptions());
    }
}
