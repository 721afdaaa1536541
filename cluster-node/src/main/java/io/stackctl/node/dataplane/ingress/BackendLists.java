package io.stackctl.node.dataplane.ingress;

import java.net.InetAddress;
import java.util.Optional;

/** The two backend lists of a published port: one for clients, and one for connections that other nodes forward. */
final class BackendLists {
    private final ProxyContext proxy;
    private final Backends all;
    private final Backends local;

    BackendLists(ProxyContext proxy, Frontend frontend) {
        this.proxy = proxy;
        this.all = new Backends(frontend.backends());
        this.local = new Backends(frontend.localBackends());
    }

    void use(Frontend frontend) {
        all.use(frontend.backends());
        local.use(frontend.localBackends());
    }

    /**
     * Returns the backends for a connection. Empty if a client that is not a node connects to the transit address,
     * which is reserved for connections that other nodes forward.
     */
    Optional<Backends> select(InetAddress destination, InetAddress client) {
        var transit = proxy.transit().get();
        if (!transit.isOwnAddress(destination)) {
            return Optional.of(all);
        }
        return transit.allows(client) ? Optional.of(local) : Optional.empty();
    }
}
