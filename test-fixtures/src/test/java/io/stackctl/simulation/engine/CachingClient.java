package io.stackctl.simulation.engine;

import io.stackctl.spec.Ipv4Address;
import java.util.List;

/** A client that resolved a service's name once and keeps the addresses, as nginx does. */
public record CachingClient(Client client, Route.ServiceName name, List<Ipv4Address> addresses) {
    /** Other nodes resolve the name to the tasks, whose addresses no rollback restores. */
    public static List<CachingClient> onNodesWithVirtualIps(World world, Route.ServiceName name) {
        return Client.onEveryNode(world, name).stream()
                .filter(client -> world.state
                        .nodes()
                        .get(client.origin().node())
                        .orElseThrow()
                        .description()
                        .serviceAddresses())
                .map(client -> new CachingClient(client, name, client.resolve(name)))
                .toList();
    }

    public boolean succeeds() {
        List<Boolean> accepted = client.throughAddresses(name, addresses).toList();
        return accepted.contains(true) && !accepted.contains(false);
    }

    @Override
    public String toString() {
        return client + " at the cached " + addresses;
    }
}
