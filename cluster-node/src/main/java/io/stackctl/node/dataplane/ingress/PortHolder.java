package io.stackctl.node.dataplane.ingress;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the process that uses a port on this host. It reads {@code /proc} (proc_pid_net(5)) for the inodes of the
 * port's sockets, then for a process that has one of them open. Only root can see other users' processes.
 */
final class PortHolder {
    private static final Path PROC = Path.of("/proc");
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;
    /** The TCP listen state. An unconnected UDP socket has state 07. */
    private static final String LISTENING = "0A";

    private static final String UNCONNECTED = "07";

    private PortHolder() {}

    /** Returns text such as {@code nginx (pid 812)}, or empty if the process cannot be determined. */
    static Optional<String> of(PublishedPort port) {
        try {
            var sockets = sockets(port);
            return sockets.isEmpty() ? Optional.empty() : holder(sockets);
        } catch (IOException | DirectoryIteratorException e) {
            return Optional.empty();
        }
    }

    private static Set<String> sockets(PublishedPort port) throws IOException {
        var protocol = port.protocol().toString();
        var state = port.protocol() == Protocol.TCP ? LISTENING : UNCONNECTED;
        var suffix = ":%04X".formatted(port.port());
        var sockets = new HashSet<String>();
        for (var table : List.of(protocol, protocol + "6")) {
            var file = PROC.resolve("self/net/" + table);
            if (Files.exists(file)) {
                for (var line : Files.readAllLines(file)) {
                    var fields = line.strip().split("\\s+", -1);
                    if (fields.length > INODE
                            && fields[LOCAL_ADDRESS].endsWith(suffix)
                            && fields[STATE].equals(state)) {
                        sockets.add("socket:[" + fields[INODE] + "]");
                    }
                }
            }
        }
        return sockets;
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
