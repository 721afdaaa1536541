package io.stackctl.node.rules;

import io.stackctl.fixtures.engine.Commands;
import io.stackctl.fixtures.lab.Namespaces;
import io.stackctl.fixtures.lab.NetworkThread;
import io.stackctl.node.conntrack.ConnectionSelector;
import io.stackctl.node.conntrack.ConnectionTable;
import io.stackctl.node.tunnel.HostProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Hosts with containers, all made of namespaces without any engine: what a table does to traffic is seen within a second. */
final class WiredHosts implements AutoCloseable {
    private static final Path SCRIPTS = Path.of("src/test/resources/rules").toAbsolutePath();
    private static final String PEER = SCRIPTS.resolve("peer.pl").toString();

    private final Namespaces namespaces;
    private final Path log;

    private WiredHosts(Namespaces namespaces, Path log) {
        this.namespaces = namespaces;
        this.log = log;
    }

    /** {@code script}: calls of the functions in {@code hosts.sh}. */
    static WiredHosts of(String script) {
        var _ = Commands.path("perl", "perl-base");
        // Has the kernel load it, as a daemon does: no engine may have run here before.
        var _ = BridgeFilter.isThere();
        try {
            var log = Files.createTempFile("wired-hosts", ".log");
            var whole = "PEER=" + PEER + "\n" + Files.readString(SCRIPTS.resolve("hosts.sh")) + script;
            return new WiredHosts(Namespaces.open(List.of(), whole, log), log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A program as it is started in one of the namespaces: {@code h1}, or a container's name. */
    HostProgram program(String where, String name, String debianPackage) {
        return HostProgram.of(in(where, Commands.path(name, debianPackage)));
    }

    private List<String> in(String where, String... command) {
        var whole = new ArrayList<>(namespaces.entrance());
        whole.addAll(List.of(Commands.path("ip", "iproute2"), "netns", "exec", where));
        whole.addAll(List.of(command));
        return whole;
    }

    /** Has a thread of this JVM do that there. */
    void inside(String where, NetworkThread.Work work) {
        NetworkThread.run(namespaces.network(where), work);
    }

    /** Has the kernel there forget these connections. */
    void forget(String where, List<ConnectionSelector> connections) {
        inside(where, () -> {
            try (var table = new ConnectionTable()) {
                table.forget(connections);
            }
        });
    }

    /** Runs a line of shell there; fails when it does. */
    void run(String where, String line) {
        Commands.require(in(where, "/bin/sh", "-ec", line));
    }

    /**
     * Starts a further server there, which tells its name and what it sees of the client; returns when it listens, tcp and udp.
     *
     * @param address where it listens and what it answers from, empty for all
     */
    void serve(String where, String name, int port, String address) {
        run(where, "perl " + PEER + " serve " + name + " " + port + " " + address + " > /dev/null 2>&1 &");
        run(where, "until grep -qi ':%04X ' /proc/self/net/udp; do sleep 0.05; done".formatted(port));
    }

    /** What so many new connections, or datagrams, hear: the container's name and what it sees of the client, or what went wrong. */
    List<String> ask(String where, String protocol, String host, int port, int count) {
        return Commands.output(in(
                        where,
                        Commands.path("perl", "perl-base"),
                        PEER,
                        "ask",
                        protocol,
                        host,
                        Integer.toString(port),
                        Integer.toString(count))
                .toArray(String[]::new));
    }

    /** What a line of shell writes there. */
    String read(String where, String line) {
        return String.join(
                "\n", Commands.output(in(where, "/bin/sh", "-c", line).toArray(String[]::new)));
    }

    /** One connection that stays. */
    Conversation talk(String where, String protocol, String host, int port) {
        return new Conversation(
                in(where, Commands.path("perl", "perl-base"), PEER, "talk", protocol, host, Integer.toString(port)));
    }

    /** The same by TCP, from that port of the client. */
    Conversation talkFrom(String where, int from, String host, int port) {
        return new Conversation(in(
                where,
                Commands.path("perl", "perl-base"),
                PEER,
                "talk",
                "tcp",
                host,
                Integer.toString(port),
                Integer.toString(from)));
    }

    @Override
    public void close() {
        namespaces.close();
        try {
            Files.deleteIfExists(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
