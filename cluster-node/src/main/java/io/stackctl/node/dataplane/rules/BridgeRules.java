package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;

/**
 * The firewall rules for one network on this node.
 *
 * @param name the bridge's name
 * @param gateway the bridge's address, to which containers send DNS queries
 * @param internal whether containers can reach only each other
 * @param standaloneRange the address range of local standalone containers; they query the engine's resolver, which
 *     forwards to the host's resolvers
 * @param services the task addresses behind each virtual IP, on any node; a virtual IP without tasks rejects
 *     connections immediately
 * @param startingTasks for a virtual IP without serving tasks, the starting tasks that clients in the same stack reach
 *     instead of being rejected
 */
public record BridgeRules(
        String name,
        Ipv4Address gateway,
        boolean internal,
        Optional<Subnet> standaloneRange,
        Table<Ipv4Address, List<Ipv4Address>> services,
        Table<Ipv4Address, StartingTasks<Ipv4Address>> startingTasks) {}
