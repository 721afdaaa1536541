package io.stackctl.node.rules;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;

/**
 * One network on this node.
 *
 * @param name of its bridge
 * @param gateway the bridge's address, on which containers ask for names
 * @param internal its containers reach nothing but each other
 * @param joined addresses of containers here that are no tasks: they ask the engine for names, and it asks whom the machine asks
 * @param services service address to the addresses of the tasks behind it, on whatever node; none: it refuses at once
 * @param starting the exceptions to that refusal, by service address
 */
public record BridgeRules(
        String name,
        Ipv4Address gateway,
        boolean internal,
        Optional<Subnet> joined,
        Table<Ipv4Address, List<Ipv4Address>> services,
        Table<Ipv4Address, StartingTasks<Ipv4Address>> starting) {
    /** Without starting tasks. */
    public BridgeRules(
            String name,
            Ipv4Address gateway,
            boolean internal,
            Optional<Subnet> joined,
            Table<Ipv4Address, List<Ipv4Address>> services) {
        this(name, gateway, internal, joined, services, Table.empty());
    }

    /** Of a network that only tasks can be on. */
    public BridgeRules(
            String name, Ipv4Address gateway, boolean internal, Table<Ipv4Address, List<Ipv4Address>> services) {
        this(name, gateway, internal, Optional.empty(), services);
    }
}
