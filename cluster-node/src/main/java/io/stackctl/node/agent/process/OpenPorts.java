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
 * @param outside ports bound to an address that is reachable from outside
 * @param loopback ports bound to {@code 127.0.0.1} or {@code ::1}, reachable only inside the container
 */
public record OpenPorts(Set<Integer> outside, Set<Integer> loopback) {
    public static final OpenPorts NONE = new OpenPorts(Set.of(), Set.of());

    /** The relevant columns of proc_pid_net(5), and the state code of a listening socket. */
    private static final int LOCAL_ADDRESS = 1;

    private static final int STATE = 3;
    private static final String LISTENS = "0A";

    public OpenPorts {
        outside = Set.copyOf(outside);
        loopback = Set.copyOf(loopback);
    }

    /** Reads the ports in a process's network namespace. {@code process} is its directory in /proc. */
    static OpenPorts of(Path process) throws IOException {
        var outside = new HashSet<Integer>();
        var loopback = new HashSet<Integer>();
        for (var table : List.of("net/tcp", "net/tcp6")) {
            var file = process.resolve(table);
            // A kernel without IPv6 has no tcp6 table.
            for (var line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                var columns = line.strip().split(" +", STATE + 2);
                if (columns[STATE].equals(LISTENS)) {
                    int colon = columns[LOCAL_ADDRESS].indexOf(':');
                    int port =
                            HexFormat.fromHexDigits(columns[LOCAL_ADDRESS], colon + 1, columns[LOCAL_ADDRESS].length());
                    boolean inside = isLoopback(columns[LOCAL_ADDRESS].substring(0, colon));
                    (inside ? loopback : outside).add(port);
                }
            }
        }
        return new OpenPorts(outside, loopback);
    }

    /** The kernel prints an address as 32-bit words in host byte order. */
    private static boolean isLoopback(String address) throws IOException {
        var written = ByteBuffer.wrap(HexFormat.of().parseHex(address)).order(ByteOrder.nativeOrder());
        var bytes = ByteBuffer.allocate(written.capacity());
        while (written.hasRemaining()) {
            bytes.putInt(written.getInt());
        }
        return InetAddress.getByAddress(bytes.array()).isLoopbackAddress();
    }
}
