package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.spec.Subnet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The utilization of the address pools.
 *
 * @param all the number of subnets that the pools provide
 * @param used the number of those subnets that networks use, fully or in part
 */
public record PoolUse(long all, long used) {
    public static PoolUse of(ClusterState state) {
        var settings = state.settings();
        var subnets = state.networks()
                .values()
                .map(Network::subnet)
                .flatMap(Optional::stream)
                .toList();
        long all = 0;
        long used = 0;
        for (var pool : settings.addressPools()) {
            int prefix = Math.max(pool.prefix(), settings.poolPrefix());
            all += 1L << (prefix - pool.prefix());
            used += used(pool, prefix, subnets);
        }
        return new PoolUse(all, used);
    }

    /**
     * Counts the pool's subnets that any network overlaps. Small networks may share one of them, and a large network
     * covers several.
     */
    private static long used(Subnet pool, int prefix, Iterable<Subnet> subnets) {
        long size = 1L << (32 - prefix);
        long end = pool.base().unsigned() + pool.size();
        var blocks = new TreeSet<Long>();
        for (var subnet : subnets) {
            long from = Math.max(pool.base().unsigned(), subnet.base().unsigned() / size * size);
            long to = Math.min(end, subnet.base().unsigned() + subnet.size());
            for (long block = from; block < to; block += size) {
                blocks.add(block);
            }
        }
        return blocks.size();
    }
}
