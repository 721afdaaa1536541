package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSource;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.cluster.BackupStatus.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the leader's operations from using the same volume, node or repository at once. */
final class Reservations {
    private final List<Reservation> held = new ArrayList<>();

    /** The names of the resources that an operation locks exclusively, and of those that it can share with others. */
    record LockSet(List<String> exclusive, List<String> shared) {
        /**
         * A backup of files locks its node, which limits the disk space used for temporary copies. A dump does not, because
         * a command that hangs would stop the node's other backups. Restic prunes only an unused repository.
         */
        static LockSet of(BackupJob job) {
            var repository = List.of("repository " + job.repository());
            BackupSource source = job.source();
            List<String> subjects = source.names().stream()
                    .map(name -> source.kind() + " " + name)
                    .toList();
            return switch (source.kind()) {
                case PRUNE -> new LockSet(repository, List.of());
                case CHECK -> new LockSet(List.of(job.key()), repository);
                case DUMP, CLUSTER -> new LockSet(subjects, repository);
                case VOLUME ->
                    new LockSet(
                            Stream.concat(
                                            subjects.stream(),
                                            Stream.of("node " + source.node().orElseThrow()))
                                    .toList(),
                            repository);
            };
        }

        static LockSet of(List<PlannedRestore> restores) {
            return new LockSet(
                    restores.stream()
                            .map(planned -> Kind.VOLUME + " " + planned.volume())
                            .toList(),
                    restores.stream()
                            .map(planned -> "repository " + planned.restore().repository())
                            .toList());
        }

        static LockSet repository(String name) {
            return new LockSet(List.of(), List.of("repository " + name));
        }

        /**
         * Keeps the cancellation of a restore from overlapping the swap of the restored data into the volume: the
         * cancellation would let a task start on a directory that is about to be swapped out.
         */
        static LockSet forSwap(List<PlannedRestore> restores) {
            return forSwapOf(restores.stream().map(PlannedRestore::volume));
        }

        static LockSet forSwapOf(Stream<String> volumes) {
            return new LockSet(volumes.map(volume -> "swap " + volume).toList(), List.of());
        }

        private boolean conflictsWith(LockSet other) {
            return !Collections.disjoint(exclusive, other.exclusive)
                    || !Collections.disjoint(exclusive, other.shared)
                    || !Collections.disjoint(shared, other.exclusive);
        }
    }

    final class Reservation implements AutoCloseable {
        private final LockSet locks;

        private Reservation(LockSet locks) {
            this.locks = locks;
        }

        @Override
        public void close() {
            synchronized (Reservations.this) {
                held.remove(this);
            }
        }
    }

    synchronized boolean isFree(LockSet locks) {
        return held.stream().noneMatch(other -> other.locks.conflictsWith(locks));
    }

    synchronized Optional<Reservation> tryReserve(LockSet locks) {
        if (!isFree(locks)) {
            return Optional.empty();
        }
        held.add(new Reservation(locks));
        return Optional.of(held.getLast());
    }

    synchronized long sharedLockCount(String repository) {
        return held.stream()
                .filter(other -> other.locks.shared().contains("repository " + repository))
                .count();
    }

    Reservation reserve(LockSet locks, Operation operation) throws StatusException, InterruptedException {
        var reservation = tryReserve(locks);
        if (reservation.isEmpty()) {
            operation.reportStep("Waiting for another backup operation");
        }
        for (long deadline = System.nanoTime() + BackupLimits.QUEUE_TIMEOUT.toNanos();
                reservation.isEmpty();
                reservation = tryReserve(locks)) {
            operation.sleepBeforeNextPoll(deadline, "another backup operation is still running; try again later");
        }
        return reservation.get();
    }
}
