package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Tracks the kernel's indexes of the interfaces that commands refer to. A recreated interface gets a new index. */
final class InterfaceNumbers {
    /**
     * Keywords that precede an interface name in {@code ip} and {@code bridge} commands. A false match is harmless,
     * because no such interface exists.
     */
    private static final List<String> BEFORE_NAMES = List.of(" dev ", " via ", " master ", "link set ", "link del ");

    /** Bounds the cache, which also holds interfaces of networks that were removed long ago. */
    private static final int KNOWN_MOST = 10_000;

    private final Path interfaces;
    private final Map<String, String> known = new HashMap<>();

    /** {@code interfaces} is the directory in which the kernel lists them. */
    InterfaceNumbers(Path interfaces) {
        this.interfaces = interfaces;
    }

    /**
     * Whether a running process is sure to have the current index of every interface in the commands. It caches all interfaces when it starts,
     * so it may know a predecessor of one that is named for the first time or is being created.
     */
    boolean stayIn(List<String> commands) {
        var names = new TreeSet<String>();
        for (var command : commands) {
            for (var before : BEFORE_NAMES) {
                int found = command.indexOf(before);
                if (found >= 0) {
                    int name = found + before.length();
                    int end = command.indexOf(' ', name);
                    names.add(command.substring(name, end < 0 ? command.length() : end));
                }
            }
        }
        boolean same = known.size() < KNOWN_MOST;
        if (!same) {
            known.clear();
        }
        for (var name : names) {
            var number = number(name);
            same &= number.equals(known.getOrDefault(name, ""));
            known.put(name, number);
        }
        return same && commands.stream().noneMatch(command -> command.startsWith("link add "));
    }

    private String number(String name) {
        try {
            return Files.readString(interfaces.resolve(name).resolve("ifindex"));
        } catch (IOException none) {
            return "";
        }
    }
}
