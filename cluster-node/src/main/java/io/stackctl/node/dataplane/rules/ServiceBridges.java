package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Assigns each network's virtual IPs to its bridge, so that traffic to a virtual IP reaches this node, where nftables
 * routes it to a task.
 */
final class ServiceBridges {
    private static final Path INTERFACES = Path.of("/sys/class/net");

    /** Matches a single-host address in the output of {@code ip -oneline address show}. */
    private static final Pattern HOST_ADDRESS =
            Pattern.compile("(?m)^\\d+: (\\S+)\\s+inet (\\d+\\.\\d+\\.\\d+\\.\\d+)(?:/32)?\\s");

    private final HostProgram ip;
    private final Map<String, BridgeState> applied = new HashMap<>();

    /** The state of a bridge. A recreated bridge has a different interface index. */
    private record BridgeState(
            String ifindex, Table<Ipv4Address, List<Ipv4Address>> services, SortedSet<String> ports) {}

    ServiceBridges(HostProgram ip) {
        this.ip = ip;
    }

    /** Skips bridges that the engine has not created yet. This method is called again after a bridge is created. */
    synchronized void apply(List<BridgeRules> bridges) throws IOException {
        var lines = new ArrayList<String>();
        var next = new HashMap<String, BridgeState>();
        for (var bridge : bridges) {
            var directory = INTERFACES.resolve(bridge.name());
            if (Files.isDirectory(directory.resolve("bridge"))) {
                BridgeFilter.enable(ip, directory, "nf_call_iptables");
                next.put(bridge.name(), apply(bridge, directory, lines));
            }
        }
        applied.clear();
        ip.runBatch(lines);
        applied.putAll(next);
    }

    /** Finds bridges that have lost addresses, so that the next {@link #apply} restores them. */
    void check() throws IOException {
        if (hasAddresses()) {
            // Runs without the lock so that updates are not blocked. A concurrent update only causes its bridge to be
            // read again.
            forgetBridgesMissingAddresses(HOST_ADDRESS
                    .matcher(ip.list("-oneline", "-4", "address", "show"))
                    .results()
                    .map(line -> line.group(1) + " " + line.group(2))
                    .collect(Collectors.toSet()));
        }
    }

    private synchronized boolean hasAddresses() {
        return applied.values().stream().anyMatch(bridge -> !bridge.services().isEmpty());
    }

    /** Each element of {@code existing} is a bridge name followed by an address. */
    private synchronized void forgetBridgesMissingAddresses(Set<String> existing) {
        applied.entrySet()
                .removeIf(bridge -> !bridge.getValue()
                        .services()
                        .keys()
                        .allMatch(address -> existing.contains(bridge.getKey() + " " + address)));
    }

    private BridgeState apply(BridgeRules bridge, Path directory, List<String> lines) throws IOException {
        var ifindex = Files.readString(directory.resolve("ifindex"));
        var previous = Optional.ofNullable(applied.get(bridge.name()))
                .filter(before -> before.ifindex().equals(ifindex));
        var existing = previous.isPresent() ? previous.get().services() : read(bridge.name());
        existing.forEachChange(
                bridge.services(),
                (address, _) -> {
                    if (!existing.contains(address)) {
                        lines.add("address replace " + address + "/32 dev " + bridge.name());
                    }
                },
                address -> lines.add("address del " + address + "/32 dev " + bridge.name()));
        var ports = enableHairpin(directory, previous.map(BridgeState::ports).orElse(Collections.emptySortedSet()));
        return new BridgeState(ifindex, bridge.services(), ports);
    }

    private Table<Ipv4Address, List<Ipv4Address>> read(String bridge) throws IOException {
        var found = Table.<Ipv4Address, List<Ipv4Address>>empty();
        var lines = HOST_ADDRESS.matcher(ip.run("", "-oneline", "-4", "address", "show", "dev", bridge));
        while (lines.find()) {
            var address = Ipv4Address.parse(lines.group(2));
            found = address.isPresent() ? found.with(address.get(), List.of()) : found;
        }
        return found;
    }

    /**
     * Enables hairpin mode, because traffic from a task to its own service's virtual IP may return through the same
     * bridge port.
     *
     * @param configured the names of the bridge ports that are already configured; names are random, so a new port is
     *     never mistaken for one of them
     * @return the current ports
     */
    private static SortedSet<String> enableHairpin(Path bridge, SortedSet<String> configured) throws IOException {
        var existing = new TreeSet<String>();
        try (var ports = Files.newDirectoryStream(bridge.resolve("brif"), "veth*")) {
            for (var port : ports) {
                var name = String.valueOf(port.getFileName());
                try {
                    if (!configured.contains(name)) {
                        BridgeFilter.enableHairpin(port);
                    }
                    existing.add(name);
                } catch (IOException failure) {
                    // The port disappears when its container exits.
                    if (Files.exists(port)) {
                        throw failure;
                    }
                }
            }
        }
        return existing;
    }
}
