package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv6Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Assigns IPv6 virtual IPs to this node's bridges, as {@link ServiceBridges} does for IPv4. */
final class Ipv6Bridges {
    private static final Path INTERFACES = Path.of("/sys/class/net");

    /** Matches a single-host address in the output of {@code ip -oneline address show}. */
    private static final Pattern HOST_ADDRESS = Pattern.compile("(?m)^\\d+: (\\S+)\\s+inet6 (\\S+)/128\\s");

    private final HostProgram ip;
    private final Map<String, BridgeState> applied = new HashMap<>();

    /** The addresses of a bridge. A recreated bridge has a different interface index. */
    private record BridgeState(String ifindex, SortedSet<Ipv6Address> services) {}

    Ipv6Bridges(HostProgram ip) {
        this.ip = ip;
    }

    /** Restores removed addresses. When the engine starts, it removes addresses that it does not know. */
    void restore(List<Ipv6Bridge> bridges) throws IOException {
        applied.clear();
        apply(bridges);
    }

    /** Skips bridges that the engine has not created yet. This method is called again after a bridge is created. */
    void apply(List<Ipv6Bridge> bridges) throws IOException {
        var lines = new ArrayList<String>();
        var next = new HashMap<String, BridgeState>();
        var existing = applied.isEmpty() && !bridges.isEmpty() ? read() : Map.<String, SortedSet<Ipv6Address>>of();
        for (var bridge : bridges) {
            var directory = INTERFACES.resolve(bridge.name());
            if (Files.isDirectory(directory.resolve("bridge"))) {
                BridgeFilter.enable(ip, directory, "nf_call_ip6tables");
                next.put(bridge.name(), apply(bridge, directory, existing, lines));
            }
        }
        applied.clear();
        ip.runBatch(lines);
        applied.putAll(next);
    }

    private BridgeState apply(
            Ipv6Bridge bridge, Path directory, Map<String, SortedSet<Ipv6Address>> found, List<String> lines)
            throws IOException {
        var ifindex = Files.readString(directory.resolve("ifindex"));
        var previous = Optional.ofNullable(applied.get(bridge.name()))
                .filter(before -> before.ifindex().equals(ifindex));
        var existing = previous.map(BridgeState::services)
                .orElseGet(() -> found.getOrDefault(bridge.name(), Collections.emptySortedSet()));
        var wanted = Immutable.<Ipv6Address>sorted(
                (Collection<Ipv6Address>) bridge.services().keySet());
        for (var address : wanted) {
            if (!existing.contains(address)) {
                // Every node has this address, so skip duplicate address detection and never use it as a source
                // address.
                lines.add("address replace " + address + "/128 dev " + bridge.name()
                        + " valid_lft forever preferred_lft 0 nodad");
            }
        }
        for (var address : existing) {
            if (!wanted.contains(address)) {
                lines.add("address del " + address + "/128 dev " + bridge.name());
            }
        }
        return new BridgeState(ifindex, wanted);
    }

    private Map<String, SortedSet<Ipv6Address>> read() throws IOException {
        var found = new HashMap<String, SortedSet<Ipv6Address>>();
        var lines = HOST_ADDRESS.matcher(ip.run("", "-oneline", "-6", "address", "show"));
        while (lines.find()) {
            var bridge = lines.group(1);
            Ipv6Address.parse(lines.group(2))
                    .ifPresent(address ->
                            found.computeIfAbsent(bridge, _ -> new TreeSet<>()).add(address));
        }
        return found;
    }
}
