package io.stackctl.node.docker;

import io.stackctl.spec.Subnet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Networks of ours that the engine does not remove although no container is on them. An engine may go on counting an endpoint that is gone until
 * it is restarted (moby/moby#43286), and so long it gives the subnet to no other network.
 */
final class StuckNetworks {
    private static final Logger LOG = LoggerFactory.getLogger(StuckNetworks.class);

    private final Map<String, List<Subnet>> byId = new ConcurrentHashMap<>();

    void note(String id, List<Subnet> subnets) {
        if (byId.put(id, subnets) == null) {
            LOG.warn(
                    "the engine keeps network {} without a container on it: new networks get other subnets than {} until it is restarted",
                    id,
                    subnets);
        }
    }

    /** It is gone, or wanted again. */
    void forget(String id) {
        byId.remove(id);
    }

    /** {@code there}: ids of all that the engine has of ours. */
    void keepOnly(Collection<String> there) {
        byId.keySet().retainAll(there);
    }

    List<String> ids() {
        return List.copyOf(byId.keySet());
    }

    List<Subnet> subnets() {
        return byId.values().stream().flatMap(List::stream).sorted().toList();
    }

    boolean overlap(Subnet subnet) {
        return subnets().stream().anyMatch(subnet::overlaps);
    }
}
