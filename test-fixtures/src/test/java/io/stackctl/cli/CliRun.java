package io.stackctl.cli;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.fixtures.Commands;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The result of one command run against a real daemon. The CLI runs in-process: a separate process costs a second of
 * CPU time, which polling tests would take away from the daemons under test.
 */
public record CliRun(int code, String out, String err) {
    /** Runs a command against the daemon on {@code socket}. */
    public static CliRun of(Path socket, String input, String... arguments) {
        var whole = Stream.concat(Stream.of("--host", "unix://" + socket), Stream.of(arguments));
        return run(Map.of("USER", "tester"), input, whole.toArray(String[]::new));
    }

    /** Runs a command with the registry credentials in the {@code config.json} in {@code dockerConfig}. */
    public static CliRun loggedIn(Path socket, Path dockerConfig, String... arguments) {
        var whole = Stream.concat(Stream.of("--host", "unix://" + socket), Stream.of(arguments));
        return run(
                Map.of("USER", "tester", "DOCKER_CONFIG", dockerConfig.toString()), "", whole.toArray(String[]::new));
    }

    /** Runs a command that finds other programs in {@code directory}. */
    public static CliRun withPrograms(Path directory, String... arguments) {
        return run(Map.of("USER", "tester", "PATH", directory + ":" + Commands.systemPath()), "", arguments);
    }

    /** Starts a command in the background. {@code err} receives its error output as it is written. */
    public static CompletableFuture<CliRun> begun(Path socket, ByteArrayOutputStream err, String... arguments) {
        var whole = Stream.concat(Stream.of("--host", "unix://" + socket), Stream.of(arguments));
        return CompletableFuture.supplyAsync(() -> run(
                Map.of("USER", "tester"),
                "",
                new CommandContext.NetworkConnector(),
                err,
                false,
                whole.toArray(String[]::new)));
    }

    /** Runs a command with the contexts stored in {@code directory}. */
    public static CliRun configured(Path directory, String... arguments) {
        return run(Map.of("USER", "tester", "STACKCTL_CONFIG", directory.toString()), "", arguments);
    }

    /** Runs a command with the contexts stored in {@code directory}, calling {@code delay} before each connection. */
    public static CliRun configured(Path directory, Runnable delay, String... arguments) {
        return run(
                Map.of("USER", "tester", "STACKCTL_CONFIG", directory.toString()),
                "",
                host -> {
                    delay.run();
                    return ClusterClient.connect(host);
                },
                arguments);
    }

    /** Runs a command with exactly these environment variables. */
    public static CliRun with(Map<String, String> environment, String... arguments) {
        return run(environment, "", arguments);
    }

    /** Runs a command whose standard output is a terminal. */
    public static CliRun onTerminal(Map<String, String> environment, String... arguments) {
        return run(
                environment, "", new CommandContext.NetworkConnector(), new ByteArrayOutputStream(), true, arguments);
    }

    private static CliRun run(Map<String, String> environment, String input, String... arguments) {
        return run(environment, input, new CommandContext.NetworkConnector(), arguments);
    }

    static CliRun run(
            Map<String, String> environment, String input, CommandContext.Connector connector, String... arguments) {
        return run(environment, input, connector, new ByteArrayOutputStream(), false, arguments);
    }

    private static CliRun run(
            Map<String, String> environment,
            String input,
            CommandContext.Connector connector,
            ByteArrayOutputStream err,
            boolean outIsTerminal,
            String... arguments) {
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                outIsTerminal,
                false);
        var context = new CommandContext(terminal, environment, InstantSource.system(), connector, new GlobalOptions());
        int code = Stackctl.run(context, arguments);
        return new CliRun(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Returns the exit code and all output, for assertion messages. */
    public String all() {
        return "exit code " + code + "\n" + out + err;
    }
}
