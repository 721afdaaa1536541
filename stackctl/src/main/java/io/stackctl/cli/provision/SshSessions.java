package io.stackctl.cli.provision;

import io.stackctl.cli.client.call.ManagerLabels;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Node;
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

    /** Returns empty unless the login in the node's label works and leads to that node. */
    Optional<Host> inspectIfReachable(Node node) throws InterruptedException {
        var login = HostAddress.parse(node.labels().getOrDefault(ManagerLabels.SSH, ""));
        if (!(login.orElse(HostAddress.DEFAULT) instanceof HostAddress.Ssh address)) {
            return Optional.empty();
        }
        return inspect(List.of(address), new Problems()).stream()
                .filter(host -> host.is(node))
                .findFirst();
    }

    @Override
    public void close() {
        servers.forEach(RemoteShell::close);
    }
}
