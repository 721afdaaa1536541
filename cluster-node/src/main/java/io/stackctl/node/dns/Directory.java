package io.stackctl.node.dns;

import io.stackctl.cluster.TaskKey;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * What the name server of one node answers by itself, at one revision of the cluster. It is asked when a client asks: a change of the cluster
 * costs nothing for the names that nobody wants to know.
 */
public interface Directory {
    /** The container that has this address; empty for one that is not ours. */
    Optional<DnsTable.Client> client(InetAddress asking);

    /**
     * The addresses behind a name on a network; empty if the network does not know it.
     *
     * @param name in lower case, without a dot at its end
     * @param stack where several share the network, the one whose names are meant; empty for those of all
     * @param asker the task that sent the query: it also sees those of its peers that are not healthy
     */
    Optional<List<InetAddress>> addresses(String network, String name, Optional<String> stack, Optional<TaskKey> asker);

    /** The suffixes, in lower case, that select this network in a name such as {@code web.shop_default}. */
    List<String> domains(String network);

    /** What a reverse lookup of an address of that network gives. */
    Optional<String> host(String network, InetAddress address);
}
