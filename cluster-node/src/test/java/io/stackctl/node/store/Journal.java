package io.stackctl.node.store;

import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The order in which requests were applied, according to the logs of all managers that ever ran. Requests that share a
 * revision get distinct positions.
 */
final class Journal {
    /** More than the number of requests in any one transaction. */
    private static final long PLACES = 1_000_000;

    private final Map<RequestId, Long> places = new HashMap<>();
    private Optional<String> contradiction = Optional.empty();

    Journal(List<Recorder> managers) {
        managers.forEach(manager -> manager.applied.forEach(this::add));
    }

    private void add(Transaction transaction) {
        long place = transaction.basedOn().next().value() * PLACES;
        for (var request : transaction.answers()) {
            var before = places.putIfAbsent(request, place);
            if (before != null && before != place) {
                contradiction = Optional.of(request + " was carried out with revision " + before / PLACES
                        + " and with revision " + place / PLACES);
            }
            place++;
        }
    }

    /** Describes a request that was applied twice; empty if there is none. */
    Optional<String> contradiction() {
        return contradiction;
    }

    Optional<Long> place(RequestId request) {
        return Optional.ofNullable(places.get(request));
    }

    /** Returns a position after all requests of a revision. */
    static long end(long revision) {
        return revision * PLACES + PLACES - 1;
    }
}
