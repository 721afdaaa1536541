package io.stackctl.wire.engine;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a network spec. Unsupported settings are rejected instead of ignored. */
public final class NetworkReader {
    private NetworkReader() {}

    public static NetworkSpec read(RequestObject body) throws SpecException {
        if (body.flag("ConfigOnly")
                || !body.object("ConfigFrom").text("Network").isEmpty()) {
            throw new SpecException("ConfigOnly and ConfigFrom are not supported for cluster networks");
        }
        // Names are always checked for duplicates, and every cluster network has swarm scope and IPv4.
        var _ = body.flag("CheckDuplicate");
        var _ = body.text("Scope");
        if (body.has("EnableIPv4") && !body.flag("EnableIPv4")) {
            body.warn("EnableIPv4", "was ignored: cluster networks always have IPv4");
        }
        if (!List.of("", "overlay").contains(body.text("Driver"))) {
            body.warn("Driver", "was ignored: cluster networks use the overlay driver");
        }
        var options = body.pairs("Options");
        // The cluster assigns VXLAN IDs, so ignore this option, which clients copy from an inspect response.
        options.remove("com.docker.network.driver.overlay.vxlanid_list");
        return new NetworkSpec(
                body.text("Name"),
                "overlay",
                options,
                body.flag("Internal"),
                body.flag("Attachable"),
                body.pairs("Labels"),
                pools(body.object("IPAM")),
                ipv6(body));
    }

    private static List<NetworkSpec.Pool> pools(RequestObject addresses) throws SpecException {
        if (!List.of("", "default").contains(addresses.text("Driver"))) {
            throw new SpecException("invalid IPAM driver " + addresses.text("Driver") + ": only default is supported");
        }
        var pools = new ArrayList<NetworkSpec.Pool>();
        for (var pool : addresses.objects("Config")) {
            if (pool.has("Subnet") && !isIpv6(pool)) {
                pools.add(pool(pool));
            }
        }
        if (pools.size() > 1) {
            throw new SpecException("a network can have only one subnet: remove "
                    + pools.getLast().subnet());
        }
        return pools;
    }

    private static boolean isIpv6(RequestObject pool) throws SpecException {
        return pool.text("Subnet").contains(":");
    }

    /** Ignores the gateway and range of an IPv6 subnet, because clients copy them from an inspect response. */
    private static Optional<NetworkSpec.Ipv6Pool> ipv6(RequestObject body) throws SpecException {
        var subnets = new ArrayList<Ipv6Subnet>();
        for (var pool : body.object("IPAM").objects("Config")) {
            if (isIpv6(pool)) {
                var text = pool.text("Subnet");
                subnets.add(Ipv6Subnet.parse(text)
                        .orElseThrow(() -> new SpecException(
                                "invalid subnet " + text + ": use CIDR notation, such as fd00:1:2:3::/64")));
            }
        }
        if (!body.flag("EnableIPv6")) {
            if (!subnets.isEmpty()) {
                throw new SpecException("subnet " + subnets.getFirst() + " requires EnableIPv6");
            }
            return Optional.empty();
        }
        if (subnets.size() > 1) {
            throw new SpecException("a network can have only one IPv6 subnet: remove " + subnets.getLast());
        }
        return Optional.of(new NetworkSpec.Ipv6Pool(subnets.stream().findFirst()));
    }

    private static NetworkSpec.Pool pool(RequestObject pool) throws SpecException {
        var gateway = pool.optionalText("Gateway");
        var address = gateway.flatMap(Ipv4Address::parse);
        if (gateway.isPresent() && address.isEmpty()) {
            throw new SpecException("invalid gateway " + gateway.get() + ": must be an IPv4 address in the subnet");
        }
        var range = pool.optionalText("IPRange");
        return new NetworkSpec.Pool(
                subnet(pool.text("Subnet")),
                address,
                range.isEmpty() ? Optional.empty() : Optional.of(subnet(range.get())));
    }

    private static Subnet subnet(String text) throws SpecException {
        return Subnet.parse(text)
                .orElseThrow(() ->
                        new SpecException("invalid subnet " + text + ": use CIDR notation, such as 10.70.0.0/24"));
    }
}
