package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lets one operation of the leader at a time work on a volume's synced copies. */
final class SyncReservations {
    private final Set<String> reserved = new HashSet<>();

    /** Moves that are waiting take precedence, because a large volume's standby may be due all the time. */
    private final List<List<String>> awaited = new ArrayList<>();

    interface Reservation extends AutoCloseable {
        @Override
        void close();
    }

    synchronized Optional<Reservation> tryReserve(List<String> volumes) {
        return awaited.stream().allMatch(other -> Collections.disjoint(other, volumes))
                ? take(volumes)
                : Optional.empty();
    }

    /** Waits until the volumes are free or the client disconnects. */
    Reservation reserve(List<String> volumes, ClientProgress client) throws StatusException, InterruptedException {
        Optional<Reservation> reservation = tryReserve(volumes);
        if (reservation.isPresent()) {
            return reservation.get();
        }
        client.reportStep("Waiting for another copy of " + volumes.getFirst() + " to finish");
        return await(volumes, client);
    }

    private synchronized Reservation await(List<String> volumes, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        awaited.add(volumes);
        try {
            while (!Collections.disjoint(reserved, volumes)) {
                abortCheck.check();
                wait(VolumeLimits.POLL_INTERVAL.toMillis());
            }
            return take(volumes).orElseThrow();
        } finally {
            awaited.remove(volumes);
        }
    }

    private Optional<Reservation> take(List<String> volumes) {
        if (!Collections.disjoint(reserved, volumes)) {
            return Optional.empty();
        }
        reserved.addAll(volumes);
        return Optional.of(() -> release(volumes));
    }

    private synchronized void release(List<String> volumes) {
        volumes.forEach(reserved::remove);
        notifyAll();
    }
}
