package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the networks that engines have created on this host, by their bridge names. */
public final class EngineSubnets {
    /** Excludes bridges created by an operator, which may be the host's uplink to other nodes. */
    private static final Pattern ENGINE_BRIDGE = Pattern.compile("docker\\d+|br-[0-9a-f]{12}");

    private static final int HOST_PREFIX_LENGTH = 32;

    private static final Path INTERFACES = Path.of("/sys/class/net");

    private SortedSet<String> bridges = Collections.emptySortedSet();
    private SortedSet<EngineSubnet> cached = Collections.emptySortedSet();

    /**
     * Returns the current networks. A host can have very many interfaces, so addresses are read only when the bridge
     * names change.
     */
    public SortedSet<EngineSubnet> current() {
        var names = names();
        if (!names.equals(bridges)) {
            cached = find();
            bridges = names;
        }
        return cached;
    }

    /** Discards the cached result, because a bridge may have received its address after its name was seen. */
    public void invalidate() {
        bridges = Collections.emptySortedSet();
    }

    private static SortedSet<String> names() {
        var names = new TreeSet<String>();
        try (var found = Files.newDirectoryStream(INTERFACES)) {
            for (var path : found) {
                var name = String.valueOf(path.getFileName());
                if (name.startsWith("docker") || name.startsWith("br-")) {
                    names.add(name);
                }
            }
        } catch (IOException unreadable) {
            return Collections.emptySortedSet();
        }
        return Collections.unmodifiableSortedSet(names);
    }

    private static SortedSet<EngineSubnet> find() {
        try {
            return Immutable.sorted(NetworkInterface.networkInterfaces()
                    .filter(device -> ENGINE_BRIDGE.matcher(device.getName()).matches())
                    .flatMap(device -> device.getInterfaceAddresses().stream()
                            .flatMap(address -> subnet(address).stream())
                            .map(subnet -> new EngineSubnet(device.getName(), subnet)))
                    .toList());
        } catch (SocketException gone) {
            return Immutable.sorted(List.<EngineSubnet>of());
        }
    }

    private static Optional<Subnet> subnet(InterfaceAddress address) {
        return Stream.of(address)
                .filter(found -> found.getAddress() instanceof Inet4Address
                        && found.getNetworkPrefixLength() < HOST_PREFIX_LENGTH)
                .flatMap(found -> Ipv4Address.parse(found.getAddress().getHostAddress()).stream()
                        .map(base -> new Subnet(base, found.getNetworkPrefixLength())))
                .findFirst();
    }
}
