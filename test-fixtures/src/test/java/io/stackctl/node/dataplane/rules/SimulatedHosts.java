package io.stackctl.node.dataplane.rules;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Namespaces;
import io.stackctl.fixtures.lab.NetworkThread;
import io.stackctl.node.dataplane.conntrack.ConnectionSelector;
import io.stackctl.node.dataplane.conntrack.ConnectionTable;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulates hosts and containers with network namespaces and no engine, so the effect of a table on traffic can be
 * tested within a second.
 */
final class SimulatedHosts implements AutoCloseable {
    private static final Path SCRIPTS = Path.of("src/test/resources/rules").toAbsolutePath();
    private static final String PEER = SCRIPTS.resolve("peer.pl").toString();

    private final Namespaces namespaces;
    private final Path log;

    /** The kernel may choose a source port again, and a datagram from it would follow the earlier flow. */
    private final AtomicInteger nextUdpSourcePort = new AtomicInteger(21_000);

    private SimulatedHosts(Namespaces namespaces, Path log) {
        this.namespaces = namespaces;
        this.log = log;
    }

    /** {@code script} calls the functions in {@code hosts.sh}. */
    static SimulatedHosts of(String script) {
        var _ = Commands.path("perl", "perl-base");
        // Load the kernel module as a daemon does, because no engine may have run on this host yet.
        var _ = BridgeFilter.ensureLoaded();
        try {
            var log = Files.createTempFile("wired-hosts", ".log");
            var whole = "PEER=" + PEER + "\n" + Files.readString(SCRIPTS.resolve("hosts.sh")) + script;
            return new SimulatedHosts(Namespaces.open(List.of(), whole, log), log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a program that runs in a namespace, such as {@code h1} or a container's name. */
    HostProgram program(String where, String name, String debianPackage) {
        return HostProgram.of(in(where, Commands.path(name, debianPackage)));
    }

    private List<String> in(String where, String... command) {
        var whole = new ArrayList<>(namespaces.entrance());
        whole.addAll(List.of(Commands.path("ip", "iproute2"), "netns", "exec", where));
        whole.addAll(List.of(command));
        return whole;
    }

    /** Runs the work in the namespace, on a thread of this JVM. */
    void inside(String where, NetworkThread.Work work) {
        NetworkThread.run(namespaces.network(where), work);
    }

    /** Deletes the matching connection tracking entries in the namespace. */
    void forget(String where, List<ConnectionSelector> connections) {
        inside(where, () -> {
            try (var table = new ConnectionTable()) {
                table.delete(connections);
            }
        });
    }

    /** Runs a shell command in the namespace, and fails if the command fails. */
    void run(String where, String line) {
        Commands.require(in(where, "/bin/sh", "-ec", line));
    }

    /**
     * Starts another server in the namespace, and returns once it listens on TCP and UDP. The server responds with its
     * name and the client address that it sees.
     *
     * @param address the address to listen on and respond from; empty for all addresses
     */
    void serve(String where, String name, int port, String address) {
        run(where, "perl " + PEER + " serve " + name + " " + port + " " + address + " > /dev/null 2>&1 &");
        run(where, "until grep -qi ':%04X ' /proc/self/net/udp; do sleep 0.05; done".formatted(port));
    }

    /**
     * Makes {@code count} new connections or UDP requests. Each result is the container's name and the client address
     * that it sees, or the error.
     */
    List<String> query(String where, String protocol, String host, int port, int count) {
        return Commands.output(in(
                        where,
                        Commands.path("perl", "perl-base"),
                        PEER,
                        "ask",
                        protocol,
                        host,
                        Integer.toString(port),
                        Integer.toString(count),
                        Integer.toString(protocol.equals("udp") ? nextUdpSourcePort.getAndAdd(count) : 0))
                .toArray(String[]::new));
    }

    /** Runs a shell command in the namespace and returns its output. */
    String read(String where, String line) {
        return String.join(
                "\n", Commands.output(in(where, "/bin/sh", "-c", line).toArray(String[]::new)));
    }

    /** Opens a long-lived connection. */
    Conversation talk(String where, String protocol, String host, int port) {
        return new Conversation(
                in(where, Commands.path("perl", "perl-base"), PEER, "talk", protocol, host, Integer.toString(port)));
    }

    /** Opens a long-lived TCP connection from the given client port. */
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
