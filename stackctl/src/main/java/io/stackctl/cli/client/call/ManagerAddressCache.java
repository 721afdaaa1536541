package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a context has learned about its cluster. The file has one address or {@code KEY=VALUE} per line. Version 1.0.0
 * reads the lines of the form {@code HOST:PORT} and ignores the others.
 */
public final class ManagerAddressCache {
    private static final String TCP = "tcp://";

    private final Optional<Path> file;
    private final Map<Field, String> values = new EnumMap<>(Field.class);
    private List<String> addresses = new ArrayList<>();
    private List<String> saved;

    /** The names are stored in the file. */
    public enum Field {
        /** The cluster's ID. Only for SSH; a client certificate names its cluster. */
        CLUSTER,
        /** The ID of the node at the context's own host, which needs no other address. */
        NODE,
        /** The fingerprint of the labels from which the addresses were derived. */
        SOURCE,
        /** The manager that stands in for the context's host. */
        FALLBACK,
        /** When the context's host is tried first again, in seconds since the epoch. */
        FALLBACK_UNTIL
    }

    /** Without a readable file, the cache starts empty. */
    public ManagerAddressCache(Optional<Path> file) {
        this.file = file;
        this.saved = file.map(ManagerAddressCache::lines).orElse(List.of());
        for (var line : saved) {
            if (!line.contains("=")) {
                addresses.add(line);
            }
            for (var key : Field.values()) {
                if (line.startsWith(key + "=")) {
                    values.put(key, line.substring(line.indexOf('=') + 1));
                }
            }
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** Returns the specified addresses, followed by the cached ones of the same scheme. */
    public List<HostAddress> candidates(List<HostAddress> specified) {
        var all = new LinkedHashMap<String, HostAddress>();
        specified.forEach(host -> all.put(host.toString(), host));
        for (var line : addresses) {
            var found = specified.getFirst() instanceof HostAddress.Tcp
                    ? HostAddress.Tcp.parse(TCP + line)
                    : HostAddress.Ssh.parse(line);
            found.ifPresent(host -> all.putIfAbsent(host.toString(), host));
        }
        return all.values().stream().limit(Limits.MAX_MANAGER_ADDRESSES).toList();
    }

    public Optional<String> get(Field key) {
        return Optional.ofNullable(values.get(key));
    }

    /** An empty value removes the key. */
    void set(Field key, String value) {
        if (value.isEmpty()) {
            values.remove(key);
        } else {
            values.put(key, value);
        }
    }

    void setAddresses(List<HostAddress> managers) {
        addresses =
                managers.stream().map(host -> host.toString().replace(TCP, "")).toList();
    }

    void clear() {
        addresses = List.of();
        values.clear();
    }

    void save() {
        var lines = new ArrayList<>(addresses);
        values.forEach((key, value) -> lines.add(key + "=" + value));
        // If the file has changed meanwhile, the context may have been removed or pointed at another cluster.
        if (file.isEmpty() || lines.equals(saved) || !lines(file.get()).equals(saved)) {
            return;
        }
        var path = file.get().toAbsolutePath();
        try {
            var temporary = Files.createTempFile(path.resolveSibling("."), path.getFileName() + ".", ".new");
            Files.write(temporary, lines);
            Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            saved = lines;
        } catch (IOException readOnly) {
            // The next command starts from the same addresses as this one.
        }
    }
}
