package io.stackctl.node.dataplane.dns;

import io.stackctl.cluster.TaskKey;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The records that a node's DNS server serves itself, at one cluster revision. Lookups happen on demand, so a cluster
 * change costs nothing for names that are never queried.
 */
public interface Directory {
    /** Returns the container with this address, or empty if stackctl does not know it. */
    Optional<DnsTable.Client> client(InetAddress client);

    /**
     * Returns the addresses of a name on a network, or empty if the network has no such name.
     *
     * @param name in lower case, without a trailing dot
     * @param stack on a network that several stacks share, the stack whose names to search; empty for all stacks
     * @param clientTask the task that sent the query; it also sees the unhealthy tasks of its own service or stack
     */
    Optional<List<InetAddress>> addresses(
            String network, String name, Optional<String> stack, Optional<TaskKey> clientTask);

    /** Whether the name, in lower case, is the full name of a service on the network, with or without tasks. */
    default boolean hasService(String network, String name) {
        return false;
    }

    /** The suffixes, in lower case, that select this network in a name such as {@code web.shop_default}. */
    List<String> domains(String network);

    /** Returns the result of a reverse lookup of an address on the network. */
    Optional<String> reverseLookup(String network, InetAddress address);
}
