package io.stackctl.spec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A network that a stack owns.
 *
 * @param name unique among the cluster's networks, such as {@code demo_default}
 * @param internal whether its containers are isolated from external networks
 * @param pools the requested address ranges; empty to have the cluster allocate a subnet
 * @param ipv6 present if containers also get an IPv6 address
 */
public record NetworkSpec(
        String name,
        String driver,
        SortedMap<String, String> driverOptions,
        boolean internal,
        boolean attachable,
        SortedMap<String, String> labels,
        List<Pool> pools,
        Optional<Ipv6Pool> ipv6) {
    /** The network over which published ports reach services that have no other network. */
    public static final String INGRESS = "ingress";

    /** The driver option that enables encryption, as in Docker. Docker ignores its value. */
    public static final String ENCRYPTED = "encrypted";

    /** An address pool. {@code range} restricts which of its addresses are allocated. */
    public record Pool(Subnet subnet, Optional<Ipv4Address> gateway, Optional<Subnet> range) {}

    /** The requested IPv6 subnet; empty to have the cluster allocate one. */
    public record Ipv6Pool(Optional<Ipv6Subnet> subnet) {
        public static final Ipv6Pool ANY = new Ipv6Pool(Optional.empty());
    }

    /** Creates an IPv4-only spec. */
    public NetworkSpec(
            String name,
            String driver,
            SortedMap<String, String> driverOptions,
            boolean internal,
            boolean attachable,
            SortedMap<String, String> labels,
            List<Pool> pools) {
        this(name, driver, driverOptions, internal, attachable, labels, pools, Optional.empty());
    }

    public NetworkSpec {
        driverOptions = Immutable.sorted((Map<String, String>) driverOptions);
        labels = Immutable.sorted((Map<String, String>) labels);
        pools = List.copyOf(pools);
    }

    public NetworkSpec withoutIpv6() {
        return new NetworkSpec(name, driver, driverOptions, internal, attachable, labels, pools);
    }

    /** Whether networks with this driver span nodes. */
    public boolean spansNodes() {
        return switch (driver) {
            case "", "overlay", "bridge" -> true;
            default -> false;
        };
    }

    /** Whether the spec has the option, with any value. {@code NetworkEncryption} decides what is encrypted. */
    public boolean encrypted() {
        return driverOptions.containsKey(ENCRYPTED) && spansNodes();
    }

    /** Whether the spec asks for plain text. */
    public boolean declinesEncryption() {
        return "false".equalsIgnoreCase(driverOptions.get(ENCRYPTED));
    }

    public NetworkSpec withoutEncryptionOption() {
        var options = new TreeMap<>(driverOptions);
        options.remove(ENCRYPTED);
        return new NetworkSpec(name, driver, options, internal, attachable, labels, pools, ipv6);
    }
}
