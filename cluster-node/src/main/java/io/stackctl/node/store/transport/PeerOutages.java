package io.stackctl.node.store.transport;

import io.grpc.ConnectivityState;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Reports once that a manager cannot be reached, and once that it is back, however many attempts lie between. */
final class PeerOutages {
    private final Set<String> unreachable = ConcurrentHashMap.newKeySet();
    private final Consumer<String> log;

    PeerOutages(Consumer<String> log) {
        this.log = log;
    }

    void observe(String peer, ConnectivityState state) {
        if (state == ConnectivityState.TRANSIENT_FAILURE && unreachable.add(peer)) {
            log.accept("cannot reach manager " + peer);
        } else if (state == ConnectivityState.READY && unreachable.remove(peer)) {
            log.accept("manager " + peer + " is reachable again");
        }
    }
}
