package io.stackctl.reconcile;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NetworkIndex;
import io.stackctl.spec.NetworkAttachment;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds networks by name. Ignores networks that are being removed, because a new network may already have the same
 * name.
 */
final class NetworkNames {
    private final TickDraft draft;

    /**
     * Caches the lookups, most of which repeat a few names. This is safe because only the last stage of a tick changes
     * which network has a name.
     */
    private final Map<String, Optional<NetworkId>> ids = new LinkedHashMap<>();

    NetworkNames(TickDraft draft) {
        this.draft = draft;
    }

    Optional<Network> find(String name) {
        return ids.computeIfAbsent(
                        name, _ -> NetworkIndex.named(draft.before(), name).map(Network::id))
                .flatMap(draft.state().networks()::get);
    }

    /** Whether the attachment is to a node-local network, on which the cluster allocates no addresses. */
    boolean needsNoAddress(NetworkAttachment attachment) {
        var network = find(attachment.network());
        return switch (network.map(found -> found.spec().driver()).orElse(attachment.network())) {
            case "host", "none", "null" -> true;
            case "bridge" -> network.isEmpty();
            default -> false;
        };
    }
}
