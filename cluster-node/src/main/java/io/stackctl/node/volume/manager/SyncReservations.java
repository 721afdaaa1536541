package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.rpc.StreamingCalls;
import io.stackctl.standby.StandbyWork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lets one operation of the leader at a time work on a volume's synced copies. */
final class SyncReservations {
    private final Set<String> reserved = new HashSet<>();

    /** Moves that are waiting take precedence, because a large volume's standby may be due all the time. */
    private final List<List<String>> awaited = new ArrayList<>();

    /** The target of each volume's move, while that admits updates of a standby on another node. */
    private final Map<String, NodeId> shared = new HashMap<>();

    /** The volumes of the updates that were admitted. */
    private final Set<String> admitted = new HashSet<>();

    interface Reservation extends AutoCloseable {
        @Override
        void close();
    }

    synchronized Optional<Reservation> tryReserve(List<String> volumes) {
        return awaited.stream().allMatch(other -> Collections.disjoint(other, volumes))
                ? take(volumes)
                : Optional.empty();
    }

    synchronized Optional<Reservation> tryReserve(StandbyWork.CopyJob job) {
        List<String> volumes = job.volumes();
        boolean besideMove = job.keep().isPresent()
                && volumes.stream()
                        .allMatch(name -> shared.containsKey(name) && !job.to().equals(shared.get(name)));
        if (!besideMove || !Collections.disjoint(admitted, volumes)) {
            return tryReserve(volumes);
        }
        admitted.addAll(volumes);
        return Optional.of(() -> release(admitted, volumes));
    }

    synchronized boolean isBesideMove(StandbyWork.CopyJob job) {
        return admitted.containsAll(job.volumes());
    }

    /** Admits standby updates during a part of a move that has reserved the volumes, and then waits for the last one. */
    void admitUpdatesDuring(List<String> volumes, NodeId target, AbortCheck abortCheck, StreamingCalls.Work work)
            throws StatusException, InterruptedException {
        synchronized (this) {
            volumes.forEach(name -> shared.put(name, target));
        }
        try {
            work.run();
        } finally {
            release(shared.keySet(), volumes);
        }
        synchronized (this) {
            while (!Collections.disjoint(admitted, volumes)) {
                abortCheck.check();
                wait(VolumeLimits.POLL_INTERVAL.toMillis());
            }
        }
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
            while (!areFree(volumes)) {
                abortCheck.check();
                wait(VolumeLimits.POLL_INTERVAL.toMillis());
            }
            return take(volumes).orElseThrow();
        } finally {
            awaited.remove(volumes);
        }
    }

    private Optional<Reservation> take(List<String> volumes) {
        if (!areFree(volumes)) {
            return Optional.empty();
        }
        reserved.addAll(volumes);
        return Optional.of(() -> release(reserved, volumes));
    }

    private boolean areFree(List<String> volumes) {
        return Collections.disjoint(reserved, volumes) && Collections.disjoint(admitted, volumes);
    }

    private synchronized void release(Set<String> held, List<String> volumes) {
        volumes.forEach(held::remove);
        notifyAll();
    }
}
