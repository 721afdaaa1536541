package io.stackctl.cli.flags;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts the structured flags of {@code network create} into parts of a network spec. */
public final class NetworkDraft {
    private NetworkDraft() {}

    /** Parses {@code key=value} pairs or bare keys. */
    public static SortedMap<String, String> pairs(List<String> flags) throws FlagException {
        var pairs = new TreeMap<String, String>();
        for (var flag : flags) {
            var pair = KeyValue.of(flag);
            pairs.put(pair.key(), pair.value());
        }
        return pairs;
    }

    /** Parses driver options, rejecting those that would have no effect. */
    public static SortedMap<String, String> options(List<String> flags) throws FlagException {
        var options = pairs(flags);
        for (var name : options.keySet()) {
            switch (name) {
                case "com.docker.network.driver.overlay.vxlanid_list", "com.docker.network.bridge.name" ->
                    throw new FlagException(
                            "--opt " + name + " is not supported: the cluster assigns this value; remove the option");
                default -> {}
            }
        }
        return options;
    }

    /** Returns an empty list if the cluster should choose the subnet. */
    public static List<NetworkSpec.Pool> pools(List<String> subnets, List<String> gateways, List<String> ranges)
            throws FlagException {
        if (subnets.size() < ranges.size() || subnets.size() < gateways.size()) {
            throw new FlagException("every ip-range or gateway must have a corresponding subnet");
        }
        if (subnets.size() > 1) {
            throw new FlagException("a network can have only one IPv4 subnet: remove --subnet "
                    + String.join(", ", subnets.subList(1, subnets.size())));
        }
        if (subnets.isEmpty()) {
            return List.of();
        }
        Optional<Ipv4Address> gateway =
                gateways.isEmpty() ? Optional.empty() : Optional.of(gateway(gateways.getFirst()));
        Optional<Subnet> range = ranges.isEmpty() ? Optional.empty() : Optional.of(subnet(ranges.getFirst()));
        return List.of(new NetworkSpec.Pool(subnet(subnets.getFirst()), gateway, range));
    }

    /** Returns the subnets that are not IPv6. */
    public static List<String> ipv4Subnets(List<String> subnets) {
        return subnets.stream().filter(subnet -> !isIpv6(subnet)).toList();
    }

    private static boolean isIpv6(String subnet) {
        return subnet.contains(":");
    }

    /** {@code enabled} is true if the user passed {@code --ipv6}. */
    public static Optional<NetworkSpec.Ipv6Pool> ipv6(boolean enabled, List<String> subnets) throws FlagException {
        var ipv6Subnets = subnets.stream().filter(NetworkDraft::isIpv6).toList();
        if (!ipv6Subnets.isEmpty() && !enabled) {
            throw new FlagException("--subnet " + ipv6Subnets.getFirst() + " requires --ipv6");
        }
        if (ipv6Subnets.size() > 1) {
            throw new FlagException("a network can have only one IPv6 subnet: remove --subnet "
                    + String.join(", ", ipv6Subnets.subList(1, ipv6Subnets.size())));
        }
        if (ipv6Subnets.isEmpty()) {
            return enabled ? Optional.of(NetworkSpec.Ipv6Pool.ANY) : Optional.empty();
        }
        var text = ipv6Subnets.getFirst();
        var subnet = Ipv6Subnet.parse(text)
                .orElseThrow(() ->
                        new FlagException("invalid subnet " + text + ": expected a subnet such as fd00:1:2:3::/64"));
        return Optional.of(new NetworkSpec.Ipv6Pool(Optional.of(subnet)));
    }

    private static Subnet subnet(String text) throws FlagException {
        var subnet = Subnet.parse(text)
                .orElseThrow(() -> new FlagException("invalid subnet " + text + ": "
                        + (isIpv6(text)
                                ? "IPv6 addresses are derived from the IPv4 addresses, so omit this value"
                                : "expected a subnet such as 10.70.0.0/24")));
        if (!subnet.toString().equals(text)) {
            throw new FlagException("invalid subnet " + text + ": it should be " + subnet);
        }
        return subnet;
    }

    private static Ipv4Address gateway(String text) throws FlagException {
        return Ipv4Address.parse(text)
                .orElseThrow(() -> new FlagException("invalid gateway " + text + ": "
                        + (isIpv6(text)
                                ? "IPv6 addresses are derived from the IPv4 addresses, so omit this value"
                                : "expected an IPv4 address in the subnet")));
    }
}
