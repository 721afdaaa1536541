package io.stackctl.cli;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs a command line against a fake cluster and captures its output. */
public record CommandRun(int code, String out, String err) {
    /** What every change prints on stderr. */
    public static final String CLUSTER_LINE = "Cluster: default (unix:///run/stackctl/stackctl.sock)\n";

    public static CommandRun of(FakeCluster cluster, String... arguments) {
        return with(Optional.of(cluster), Map.of(), "", arguments);
    }

    /** Runs the command as a GitHub Actions runner would. */
    static CommandRun inWorkflow(FakeCluster cluster, String... arguments) {
        return with(Optional.of(cluster), Map.of("GITHUB_ACTIONS", "true"), "", arguments);
    }

    /** Runs the command in the Compose project of the given file. */
    static CommandRun inProject(FakeCluster cluster, Path file, String input, String... arguments) {
        return with(Optional.of(cluster), Map.of("COMPOSE_FILE", file.toString()), input, arguments);
    }

    static CommandRun withVariables(FakeCluster cluster, Map<String, String> variables, String... arguments) {
        return with(Optional.of(cluster), variables, "", arguments);
    }

    static CommandRun reading(FakeCluster cluster, String input, String... arguments) {
        return with(Optional.of(cluster), Map.of(), input, arguments);
    }

    static CommandRun withoutDaemon(String... arguments) {
        return with(Optional.empty(), Map.of(), "", arguments);
    }

    static CommandRun withoutDaemonIn(Map<String, String> variables, String... arguments) {
        return with(Optional.empty(), variables, "", arguments);
    }

    /** Runs the command with stdout on a terminal of the given width. */
    public static CommandRun onTerminal(int columns, Optional<FakeCluster> cluster, String... arguments) {
        var variables = Map.of("COLUMNS", Integer.toString(columns));
        return with(cluster, variables, "", new ByteArrayOutputStream(), new ByteArrayOutputStream(), arguments);
    }

    /** Like {@code 2>&1}: {@code out} receives both streams, in order. */
    public static CommandRun together(FakeCluster cluster, String... arguments) {
        var both = new ByteArrayOutputStream();
        return with(Optional.of(cluster), Map.of(), "", both, both, arguments);
    }

    private static CommandRun with(
            Optional<FakeCluster> cluster, Map<String, String> variables, String input, String... arguments) {
        return with(cluster, variables, input, new ByteArrayOutputStream(), new ByteArrayOutputStream(), arguments);
    }

    private static CommandRun with(
            Optional<FakeCluster> cluster,
            Map<String, String> variables,
            String input,
            ByteArrayOutputStream out,
            ByteArrayOutputStream err,
            String... arguments) {
        var terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                variables.containsKey("COLUMNS"),
                false);
        int code = run(cluster, variables, terminal, arguments);
        return new CommandRun(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Runs the command with terminals on stdin and stdout, so a person is present unless the variables include CI. */
    public static CommandRun interactively(
            FakeCluster cluster, Map<String, String> variables, InputStream keyboard, String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                keyboard,
                true,
                true,
                false);
        int code = run(Optional.of(cluster), variables, terminal, arguments);
        return new CommandRun(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static int run(
            Optional<FakeCluster> cluster, Map<String, String> variables, Terminal terminal, String... arguments) {
        var environment = new HashMap<>(Map.of("STACKCTL_CONFIG", "/nonexistent"));
        environment.putAll(variables);
        environment.put("USER", "tester");
        var context = new CommandContext(
                terminal,
                environment,
                InstantSource.fixed(Samples.START.plus(Duration.ofMinutes(2))),
                host -> {
                    if (cluster.isEmpty()) {
                        throw new ClusterException(ClusterException.Reason.NO_DAEMON, "no daemon at " + host);
                    }
                    var client = ClusterClient.over(cluster.get().channel());
                    return cluster.get().guarded ? client.withOlderClusterGuard() : client;
                },
                new GlobalOptions());
        return Stackctl.run(context, arguments);
    }
}
