package io.stackctl.simulation.operator;

import io.stackctl.cli.Stackctl;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.node.control.api.SimulatedManager;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** Runs the real CLI against a simulated cluster, and keeps a transcript. */
final class SimulatedShell {
    record Output(int code, String text) {}

    private final SimulatedManager manager;
    private final Map<String, String> environment;
    private final StringBuilder transcript = new StringBuilder();

    SimulatedShell(SimulatedManager manager, Path directory) {
        this.manager = manager;
        this.environment = Map.of(
                "USER", "tester",
                "NO_COLOR", "1",
                "COLUMNS", "500",
                "STACKCTL_CONFIG", directory.resolve("config").toString());
    }

    Output piped(List<String> arguments) {
        return run(arguments, false);
    }

    Output onTerminal(String... arguments) {
        return run(List.of(arguments), true);
    }

    void note(String text) {
        transcript.append("# ").append(text).append('\n');
    }

    String transcript() {
        return transcript.toString();
    }

    private Output run(List<String> arguments, boolean outIsTerminal) {
        var bytes = new ByteArrayOutputStream();
        var stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        var context = new CommandContext(
                new Terminal(stream, stream, InputStream.nullInputStream(), false, outIsTerminal, false),
                environment,
                InstantSource.fixed(Instant.EPOCH),
                _ -> ClusterClient.over(manager.channel()),
                new GlobalOptions());
        int code = Stackctl.run(context, arguments.toArray(String[]::new));
        var output = new Output(code, bytes.toString(StandardCharsets.UTF_8));
        transcript.append(
                "$ stackctl %s\n%s(exit code %d)\n".formatted(String.join(" ", arguments), output.text(), code));
        return output;
    }
}
