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

/** Lets one operation of the leader at a time work on a volume's synced copies. */
final class SyncReservations {
    /** Its monitor also guards {@link #awaited}. */
    private final ReservationTable<Claim> table = new ReservationTable<>(Claim::overlaps);

    /** Moves that are waiting take precedence, because a large volume's standby may be due all the time. */
    private final List<Claim> awaited = new ArrayList<>();

    /** {@code updatedNode} is present only for the update of a standby that a move admits. */
    record Claim(List<String> volumes, Optional<NodeId> updatedNode) {
        private boolean overlaps(Claim other) {
            return !Collections.disjoint(volumes, other.volumes);
        }

        private boolean updatesAnyOf(List<String> names) {
            return updatedNode.isPresent() && !Collections.disjoint(volumes, names);
        }
    }

    Optional<Reservation<Claim>> tryReserve(List<String> volumes) {
        synchronized (table) {
            var claim = new Claim(volumes, Optional.empty());
            return awaited.stream().anyMatch(claim::overlaps) ? Optional.empty() : table.tryReserve(claim);
        }
    }

    Optional<Reservation<Claim>> tryReserve(StandbyWork.CopyJob job) {
        synchronized (table) {
            boolean needsAdmission =
                    job.keep().isPresent() && job.volumes().stream().allMatch(this::isHeld);
            return needsAdmission
                    ? table.tryReserve(new Claim(job.volumes(), Optional.of(job.to())))
                    : tryReserve(job.volumes());
        }
    }

    private boolean isHeld(String volume) {
        return !table.holders(claim -> claim.volumes().contains(volume)).isEmpty();
    }

    /** The job must hold its reservation. */
    boolean isBesideMove(StandbyWork.CopyJob job) {
        return !table.holders(claim -> claim.updatesAnyOf(job.volumes())).isEmpty();
    }

    /** Admits standby updates during a part of a move that has reserved the volumes, and then waits for the last one. */
    void admitUpdatesDuring(List<String> volumes, NodeId target, AbortCheck abortCheck, StreamingCalls.Work work)
            throws StatusException, InterruptedException {
        Reservation<Claim> move =
                table.holders(new Claim(volumes, Optional.empty())::equals).getFirst();
        move.giveWayTo(claim ->
                claim.updatedNode().filter(node -> !node.equals(target)).isPresent());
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
        return await(new Claim(volumes, Optional.empty()), client);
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
