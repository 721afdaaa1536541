package io.stackctl.node.dataplane.rules;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Where a virtual IP is routed while its service has no healthy task.
 *
 * @param <A> the type of address, IPv4 or IPv6
 * @param clients the local tasks that may connect; everyone else is refused. Not empty
 * @param tasks the service's starting tasks, on any node. Not empty
 */
public record StartingTasks<A>(List<A> clients, List<A> tasks) {
    public StartingTasks {
        clients = List.copyOf(clients);
        tasks = List.copyOf(tasks);
    }

    /**
     * Returns the rule that load-balances the clients over the tasks. {@code family} is {@code ip} or {@code ip6}, and
     * {@code prefix} holds the nftables statements that precede the DNAT.
     */
    RoundRobinRule toRule(String family, String prefix) {
        var sources = clients.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return new RoundRobinRule(family + " saddr { " + sources + " } " + prefix, tasks);
    }
}
