package io.stackctl.node.volume.manager;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The claims that the leader's operations hold. The table's monitor guards them, and is notified of each release. */
public final class ReservationTable<C> {
    private final List<Reservation<C>> held = new ArrayList<>();
    private final BiPredicate<C, C> conflict;

    public ReservationTable(BiPredicate<C, C> conflict) {
        this.conflict = conflict;
    }

    /** A claim that is held until it is closed. */
    public static final class Reservation<C> implements AutoCloseable {
        private final ReservationTable<C> table;
        private final C claim;
        private volatile Predicate<C> mayPass = _ -> false;

        private Reservation(ReservationTable<C> table, C claim) {
            this.table = table;
            this.claim = claim;
        }

        public C claim() {
            return claim;
        }

        /** Sets which conflicting claims this reservation does not block. */
        public void giveWayTo(Predicate<C> claims) {
            mayPass = claims;
        }

        public boolean isClosed() {
            return !table.holders(claim::equals).contains(this);
        }

        @Override
        public void close() {
            synchronized (table) {
                table.held.remove(this);
                table.notifyAll();
            }
        }
    }

    public synchronized List<Reservation<C>> holders(Predicate<C> claims) {
        return held.stream().filter(other -> claims.test(other.claim)).toList();
    }

    public synchronized Optional<C> blocker(C wanted) {
        return held.stream()
                .filter(other -> conflict.test(other.claim, wanted) && !other.mayPass.test(wanted))
                .map(Reservation::claim)
                .findFirst();
    }

    public boolean isFree(C wanted) {
        return blocker(wanted).isEmpty();
    }

    public synchronized Optional<Reservation<C>> tryReserve(C wanted) {
        if (!isFree(wanted)) {
            return Optional.empty();
        }
        held.add(new Reservation<>(this, wanted));
        return Optional.of(held.getLast());
    }
}
