package io.stackctl.node.agent.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * The ports that are listening in a network namespace.
 *
 * @param external TCP ports bound to an address that is reachable from outside
 * @param loopback TCP ports bound to {@code 127.0.0.1} or {@code ::1}, reachable only inside the container
 * @param udp the ports of the UDP sockets that are not connected to a peer, on any address
 */
public record OpenPorts(Set<Integer> external, Set<Integer> loopback, Set<Integer> udp) {
    public static final OpenPorts NONE = new OpenPorts(Set.of(), Set.of());

    /** The relevant columns of proc_pid_net(5), and the state codes of listening sockets. */
    private static final int LOCAL_ADDRESS = 1;

    private static final int STATE = 3;
    private static final String LISTEN_STATE = "0A";
    private static final String UNCONNECTED_STATE = "07";

    /** The engine's DNS server listens here in every container. */
    private static final InetAddress ENGINE_RESOLVER = InetAddress.ofLiteral("127.0.0.11");

    public OpenPorts {
        external = Set.copyOf(external);
        loopback = Set.copyOf(loopback);
        udp = Set.copyOf(udp);
    }

    public OpenPorts(Set<Integer> external, Set<Integer> loopback) {
        this(external, loopback, Set.of());
    }

    /** Reads the ports in a process's network namespace. {@code process} is its directory in /proc. */
    static OpenPorts of(Path process) throws IOException {
        var external = new HashSet<Integer>();
        var loopback = new HashSet<Integer>();
        for (var socket : sockets(process, "tcp", LISTEN_STATE)) {
            (socket.getAddress().isLoopbackAddress() ? loopback : external).add(socket.getPort());
        }
        var udp = new HashSet<Integer>();
        sockets(process, "udp", UNCONNECTED_STATE).forEach(socket -> udp.add(socket.getPort()));
        return new OpenPorts(external, loopback, udp);
    }

    private static List<InetSocketAddress> sockets(Path process, String protocol, String state) throws IOException {
        var sockets = new ArrayList<InetSocketAddress>();
        for (var table : List.of(protocol, protocol + "6")) {
            var file = process.resolve("net").resolve(table);
            // A kernel without IPv6 has no tables for it.
            for (var line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                var columns = line.strip().split(" +", STATE + 2);
                if (columns[STATE].equals(state)) {
                    int colon = columns[LOCAL_ADDRESS].indexOf(':');
                    int port =
                            HexFormat.fromHexDigits(columns[LOCAL_ADDRESS], colon + 1, columns[LOCAL_ADDRESS].length());
                    InetAddress address = address(columns[LOCAL_ADDRESS].substring(0, colon));
                    if (!address.equals(ENGINE_RESOLVER)) {
                        sockets.add(new InetSocketAddress(address, port));
                    }
                }
            }
        }
        return sockets;
    }

    /** The kernel prints an address as 32-bit words in host byte order. */
    private static InetAddress address(String address) throws IOException {
        var hostOrder = ByteBuffer.wrap(HexFormat.of().parseHex(address)).order(ByteOrder.nativeOrder());
        var bytes = ByteBuffer.allocate(hostOrder.capacity());
        while (hostOrder.hasRemaining()) {
            bytes.putInt(hostOrder.getInt());
        }
        return InetAddress.getByAddress(bytes.array());
    }
}
