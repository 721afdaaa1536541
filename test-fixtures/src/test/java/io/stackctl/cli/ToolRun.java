package io.stackctl.cli;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.command.CommandContext;
import io.stackctl.cli.command.GlobalOptions;
import io.stackctl.cli.command.Terminal;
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
 * What one command line came to. The tool runs in this process and asks a real daemon: a process of its own costs a
 * second of a processor, which tests that ask again and again take from the daemons they ask.
 */
public record ToolRun(int code, String out, String err) {
    /** {@code socket}: the daemon's. */
    public static ToolRun of(Path socket, String input, String... arguments) {
        var whole = Stream.concat(Stream.of("--host", "unix://" + socket), Stream.of(arguments));
        return run(Map.of("USER", "tester"), input, whole.toArray(String[]::new));
    }

    /** For a user who is logged in to the registries that the {@code config.json} in that directory names. */
    public static ToolRun loggedIn(Path socket, Path dockerConfig, String... arguments) {
        var whole = Stream.concat(Stream.of("--host", "unix://" + socket), Stream.of(arguments));
        return run(
                Map.of("USER", "tester", "DOCKER_CONFIG", dockerConfig.toString()), "", whole.toArray(String[]::new));
    }

    /** Of a command that is waited for: {@code err} has what it has told so far. */
    public static CompletableFuture<ToolRun> begun(Path socket, ByteArrayOutputStream err, String... arguments) {
        var whole = Stream.concat(Stream.of("--host", "unix://" + socket), Stream.of(arguments));
        return CompletableFuture.supplyAsync(
                () -> run(Map.of("USER", "tester"), "", ClusterClient::connect, err, whole.toArray(String[]::new)));
    }

    /** Of a user whose contexts are in that folder. */
    public static ToolRun configured(Path folder, String... arguments) {
        return run(Map.of("USER", "tester", "STACKCTL_CONFIG", folder.toString()), "", arguments);
    }

    /** The same, for one whose connections are made late. {@code delay}: runs before each. */
    public static ToolRun configured(Path folder, Runnable delay, String... arguments) {
        return run(
                Map.of("USER", "tester", "STACKCTL_CONFIG", folder.toString()),
                "",
                host -> {
                    delay.run();
                    return ClusterClient.connect(host);
                },
                arguments);
    }

    private static ToolRun run(Map<String, String> environment, String input, String... arguments) {
        return run(environment, input, ClusterClient::connect, arguments);
    }

    private static ToolRun run(
            Map<String, String> environment, String input, CommandContext.Connector connector, String... arguments) {
        return run(environment, input, connector, new ByteArrayOutputStream(), arguments);
    }

    private static ToolRun run(
            Map<String, String> environment,
            String input,
            CommandContext.Connector connector,
            ByteArrayOutputStream err,
            String... arguments) {
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                false,
                false);
        var context = new CommandContext(terminal, environment, InstantSource.system(), connector, new GlobalOptions());
        int code = Stackctl.run(context, arguments);
        return new ToolRun(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Everything, for messages. */
    public String all() {
        return "exit code " + code + "\n" + out + err;
    }
}
