package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.NetworkState;
import java.util.List;

/** Checks that there are enough free addresses for services and enough free subnets for networks. */
public final class AddressChecks {
    private static final String CHECK = "addresses";
    private static final String POOL_CHECK = "pool use";

    private AddressChecks() {}

    public static List<Finding> of(List<NetworkState> networks) {
        var full = networks.stream()
                .filter(network -> !network.servicesWithoutVirtualIp().isEmpty())
                .map(network -> Finding.warn(
                        CHECK,
                        "network " + network.name() + " (" + network.subnet() + ") has no free address for "
                                + OverlapChecks.joinNames(network.servicesWithoutVirtualIp()),
                        "the service names resolve to task addresses, so a client that caches an address loses it "
                                + "when the task stops: give the network a larger subnet (ipam in the compose file), or detach "
                                + "services from it"))
                .toList();
        return full.isEmpty() ? List.of(Finding.ok(CHECK, "no network has run out of virtual IPs")) : full;
    }

    /** Checks how many of the pools' subnets are in use. */
    public static List<Finding> ofPools(List<String> pools, long used, long total) {
        if (total == 0) {
            return List.of();
        }
        var text = used + " of " + total + " subnets of " + String.join(", ", pools) + " are in use";
        return List.of(
                used * 100 < total * Limits.POOL_WARN_PERCENT
                        ? Finding.ok(POOL_CHECK, text)
                        : Finding.warn(
                                POOL_CHECK,
                                text,
                                "remove unused networks, or give new networks subnets outside the pool (ipam in the compose file)"));
    }
}
