package io.stackctl.node.dataplane.ingress;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** The backends of one published port, which can change while connections are being made. Thread-safe. */
final class Backends {
    private volatile List<Backend> current;
    private final AtomicInteger position = new AtomicInteger();

    Backends(List<Backend> current) {
        this.current = current;
    }

    void use(List<Backend> backends) {
        current = backends;
    }

    boolean isEmpty() {
        return current.isEmpty();
    }

    boolean contains(Backend backend) {
        return current.contains(backend);
    }

    /** Returns the IDs of all backends at this address. Tasks on the same remote node share an address. */
    List<String> idsAt(InetSocketAddress address) {
        return current.stream()
                .filter(backend -> backend.address().equals(address))
                .map(Backend::id)
                .toList();
    }

    /** Returns the next backend in round-robin order, skipping the IDs already tried. */
    Optional<Backend> next(Set<String> tried) {
        List<Backend> untried = tried.isEmpty()
                ? current
                : current.stream()
                        .filter(backend -> !tried.contains(backend.id()))
                        .toList();
        return untried.isEmpty()
                ? Optional.empty()
                : Optional.of(untried.get(Math.floorMod(position.getAndIncrement(), untried.size())));
    }
}
