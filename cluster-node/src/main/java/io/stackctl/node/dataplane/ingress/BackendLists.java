package io.stackctl.node.dataplane.ingress;

import java.net.InetAddress;
import java.util.Optional;

/** The two backend lists of a published port: one for clients, and one for connections that other nodes forward. */
final class BackendLists {
    private final ProxyContext shared;
    private final Backends all;
    private final Backends own;

    BackendLists(ProxyContext shared, Frontend frontend) {
        this.shared = shared;
        this.all = new Backends(frontend.backends());
        this.own = new Backends(frontend.own());
    }

    void use(Frontend frontend) {
        all.use(frontend.backends());
        own.use(frontend.own());
    }

    /** Returns empty if a client that is not a node connects to the transit address. */
    Optional<Backends> of(InetAddress destination, InetAddress client) {
        var transit = shared.transit().get();
        if (!transit.isOwnAddress(destination)) {
            return Optional.of(all);
        }
        return transit.lets(client) ? Optional.of(own) : Optional.empty();
    }
}
