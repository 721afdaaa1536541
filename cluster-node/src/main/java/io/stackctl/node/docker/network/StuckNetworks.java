package io.stackctl.node.docker.network;

import io.stackctl.spec.Subnet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks this node's networks that the engine refuses to remove although no container uses them. The engine may count a
 * deleted endpoint until it is restarted (moby/moby#43286), and does not release the subnet until then.
 */
final class StuckNetworks {
    private static final Logger LOG = LoggerFactory.getLogger(StuckNetworks.class);

    private final Map<String, List<Subnet>> byId = new ConcurrentHashMap<>();

    void add(String id, List<Subnet> subnets) {
        if (byId.put(id, subnets) == null) {
            LOG.warn(
                    "the engine refuses to remove network {} although no container uses it; new networks avoid {} "
                            + "until the engine is restarted",
                    id,
                    subnets);
        }
    }

    /** Forgets a network that was removed or is wanted again. */
    void forget(String id) {
        byId.remove(id);
    }

    /** {@code existing} lists the IDs of all of this node's networks in the engine. */
    void keepOnly(Collection<String> existing) {
        byId.keySet().retainAll(existing);
    }

    List<String> ids() {
        return List.copyOf(byId.keySet());
    }

    List<Subnet> subnets() {
        return byId.values().stream().flatMap(List::stream).sorted().toList();
    }

    boolean overlaps(Subnet subnet) {
        return subnets().stream().anyMatch(subnet::overlaps);
    }
}
