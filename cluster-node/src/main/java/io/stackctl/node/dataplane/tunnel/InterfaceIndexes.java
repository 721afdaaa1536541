package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Tracks the kernel's indexes of the interfaces that commands refer to. A recreated interface gets a new index. */
final class InterfaceIndexes {
    /**
     * Keywords that precede an interface name in {@code ip} and {@code bridge} commands. A false match is harmless,
     * because no such interface exists.
     */
    private static final List<String> NAME_KEYWORDS = List.of(" dev ", " via ", " master ", "link set ", "link del ");

    /** Bounds the cache, which also holds interfaces of networks that were removed long ago. */
    private static final int MAX_CACHED = 10_000;

    private final Path interfaces;
    private final Map<String, String> cached = new HashMap<>();

    /** {@code interfaces} is the directory in which the kernel lists the network interfaces. */
    InterfaceIndexes(Path interfaces) {
        this.interfaces = interfaces;
    }

    /**
     * Whether a running {@code ip} or {@code bridge} process is sure to have the current index of every interface in
     * the commands. It caches all interfaces when it starts, so for an interface that is named for the first time or is
     * being created, it may have the index of an earlier interface with that name.
     */
    boolean areCurrentFor(List<String> commands) {
        var names = new TreeSet<String>();
        for (var command : commands) {
            for (var keyword : NAME_KEYWORDS) {
                int found = command.indexOf(keyword);
                if (found >= 0) {
                    int name = found + keyword.length();
                    int end = command.indexOf(' ', name);
                    names.add(command.substring(name, end < 0 ? command.length() : end));
                }
            }
        }
        boolean unchanged = cached.size() < MAX_CACHED;
        if (!unchanged) {
            cached.clear();
        }
        for (var name : names) {
            var ifindex = readIndex(name);
            unchanged &= ifindex.equals(cached.getOrDefault(name, ""));
            cached.put(name, ifindex);
        }
        return unchanged && commands.stream().noneMatch(command -> command.startsWith("link add "));
    }

    private String readIndex(String name) {
        try {
            return Files.readString(interfaces.resolve(name).resolve("ifindex"));
        } catch (IOException missing) {
            return "";
        }
    }
}
