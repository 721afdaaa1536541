package io.stackctl.cli.provision;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.SshLogin;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Node;
import io.stackctl.wire.HostLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The SSH connections of one command. */
public final class SshSessions implements AutoCloseable {
    private final CommandContext context;
    private final Dialer dialer;
    private final List<RemoteShell> servers = new ArrayList<>();

    interface Dialer {
        RemoteShell open(HostAddress.Ssh address) throws CommandException, InterruptedException;
    }

    public SshSessions(CommandContext context) {
        this(context, address -> SshRemoteShell.open("ssh", address, context.environment()));
    }

    SshSessions(CommandContext context, Dialer dialer) {
        this.context = context;
        this.dialer = dialer;
    }

    /** Parses arguments of the form {@code [USER@]HOST[:PORT]}. */
    public static List<HostAddress.Ssh> parse(List<String> hosts) throws CommandException {
        var parsed = new ArrayList<HostAddress.Ssh>();
        for (var text : hosts) {
            if (!(HostAddress.parse(text.contains("://") ? text : "ssh://" + text)
                            .orElse(HostAddress.DEFAULT)
                    instanceof HostAddress.Ssh address)) {
                throw CommandException.error("invalid host " + text + ": expected [USER@]HOST[:PORT]");
            }
            if (parsed.contains(address)) {
                throw CommandException.error("host " + text + " is listed twice");
            }
            parsed.add(address);
        }
        return parsed;
    }

    /**
     * Collects the facts of each host. Logs in to one host at a time, because ssh may prompt the user. A host that
     * fails is left out and added to the problems.
     */
    List<Host> inspect(List<HostAddress.Ssh> addresses, Problems problems) throws InterruptedException {
        var hosts = new ArrayList<Host>();
        for (var address : addresses) {
            context.printNotice(address.destination() + ": checking");
            try {
                var server = dialer.open(address);
                servers.add(server);
                hosts.add(new Host(
                        server,
                        HostFacts.parse(
                                server.run(List.of("inspect")), context.clock().instant())));
            } catch (CommandException failure) {
                problems.add(String.valueOf(failure.getMessage()));
            }
        }
        return hosts;
    }

    /**
     * Logs in as the node's labels say, which may lead to another host by now. The saved login may be someone else's, so the
     * second attempt uses the node's address with the user and port of the current context.
     */
    Optional<Host> inspectByLabels(Node node, Problems problems) throws CommandException, InterruptedException {
        var failures = new Problems();
        var host = attempt(node.labels().getOrDefault(HostLabels.SSH, ""), failures);
        String address = node.labels().get(HostLabels.ADDRESS);
        if (host.isEmpty() && address != null && context.host() instanceof HostAddress.Ssh own) {
            String login = SshLogin.of(own, context.environment()).onHost(address);
            if (!login.equals(node.labels().get(HostLabels.SSH))) {
                host = attempt(login, failures);
            }
        }
        if (host.isEmpty()) {
            problems.addAll(failures);
        }
        return host;
    }

    private Optional<Host> attempt(String login, Problems problems) throws InterruptedException {
        if (login.isEmpty()) {
            return Optional.empty();
        }
        try {
            return inspect(parse(List.of(login)), problems).stream().findFirst();
        } catch (CommandException invalid) {
            problems.add(String.valueOf(invalid.getMessage()));
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        servers.forEach(RemoteShell::close);
    }
}
