package io.stackctl.node.dataplane.ingress;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The addresses on which a port is in use on this host, and the process, such as {@code nginx (pid 812)}, if known.
 * They come from {@code /proc} (proc_pid_net(5)), which has the inodes of the port's sockets and the processes that have them
 * open. Only root can see other users' processes.
 */
record PortHolder(List<InetAddress> addresses, Optional<String> process) {
    private static final Path PROC = Path.of("/proc");
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;
    /** The TCP listen state. An unconnected UDP socket has state 07. */
    private static final String LISTENING = "0A";

    private static final String UNCONNECTED = "07";

    /** Ignores the sockets on other addresses, which do not conflict with the port. */
    static PortHolder of(PublishedPort port) {
        try {
            var sockets = sockets(port);
            return new PortHolder(
                    sockets.values().stream().distinct().toList(),
                    sockets.isEmpty() ? Optional.empty() : holder(sockets.keySet()));
        } catch (IOException | DirectoryIteratorException e) {
            return new PortHolder(List.of(), Optional.empty());
        }
    }

    private static Map<String, InetAddress> sockets(PublishedPort port) throws IOException {
        var protocol = port.protocol().toString();
        var state = port.protocol() == Protocol.TCP ? LISTENING : UNCONNECTED;
        var suffix = ":%04X".formatted(port.port());
        var sockets = new LinkedHashMap<String, InetAddress>();
        for (var table : List.of(protocol, protocol + "6")) {
            var file = PROC.resolve("self/net/" + table);
            if (Files.exists(file)) {
                for (var line : Files.readAllLines(file)) {
                    var fields = line.strip().split("\\s+", -1);
                    if (fields.length > INODE
                            && fields[LOCAL_ADDRESS].endsWith(suffix)
                            && fields[STATE].equals(state)) {
                        var address = address(fields[LOCAL_ADDRESS]);
                        if (port.overlaps(new PublishedPort(Optional.of(address), port.port(), port.protocol()))) {
                            sockets.put("socket:[" + fields[INODE] + "]", address);
                        }
                    }
                }
            }
        }
        return sockets;
    }

    /** The kernel prints an address as 32-bit words in the host's byte order. */
    private static InetAddress address(String field) throws IOException {
        var words = ByteBuffer.wrap(HexFormat.of().parseHex(field, 0, field.indexOf(':')));
        var bytes = ByteBuffer.allocate(words.remaining()).order(ByteOrder.nativeOrder());
        while (words.hasRemaining()) {
            bytes.putInt(words.getInt());
        }
        return InetAddress.getByAddress(bytes.array());
    }

    private static Optional<String> holder(Set<String> sockets) throws IOException {
        try (var processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (var process : processes) {
                if (hasOpen(process, sockets)) {
                    return Optional.of(name(process) + " (pid " + process.getFileName() + ")");
                }
            }
        }
        return Optional.empty();
    }

    /** Ignores read errors, because a process may exit or close a file during the scan. */
    private static boolean hasOpen(Path process, Set<String> sockets) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(process.resolve("fd"))) {
            for (var file : files) {
                if (sockets.contains(target(file))) {
                    return true;
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return false;
        }
        return false;
    }

    private static String target(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException e) {
            return "";
        }
    }

    private static String name(Path process) {
        try {
            return Files.readString(process.resolve("comm")).strip();
        } catch (IOException e) {
            return "a process";
        }
    }
}
