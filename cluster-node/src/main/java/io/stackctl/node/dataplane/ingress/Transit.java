package io.stackctl.node.dataplane.ingress;

import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;

/**
 * The transit network, over which nodes forward connections to each other.
 *
 * @param localAddress this node's transit address; empty if nothing is forwarded
 * @param nodes the addresses that may forward connections; other sources are rejected
 * @param firewalled whether the node's firewall keeps out all other sources, in which case any source address is
 *     accepted, so that a forwarded connection can keep its client's address
 */
public record Transit(Optional<InetAddress> localAddress, Set<InetAddress> nodes, boolean firewalled) {
    public static final Transit NONE = new Transit(Optional.empty(), Set.of(), false);

    public Transit {
        nodes = Set.copyOf(nodes);
    }

    boolean isOwnAddress(InetAddress address) {
        return localAddress.filter(address::equals).isPresent();
    }

    boolean allows(InetAddress client) {
        return firewalled || nodes.contains(client);
    }
}
