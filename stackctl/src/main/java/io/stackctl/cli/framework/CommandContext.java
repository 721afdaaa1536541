package io.stackctl.cli.framework;

import io.stackctl.cli.ci.WorkflowCommands;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.call.ClusterTarget;
import io.stackctl.cli.client.call.ClusterTarget.Failover;
import io.stackctl.cli.client.connection.CertificateExpiry;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.TcpConnection;
import io.stackctl.template.TerminalText;
import io.stackctl.wire.PastedSecrets;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** A command's access to its environment: the terminal, variables, the clock and the daemon. */
public record CommandContext(
        Terminal terminal,
        Map<String, String> environment,
        InstantSource clock,
        Connector connector,
        GlobalOptions globals,
        List<String> arguments) {
    /** CI systems set this variable in their jobs. */
    public static final String PIPELINE_VARIABLE = "CI";

    /** The prefixes of the variables that configure the CLI. */
    private static final List<String> VARIABLE_PREFIXES =
            List.of("STACKCTL_", "DOCKER_", "COMPOSE_", "SSL_", "CREDENTIALS_", "XDG_", "ACTIONS_ID_TOKEN_");

    public CommandContext(
            Terminal terminal,
            Map<String, String> environment,
            InstantSource clock,
            Connector connector,
            GlobalOptions globals) {
        this(terminal, environment, clock, connector, globals, List.of());
    }

    /** Connects to a daemon. */
    public interface Connector {
        public ClusterClient connect(HostAddress host) throws ClusterException, InterruptedException;

        default ClusterClient connectTo(ClusterTarget target) throws ClusterException, InterruptedException {
            return connect(target.host());
        }
    }

    /** Connects to real daemons, with failover. */
    public static final class NetworkConnector implements Connector {
        @Override
        public ClusterClient connect(HostAddress host) throws ClusterException, InterruptedException {
            return ClusterClient.connect(host);
        }

        @Override
        public ClusterClient connectTo(ClusterTarget target) throws ClusterException, InterruptedException {
            return ClusterClient.connectTo(target);
        }
    }

    public static CommandContext ofProcess() {
        return new CommandContext(
                Terminal.ofProcess(),
                UserEnvironment.variables(System.getenv()),
                InstantSource.system(),
                new NetworkConnector(),
                new GlobalOptions());
    }

    public ClusterClient connect() throws CommandException, ClusterException, InterruptedException {
        return open(globals.stale ? Failover.IF_UNREACHABLE : Failover.IF_NOT_READY);
    }

    /** Connects without failover, for a command that changes the daemon's own host. */
    public ClusterClient connectToHost() throws CommandException, ClusterException, InterruptedException {
        return open(Failover.NEVER);
    }

    /** Connects to the specified daemon in any state, and to another manager only if it does not respond. */
    public ClusterClient connectForStatus() throws CommandException, ClusterException, InterruptedException {
        return open(Failover.IF_UNREACHABLE);
    }

    /** Connects for a call that changes nothing, and of which the user need not hear. */
    public ClusterClient connectSilently() throws CommandException, ClusterException, InterruptedException {
        return connector.connectTo(new ClusterTarget(
                hosts(), contextName().map(contexts()::managersFile), Failover.IF_NOT_READY, environment, _ -> {}));
    }

    private ClusterClient open(Failover failover) throws CommandException, ClusterException, InterruptedException {
        var expiring = checkCertificate();
        var target = new ClusterTarget(
                hosts(), contextName().map(contexts()::managersFile), failover, environment, this::printNotice);
        var client = connector.connectTo(target).withWaitNotices(this::printNotice);
        if (expiring.isPresent()) {
            printNotice(expiring.get().warning(client.currentGrant()));
        }
        var reader = globals.stale ? client.withStaleReads(this::printNotice) : client;
        return reader.withChangeTarget(new SelectedCluster(this, reader, failover != Failover.NEVER));
    }

    /** Returns an expiring certificate once, however often the command connects. */
    private Optional<CertificateExpiry> checkCertificate() throws CommandException, ClusterException {
        if (globals.certificateChecked || !(host() instanceof HostAddress.Tcp tcp)) {
            return Optional.empty();
        }
        var owner = globals.certificate.isEmpty() ? contextName() : Optional.<String>empty();
        var expiring = TcpConnection.checkExpiry(tcp, owner);
        globals.certificateChecked = true;
        return expiring;
    }

    /** Applies the check that every changing call gets, for a command that changes the cluster's hosts over SSH. */
    public void checkChangeOverSsh(ClusterClient client) throws CommandException {
        var cluster = new SelectedCluster(this, client, /* anyNode= */ true);
        var objection = cluster.objection();
        if (objection.isPresent()) {
            throw CommandException.error(objection.get());
        }
        cluster.onChange();
    }

    /** Records that the command takes images from the engine that Docker's variables name, which explains why they are set. */
    public void useDockerEngine() {
        globals.usesDockerEngine = true;
    }

    /** Keeps the cluster's name off stderr, for a command whose stderr belongs to a container or appears on the dashboard. */
    public void reserveStderr() {
        globals.quiet = true;
    }

    /** Names the selected cluster for a message. */
    public String describeCluster() throws CommandException {
        return "the cluster at " + host()
                + contextName().map(name -> " (context " + name + ")").orElse("");
    }

    /** The context's name, or else the address. */
    String clusterName() throws CommandException {
        return contextName().orElse(host().toString());
    }

    public HostAddress host() throws CommandException {
        return hosts().getFirst();
    }

    /** Returns the addresses that the user specified, without those that a context has learned. */
    public List<HostAddress> hosts() throws CommandException {
        return globals.addresses(environment, contexts());
    }

    /** Returns the active context; empty if a host was specified instead. */
    public Optional<String> contextName() throws CommandException {
        return globals.contextName(environment, contexts());
    }

    /** Returns the user's saved contexts. */
    public NamedContexts contexts() {
        return NamedContexts.of(environment);
    }

    /** Returns a copy that connects through the named context, whatever the command line selects. */
    public CommandContext inContext(String name) {
        var selection = new GlobalOptions();
        selection.context = name;
        selection.typedCommand = globals.typedCommand;
        return new CommandContext(terminal, environment, clock, connector, selection, arguments);
    }

    public CommandContext withArguments(List<String> line) {
        return new CommandContext(terminal, environment, clock, connector, globals, line);
    }

    /** The user's command line, from which every hint that restates it is built. */
    public CommandHint typedCommand() {
        return Objects.requireNonNull(globals.typedCommand, "no command line is being run")
                .get();
    }

    /** Completes a suggested command with the options that selected the cluster, so that it reaches the same one. */
    public String onSameCluster(String command) {
        return command + hideSecrets(globals.selectingOptions());
    }

    /** Hides the secrets that a message repeats from the command line or the CLI's variables. */
    public String hideSecrets(String message) {
        var inputs = new ArrayList<>(arguments);
        environment.forEach((name, value) -> {
            if (VARIABLE_PREFIXES.stream().anyMatch(name::startsWith)) {
                inputs.add(value);
            }
        });
        return PastedSecrets.hide(message, inputs);
    }

    /** Whether a person reads the output and can react. Some CI runners give their jobs a terminal, but they set {@code CI}. */
    public boolean isPersonPresent() {
        return terminal.inIsTerminal() && terminal.outIsTerminal() && !isPipeline();
    }

    public boolean isPipeline() {
        return !environment.getOrDefault(PIPELINE_VARIABLE, "").isEmpty();
    }

    public boolean color() {
        return terminal.color(globals.color, environment);
    }

    /** Returns a writer for workflow commands if the CLI runs under a CI runner that reads them. */
    public Optional<WorkflowCommands> ciWorkflowCommands() {
        return WorkflowCommands.isGitHubActions(environment)
                ? Optional.of(new WorkflowCommands(
                        terminal.err(), environment, () -> UUID.randomUUID().toString(), this::hideSecrets))
                : Optional.empty();
    }

    public void print(String text) {
        terminal.out().print(text);
    }

    /** Like {@link #print}, for text that may contain the CLI's own color sequences. */
    public void printColored(String text) {
        terminal.out().writeBytes(TerminalText.escapeKeepingColours(text).getBytes(StandardCharsets.UTF_8));
    }

    public void printLine(String line) {
        terminal.out().println(line);
    }

    /** Like {@link #printNotice}, for text that may contain the CLI's own color sequences. */
    public void printColoredNotice(String text) {
        terminal.out().flush();
        terminal.err()
                .writeBytes(
                        (TerminalText.escapeKeepingColours(hideSecrets(text)) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Prints a warning or progress message to stderr. */
    public void printNotice(String line) {
        terminal.out().flush();
        terminal.err().println(hideSecrets(line));
    }
}
