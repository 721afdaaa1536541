package io.stackctl.node.dataplane.dns;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The addresses of one name in round-robin order. Each response starts with the next address, because clients use the
 * first.
 */
final class Rotation {
    private final List<InetAddress> addresses;

    /**
     * Starts at a random position, because each change of the DNS records resets the rotation, which would otherwise
     * favor the first address.
     */
    private final AtomicInteger position =
            new AtomicInteger(ThreadLocalRandom.current().nextInt());

    Rotation(List<InetAddress> addresses) {
        this.addresses = addresses;
    }

    /** Returns the addresses of the requested kind. A query that gets none does not advance the rotation. */
    List<InetAddress> next(NameResolver.AddressFilter filter) {
        var matching = new ArrayList<InetAddress>(addresses.size());
        for (InetAddress address : addresses) {
            if (filter.accepts(address)) {
                matching.add(address);
            }
        }
        if (matching.size() > 1) {
            Collections.rotate(matching, -Math.floorMod(position.getAndIncrement(), matching.size()));
        }
        return matching;
    }
}
