package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSource;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.node.volume.manager.ReservationTable;
import io.stackctl.node.volume.manager.ReservationTable.Reservation;
import io.stackctl.wire.retry.Deadline;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps the leader's operations from using the same volume, node or repository at once. */
final class Reservations {
    private final ReservationTable<LockSet> table = new ReservationTable<>(LockSet::conflictsWith);

    /**
     * The resources that an operation locks exclusively, and the repositories that it uses.
     *
     * @param work what the operation does, for those that wait for it
     * @param names its volumes or services
     */
    record LockSet(String work, List<String> names, List<String> exclusive, List<String> repositories) {
        /**
         * A backup of files locks its node, which limits the disk space used for temporary copies. A dump does not, because
         * a command that hangs would stop the node's other backups. Restic prunes only an unused repository.
         */
        static LockSet of(BackupJob job) {
            var repository = List.of(job.repository());
            BackupSource source = job.source();
            String work = source.subjects().getFirst().text();
            List<String> subjects = source.names().stream()
                    .map(name -> source.kind() + " " + name)
                    .toList();
            return switch (source.kind()) {
                case PRUNE -> new LockSet(work, List.of(), List.of(wholeRepository(job.repository())), repository);
                case CHECK, CLUSTER -> new LockSet(work, List.of(), List.of(job.key()), repository);
                case DUMP -> new LockSet("a dump", source.names(), subjects, repository);
                case VOLUME ->
                    new LockSet(
                            "a backup",
                            source.names(),
                            Stream.concat(
                                            subjects.stream(),
                                            Stream.of("node " + source.node().orElseThrow()))
                                    .toList(),
                            repository);
            };
        }

        static LockSet of(List<PlannedRestore> restores) {
            List<String> volumes =
                    restores.stream().map(PlannedRestore::volume).distinct().toList();
            return new LockSet(
                    "a restore",
                    volumes,
                    volumes.stream().map(volume -> Kind.VOLUME + " " + volume).toList(),
                    restores.stream()
                            .map(planned -> planned.restore().repository())
                            .distinct()
                            .toList());
        }

        static LockSet repository(String name) {
            return new LockSet("a verification", List.of(), List.of(), List.of(name));
        }

        private static String wholeRepository(String name) {
            return "repository " + name;
        }

        /**
         * Keeps the cancellation of a restore from overlapping the swap of the restored data into the volume: the
         * cancellation would let a task start on a directory that is about to be swapped out.
         */
        static LockSet forSwap(List<PlannedRestore> restores) {
            return forSwapOf(restores.stream().map(PlannedRestore::volume));
        }

        static LockSet forSwapOf(Stream<String> volumes) {
            List<String> names = volumes.toList();
            return new LockSet(
                    "a restore",
                    names,
                    names.stream().map(volume -> "swap " + volume).toList(),
                    List.of());
        }

        private boolean conflictsWith(LockSet other) {
            return !Collections.disjoint(exclusive, other.exclusive)
                    || locksRepositoryOf(other)
                    || other.locksRepositoryOf(this);
        }

        private boolean locksRepositoryOf(LockSet other) {
            return other.repositories.stream().map(LockSet::wholeRepository).anyMatch(exclusive::contains);
        }

        private String describe(Predicate<String> isVisible) {
            List<String> visible = names.stream().filter(isVisible).toList();
            return work
                    + (visible.isEmpty() ? "" : " of " + String.join(", ", visible))
                    + (repositories.isEmpty() ? "" : " (repository " + String.join(", ", repositories) + ")");
        }
    }

    /** Stops blocking the work of other repositories. For a backup that has read its data, and only waits for its storage. */
    static void giveWay(Reservation<LockSet> held) {
        held.giveWayTo(wanted -> Collections.disjoint(held.claim().repositories(), wanted.repositories()));
    }

    boolean isFree(LockSet locks) {
        return table.isFree(locks);
    }

    Optional<Reservation<LockSet>> tryReserve(LockSet locks) {
        return table.tryReserve(locks);
    }

    int sharedLockCount(String repository) {
        return table.holders(locks -> locks.repositories().contains(repository)).size();
    }

    Reservation<LockSet> reserve(LockSet locks, Operation operation) throws StatusException, InterruptedException {
        return reserve(locks, operation, false);
    }

    /** Waits for the locks. Only an admin learns the names of volumes and services other than those in {@code locks}. */
    Reservation<LockSet> reserve(LockSet locks, Operation operation, boolean admin)
            throws StatusException, InterruptedException {
        var deadline = Deadline.after(BackupLimits.QUEUE_TIMEOUT);
        List<String> repositories = operation.existing(locks.repositories());
        String reported = "another backup operation";
        var reservation = tryReserve(locks);
        while (reservation.isEmpty()) {
            String awaited = table.blocker(locks)
                    .map(other -> other.describe(name -> admin || locks.names().contains(name)))
                    .orElse(reported);
            if (!awaited.equals(reported)) {
                operation.reportStep("Waiting for " + awaited);
                reported = awaited;
            }
            operation.sleepBeforeNextPoll(deadline, awaited + " is still running; try again later");
            operation.requireNotRemoved(repositories);
            reservation = tryReserve(locks);
        }
        operation.hold(reservation.get());
        return reservation.get();
    }
}
