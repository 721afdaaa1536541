package io.stackctl.node.agent.process;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * The TCP ports that are listening in a network namespace.
 *
 * @param external ports bound to an address that is reachable from outside
 * @param loopback ports bound to {@code 127.0.0.1} or {@code ::1}, reachable only inside the container
 */
public record OpenPorts(Set<Integer> external, Set<Integer> loopback) {
    public static final OpenPorts NONE = new OpenPorts(Set.of(), Set.of());

    /** The relevant columns of proc_pid_net(5), and the state code of a listening socket. */
    private static final int LOCAL_ADDRESS = 1;

    private static final int STATE = 3;
    private static final String LISTEN_STATE = "0A";

    /** The engine's DNS server listens here in every container. */
    private static final InetAddress ENGINE_RESOLVER = InetAddress.ofLiteral("127.0.0.11");

    public OpenPorts {
        external = Set.copyOf(external);
        loopback = Set.copyOf(loopback);
    }

    /** Reads the ports in a process's network namespace. {@code process} is its directory in /proc. */
    static OpenPorts of(Path process) throws IOException {
        var external = new HashSet<Integer>();
        var loopback = new HashSet<Integer>();
        for (var table : List.of("net/tcp", "net/tcp6")) {
            var file = process.resolve(table);
            // A kernel without IPv6 has no tcp6 table.
            for (var line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                var columns = line.strip().split(" +", STATE + 2);
                if (columns[STATE].equals(LISTEN_STATE)) {
                    int colon = columns[LOCAL_ADDRESS].indexOf(':');
                    int port =
                            HexFormat.fromHexDigits(columns[LOCAL_ADDRESS], colon + 1, columns[LOCAL_ADDRESS].length());
                    InetAddress address = address(columns[LOCAL_ADDRESS].substring(0, colon));
                    if (!address.equals(ENGINE_RESOLVER)) {
                        (address.isLoopbackAddress() ? loopback : external).add(port);
                    }
                }
            }
        }
        return new OpenPorts(external, loopback);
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
