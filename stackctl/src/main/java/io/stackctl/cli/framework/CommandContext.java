package io.stackctl.cli.framework;

import io.stackctl.cli.ci.WorkflowCommands;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.template.TerminalText;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A command's access to its environment: the terminal, variables, the clock and the daemon. */
public record CommandContext(
        Terminal terminal,
        Map<String, String> environment,
        InstantSource clock,
        Connector connector,
        GlobalOptions globals) {
    /** Connects to a daemon. */
    public interface Connector {
        public ClusterClient connect(HostAddress host) throws ClusterException, InterruptedException;
    }

    public static CommandContext ofProcess() {
        return new CommandContext(
                Terminal.ofProcess(),
                UserEnvironment.variables(System.getenv()),
                InstantSource.system(),
                host -> ClusterClient.connect(host),
                new GlobalOptions());
    }

    public ClusterClient connect() throws CommandException, ClusterException, InterruptedException {
        var client = connector.connect(host()).withWaitNotices(this::printNotice);
        return globals.stale ? client.withStaleReads(this::printNotice) : client;
    }

    public HostAddress host() throws CommandException {
        return globals.address(environment, contexts());
    }

    /** Returns the active context; empty if a host was specified instead. */
    public Optional<String> contextName() throws CommandException {
        return globals.contextName(environment, contexts());
    }

    /** Returns the user's saved contexts. */
    public NamedContexts contexts() {
        return NamedContexts.of(environment);
    }

    public boolean color() {
        return terminal.color(globals.color, environment);
    }

    /** Returns a writer for workflow commands if the CLI runs under a CI runner that reads them. */
    public Optional<WorkflowCommands> ciWorkflowCommands() {
        return WorkflowCommands.isGitHubActions(environment)
                ? Optional.of(new WorkflowCommands(
                        terminal.err(), environment, () -> UUID.randomUUID().toString()))
                : Optional.empty();
    }

    public void print(String text) {
        terminal.out().print(text);
    }

    public void printLine(String line) {
        terminal.out().println(line);
    }

    /** Like {@link #printNotice}, for text that may contain the CLI's own color sequences. */
    public void printColoredNotice(String text) {
        terminal.out().flush();
        terminal.err().writeBytes((TerminalText.escapeKeepingColours(text) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Prints a warning or progress message to stderr. */
    public void printNotice(String line) {
        terminal.out().flush();
        terminal.err().println(line);
    }
}
