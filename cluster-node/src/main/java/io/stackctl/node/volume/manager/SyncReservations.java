package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.rpc.StreamingCalls;
import io.stackctl.node.volume.manager.ReservationTable.Reservation;
import io.stackctl.standby.StandbyWork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Keeps the leader's operations on a volume's synced copies from interfering with each other. */
final class SyncReservations {
    /** Its monitor also guards {@link #awaited}. */
    private final ReservationTable<Claim> table = new ReservationTable<>(Claim::overlaps);

    /** Moves that are waiting take precedence, because a large volume's standby may be due all the time. */
    private final List<Claim> awaited = new ArrayList<>();

    enum Kind {
        /** A move or an installation. */
        EXCLUSIVE,
        COPY,
        /** The update of a standby that a move admits. */
        ADMITTED_UPDATE,
        DISCARD
    }

    /** {@code node} has the only synced copies that the operation changes, and is empty for {@link Kind#EXCLUSIVE}. */
    record Claim(List<String> volumes, Kind kind, Optional<NodeId> node) {
        private static Claim exclusive(List<String> volumes) {
            return new Claim(volumes, Kind.EXCLUSIVE, Optional.empty());
        }

        private boolean overlaps(Claim other) {
            return !Collections.disjoint(volumes, other.volumes)
                    && !discardsBeside(other)
                    && !other.discardsBeside(this);
        }

        /** Otherwise, a standby that is due often would keep a former one from ever being deleted. */
        private boolean discardsBeside(Claim other) {
            return kind == Kind.DISCARD && other.kind == Kind.COPY && !node.equals(other.node);
        }

        private boolean updatesAnyOf(List<String> names) {
            return kind == Kind.ADMITTED_UPDATE && !Collections.disjoint(volumes, names);
        }
    }

    Optional<Reservation<Claim>> tryReserve(List<String> volumes) {
        return tryUnlessAwaited(Claim.exclusive(volumes));
    }

    Optional<Reservation<Claim>> tryReserve(StandbyWork.CopyJob job) {
        synchronized (table) {
            boolean needsAdmission =
                    job.keep().isPresent() && job.volumes().stream().allMatch(this::isHeld);
            return needsAdmission
                    ? table.tryReserve(new Claim(job.volumes(), Kind.ADMITTED_UPDATE, Optional.of(job.to())))
                    : tryUnlessAwaited(new Claim(job.volumes(), Kind.COPY, Optional.of(job.to())));
        }
    }

    /** Reserves the node's synced copies of the volume for their deletion. */
    Optional<Reservation<Claim>> tryReserveDiscard(String volume, NodeId node) {
        return tryUnlessAwaited(new Claim(List.of(volume), Kind.DISCARD, Optional.of(node)));
    }

    private Optional<Reservation<Claim>> tryUnlessAwaited(Claim claim) {
        synchronized (table) {
            return awaited.stream().anyMatch(claim::overlaps) ? Optional.empty() : table.tryReserve(claim);
        }
    }

    private boolean isHeld(String volume) {
        return !table.holders(
                        claim -> claim.kind() != Kind.DISCARD && claim.volumes().contains(volume))
                .isEmpty();
    }

    /** The job must hold its reservation. */
    boolean isBesideMove(StandbyWork.CopyJob job) {
        return !table.holders(claim -> claim.updatesAnyOf(job.volumes())).isEmpty();
    }

    /** Admits standby updates during a part of a move that has reserved the volumes, and then waits for the last one. */
    void admitUpdatesDuring(List<String> volumes, NodeId target, AbortCheck abortCheck, StreamingCalls.Work work)
            throws StatusException, InterruptedException {
        Reservation<Claim> move =
                table.holders(Claim.exclusive(volumes)::equals).getFirst();
        move.giveWayTo(
                claim -> claim.kind() == Kind.ADMITTED_UPDATE && !claim.node().equals(Optional.of(target)));
        try {
            work.run();
        } finally {
            move.giveWayTo(_ -> false);
        }
        awaitRelease(claim -> claim.updatesAnyOf(volumes), abortCheck);
    }

    /** Waits until the volumes are free or the client disconnects. */
    Reservation<Claim> reserve(List<String> volumes, ClientProgress client)
            throws StatusException, InterruptedException {
        Optional<Reservation<Claim>> reservation = tryReserve(volumes);
        if (reservation.isPresent()) {
            return reservation.get();
        }
        client.reportStep("Waiting for another copy of " + volumes.getFirst() + " to finish");
        return await(Claim.exclusive(volumes), client);
    }

    private Reservation<Claim> await(Claim claim, AbortCheck abortCheck) throws StatusException, InterruptedException {
        synchronized (table) {
            awaited.add(claim);
            try {
                awaitRelease(claim::overlaps, abortCheck);
                return table.tryReserve(claim).orElseThrow();
            } finally {
                awaited.remove(claim);
            }
        }
    }

    private void awaitRelease(Predicate<Claim> claims, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        synchronized (table) {
            while (!table.holders(claims).isEmpty()) {
                abortCheck.check();
                table.wait(VolumeLimits.POLL_INTERVAL.toMillis());
            }
        }
    }
}
