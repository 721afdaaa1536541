package io.stackctl.cli;

import io.grpc.ManagedChannel;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.commands.dashboard.DashboardServer.CommandRunner;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cluster.Grant;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.plan.Hazard;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The result of one command run against an in-process cluster. */
public record ProcessRun(int code, String out, String err, List<Hazard> hazards) {
    /** What every change prints on stderr. */
    public static final String CLUSTER_LINE = "Cluster: default (unix:///run/stackctl/stackctl.sock)\n";

    private enum Terminals {
        NONE,
        STDOUT,
        STDIN_AND_STDOUT
    }

    public static ProcessRun of(ProcessCluster cluster, String... arguments) {
        return with(cluster, Map.of("USER", "tester"), arguments);
    }

    static ProcessRun with(ProcessCluster cluster, Map<String, String> variables, String... arguments) {
        return with(cluster, variables, new ByteArrayOutputStream(), arguments);
    }

    /** {@code err} receives the error output as it is written. */
    static ProcessRun with(
            ProcessCluster cluster, Map<String, String> variables, ByteArrayOutputStream err, String... arguments) {
        return run(cluster::channel, variables, err, Terminals.NONE, arguments);
    }

    /** What {@code stackctl dashboard} uses to run the actions on its page. */
    public static CommandRunner dashboardRunner(Supplier<ManagedChannel> channels) {
        var discarded = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        return new DashboardCommandRunner(new CommandContext(
                new Terminal(discarded, discarded, InputStream.nullInputStream(), false, false),
                Map.of("USER", "tester"),
                InstantSource.system(),
                _ -> ClusterClient.over(channels.get()),
                new GlobalOptions()));
    }

    /** Runs the command with stdout on a terminal. */
    static ProcessRun onTerminal(ProcessCluster cluster, Map<String, String> variables, String... arguments) {
        return run(cluster::channel, variables, new ByteArrayOutputStream(), Terminals.STDOUT, arguments);
    }

    /** Runs the command with terminals on stdin and stdout, so a person is present unless the variables include CI. */
    static ProcessRun interactively(ProcessCluster cluster, Map<String, String> variables, String... arguments) {
        return run(cluster::channel, variables, new ByteArrayOutputStream(), Terminals.STDIN_AND_STDOUT, arguments);
    }

    /** Like {@link #interactively}, with a person who types this text. */
    static ProcessRun answering(
            String input, ProcessCluster cluster, Map<String, String> variables, String... arguments) {
        var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        return run(cluster::channel, variables, in, new ByteArrayOutputStream(), Terminals.STDIN_AND_STDOUT, arguments);
    }

    /** Runs the command with a client certificate that has this grant. */
    static ProcessRun as(Grant grant, ProcessCluster cluster, Map<String, String> variables, String... arguments) {
        Supplier<ManagedChannel> channels = () -> {
            try {
                return cluster.channelAs(grant);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        };
        return run(channels, variables, new ByteArrayOutputStream(), Terminals.NONE, arguments);
    }

    /** Runs the command with this text on stdin. */
    static ProcessRun reading(
            String input, ProcessCluster cluster, Map<String, String> variables, String... arguments) {
        var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        return run(cluster::channel, variables, in, new ByteArrayOutputStream(), Terminals.NONE, arguments);
    }

    /** For a command that connects only once. It closes the channel. */
    static ProcessRun over(ManagedChannel channel, String... arguments) {
        return run(() -> channel, Map.of(), new ByteArrayOutputStream(), Terminals.NONE, arguments);
    }

    private static ProcessRun run(
            Supplier<ManagedChannel> channels,
            Map<String, String> variables,
            ByteArrayOutputStream err,
            Terminals terminals,
            String... arguments) {
        return run(channels, variables, InputStream.nullInputStream(), err, terminals, arguments);
    }

    private static ProcessRun run(
            Supplier<ManagedChannel> channels,
            Map<String, String> variables,
            InputStream in,
            ByteArrayOutputStream err,
            Terminals terminals,
            String... arguments) {
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                in,
                terminals == Terminals.STDIN_AND_STDOUT,
                terminals == Terminals.STDOUT || terminals == Terminals.STDIN_AND_STDOUT,
                false);
        var context = new CommandContext(
                terminal,
                variables,
                InstantSource.system(),
                _ -> ClusterClient.over(channels.get()),
                new GlobalOptions());
        var hazards = new ArrayList<Hazard>();
        int code = Stackctl.run(context, hazards, arguments);
        return new ProcessRun(
                code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8), hazards);
    }
}
