package io.stackctl.cli.framework;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.compose.ShellWords;
import io.stackctl.wire.process.Program;
import io.stackctl.wire.tls.PemText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Options that every command accepts, before or after the command name. */
public final class GlobalOptions {
    /** Whether this command has already checked when its client certificate expires. */
    volatile boolean certificateChecked;

    /** Whether this command builds images on a Docker Engine, or uploads them from one. */
    volatile boolean usesDockerEngine;

    /** Whether stderr must carry no notice of the cluster. */
    volatile boolean quiet;

    private volatile boolean plainProgress;

    /** Parses the command line again. That is slow, so it is done only for a hint. */
    volatile @Nullable Supplier<CommandHint> typedCommand;

    private final AtomicBoolean clusterNamed = new AtomicBoolean();
    private final Set<String> emptyOptions = new HashSet<>();

    public static final String HOST_VARIABLE = "STACKCTL_HOST";
    public static final String CONTEXT_VARIABLE = "STACKCTL_CONTEXT";
    public static final String CERTIFICATE_VARIABLE = Program.CERTIFICATE_VARIABLE;

    @Option(
            names = {"-H", "--host"},
            scope = ScopeType.INHERIT,
            paramLabel = "ADDRESS",
            description = "Daemon to connect to: unix:///PATH, ssh://[USER@]HOST or tcp://HOST[:2377] (default: "
                    + "$STACKCTL_HOST, or the context's host). Separate several managers with commas")
    public String host = "";

    @Option(
            names = "--context",
            scope = ScopeType.INHERIT,
            paramLabel = "CONTEXT",
            description = "Name of the context to use (default: $STACKCTL_CONTEXT, or the context set with \"stackctl "
                    + "context use\")")
    public String context = "";

    @Option(
            names = "--certificate",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description =
                    "Client certificate for a tcp:// host (default: the context's certificate, or $STACKCTL_CERTIFICATE)")
    public String certificate = "";

    @Option(
            names = "--color",
            scope = ScopeType.INHERIT,
            paramLabel = "WHEN",
            description = "When to color output: auto, always or never (default: auto)")
    ColorChoice color = ColorChoice.AUTO;

    @Option(
            names = "--stale",
            scope = ScopeType.INHERIT,
            description = "Read the manager's local state, even without a quorum, and report how old it is")
    public boolean stale;

    /** Receives each option on the command line from its parser. The value of a flag is {@code true} or {@code false}. */
    public void onOption(List<String> names, String value) {
        if ((names.contains("--quiet") && value.equals("true"))
                || (names.contains("--progress")
                        && (value.equalsIgnoreCase("quiet") || value.equalsIgnoreCase("json")))) {
            quiet = true;
        }
        if (names.contains("--progress")) {
            plainProgress = value.equalsIgnoreCase("plain");
        }
        if (value.isEmpty()) {
            emptyOptions.addAll(names);
        }
    }

    /** Receives the parser of the command line that is being run. */
    public void onCommandLine(Supplier<CommandHint> parser) {
        typedCommand = parser;
    }

    /** Whether the user asked for every detail, such as the complete output of builds, which {@code --progress plain} means in Docker too. */
    public boolean printsDetails() {
        return plainProgress;
    }

    /** Returns true at most once, however many changes the command makes. */
    boolean shouldNameCluster() {
        return !quiet && !clusterNamed.getAndSet(true);
    }

    /** The options that selected the cluster, each after a space, so that a suggested command reaches the same one. */
    String selectingOptions() {
        return option("--host", host) + option("--context", context) + option("--certificate", certificate);
    }

    private static String option(String name, String value) {
        return value.isEmpty() ? "" : " " + ShellWords.join(List.of(name, value));
    }

    /** Whether an option or a variable selects the cluster, rather than {@code context use} or the default. */
    boolean selectsCluster(Map<String, String> environment) {
        return !host.isEmpty()
                || !context.isEmpty()
                || environment.containsKey(CONTEXT_VARIABLE)
                || environment.containsKey(HOST_VARIABLE);
    }

