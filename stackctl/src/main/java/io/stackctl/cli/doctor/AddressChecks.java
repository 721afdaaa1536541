package io.stackctl.cli.doctor;

import io.stackctl.cli.client.NetworkState;
import java.util.List;

/** Whether there are addresses enough, for services and for networks. */
public final class AddressChecks {
    private static final String CHECK = "addresses";
    private static final String POOLS = "pool use";

    private AddressChecks() {}

    public static List<Finding> of(List<NetworkState> networks) {
        var full = networks.stream()
                .filter(network -> !network.withoutAddress().isEmpty())
                .map(network -> Finding.warn(
                        CHECK,
                        "network " + network.name() + " (" + network.subnet() + ") has no free address for "
                                + OverlapChecks.names(network.withoutAddress()),
                        "names lead to the tasks themselves, and clients that keep an address lose it with the task: give the"
                                + " network a larger subnet (ipam in the compose file), or take services off it"))
                .toList();
        return full.isEmpty() ? List.of(Finding.ok(CHECK, "no network lacks addresses for services")) : full;
    }

    /** {@code used} of {@code all} subnets that can be cut from the pools; older managers say 0 of 0. */
    public static List<Finding> ofPools(List<String> pools, long used, long all) {
        if (all == 0) {
            return List.of();
        }
        var text = used + " of " + all + " subnets of " + String.join(", ", pools) + " are in use";
        return List.of(
                used * 100 < all * Limits.POOL_WARN_PERCENT
                        ? Finding.ok(POOLS, text)
                        : Finding.warn(
                                POOLS,
                                text,
                                "remove networks that nothing needs, or give new ones subnets outside the pool (ipam in the compose file)"));
    }
}