    /** Fails on an empty option, or on an empty variable that nothing overrides. An unset shell variable produces both. */
    public void refuseEmptySelection(Map<String, String> environment) throws CommandException {
        for (var option : List.of("--host", "--context")) {
            if (emptyOptions.contains(option)) {
                throw CommandException.error(
                        option + " is empty: give it a value, or omit it to use the current context");
            }
        }
        var variable = environment.containsKey(CONTEXT_VARIABLE) ? CONTEXT_VARIABLE : HOST_VARIABLE;
        if (host.isEmpty() && context.isEmpty() && "".equals(environment.get(variable))) {
            throw CommandException.error(variable + " is empty: give it a value, or unset it");
        }
    }

    /** Resolves the daemon's address from the command line, then the environment, then {@code context use}. */
    List<HostAddress> addresses(Map<String, String> environment, NamedContexts contexts) throws CommandException {
        var hosts = new ArrayList<>(hosts(environment, contexts));
        hosts.set(0, withCertificate(hosts.getFirst(), environment));
        return hosts;
    }

    /** {@code --certificate} overrides the context's certificate, which overrides the environment variable. */
    private HostAddress withCertificate(HostAddress address, Map<String, String> environment) throws CommandException {
        if (!(address instanceof HostAddress.Tcp tcp)) {
            if (!certificate.isEmpty()) {
                throw CommandException.error("--certificate applies only to tcp:// hosts, but the host is " + address);
            }
            return address;
        }
        if (!certificate.isEmpty()) {
            return tcp.withCertificate(certificateFile());
        }
        var variable = environment.getOrDefault(CERTIFICATE_VARIABLE, "");
        if (tcp.certificate().isPresent() || variable.isEmpty()) {
            return tcp;
        }
        return PemText.decode(variable)
                .map(tcp::withCertificatePem)
                .orElseGet(() -> tcp.withCertificate(Path.of(variable)));
    }

    /** Returns the file that {@code --certificate} names. */
    public Path certificateFile() throws CommandException {
        if (PemText.decode(certificate).isPresent()) {
            throw CommandException.error("--certificate takes a file, because other users can read a command line. "
                    + "Specify the file's path, or put its contents in $STACKCTL_CERTIFICATE");
        }
        return Path.of(certificate);
    }

    private List<HostAddress> hosts(Map<String, String> environment, NamedContexts contexts) throws CommandException {
        if (!host.isEmpty() && !context.isEmpty()) {
            throw CommandException.error("conflicting options: cannot specify both --host and --context");
        }
        var name = contextName(environment, contexts);
        return name.isPresent()
                ? contexts.find(name.get()).hosts()
                : parseHosts(host.isEmpty() ? environment.getOrDefault(HOST_VARIABLE, "") : host);
    }

    /** Returns the context that provides the daemon's address; empty if a host was specified instead. */
    Optional<String> contextName(Map<String, String> environment, NamedContexts contexts) throws CommandException {
        refuseEmptySelection(environment);
        if (!host.isEmpty()) {
            return Optional.empty();
        }
        var name = context.isEmpty() ? environment.getOrDefault(CONTEXT_VARIABLE, "") : context;
        if (!name.isEmpty()) {
            return Optional.of(name);
        }
        return environment.getOrDefault(HOST_VARIABLE, "").isEmpty()
                ? Optional.of(contexts.current())
                : Optional.empty();
    }

    /** Parses one address, or a comma-separated list of managers. A socket's path may contain commas. */
    public static List<HostAddress> parseHosts(String text) throws CommandException {
        if (!text.startsWith("ssh://") && !text.startsWith("tcp://")) {
            return List.of(parseHost(text));
        }
        var hosts = new ArrayList<HostAddress>();
        for (var part : text.split(",", -1)) {
            hosts.add(parseHost(part.isBlank() ? text : part.strip()));
            if (!hosts.getLast().getClass().equals(hosts.getFirst().getClass())) {
                throw CommandException.error(
                        "invalid host list " + text + ": use only ssh:// or only tcp:// addresses");
            }
        }
        return List.copyOf(hosts);
    }

    public static HostAddress parseHost(String text) throws CommandException {
        return HostAddress.parse(text)
                .orElseThrow(() -> CommandException.error("invalid host " + text
                        + ": expected unix:///path/to/daemon.sock, ssh://[USER@]HOST[:PORT] or tcp://HOST[:PORT]"));
    }
}
