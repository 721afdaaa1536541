package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RestorePlacement;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.backup.manager.Reservations.LockSet;
import io.stackctl.node.control.leader.LeaderJobs;
import io.stackctl.node.control.leader.LeaderTerm;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.volume.manager.ReservationTable.Reservation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** On the leader, starts the backups that are due and the restores that are unfinished. */
record BackupScheduler(
        LeaderJobs background,
        Publisher publisher,
        Reservations reservations,
        BackupRunner runner,
        CompletedRestores completed,
        RestoreRetries retries) {
    private static final int MAX_PAUSE_INTERVALS = 10;

    void start() {
        background.poll(BackupLimits.SCHEDULE_INTERVAL, MAX_PAUSE_INTERVALS, this::startDueWork);
    }

    private Duration startDueWork(LeaderTerm term) throws StatusException, InterruptedException {
        Operation operation = Operation.begin(publisher, term, Optional.empty());
        background.attempt(() -> resumeRestores(operation));
        return startBackups(operation);
    }

    private void resumeRestores(Operation operation) throws StatusException, InterruptedException {
        if (!RestorePlacement.placeUnfinished(operation.state()).isEmpty()) {
            operation.store("choose nodes for restores", RestorePlacement::placeUnfinished);
        }
        List<List<PlannedRestore>> groups = restoresWithTargetNode(operation.state());
        retries.forgetAllExcept(groups);
        for (List<PlannedRestore> group : groups) {
            if (!retries.isDue(group)) {
                continue;
            }
            String repository = group.getFirst().restore().repository();
            var restore = new RestoreRunner(runner.nodes(), reservations, completed, operation, group);
            boolean started = tryStart(repository, LockSet.of(group), _ -> restore.resume());
            if (started) {
                retries.recordAttempt(group);
            }
        }
    }

    private static List<List<PlannedRestore>> restoresWithTargetNode(ClusterState state) {
        List<PlannedRestore> placed = new ArrayList<>();
        for (PlannedRestore planned : PlannedRestore.all(state)) {
            Optional<NodeId> target = planned.restore().to();
            if (target.isPresent() && state.nodes().contains(target.get())) {
                placed.add(planned);
            }
        }
        return RestorePlacement.groups(state, placed);
    }

    /** Returns the time taken to find the jobs. */
    private Duration startBackups(Operation operation) throws StatusException, InterruptedException {
        ClusterState state = operation.state();
        if (!BackupSchedule.isInUse(state)) {
            return Duration.ZERO;
        }
        long startedAt = System.nanoTime();
        List<BackupJob> jobs = BackupJob.all(state);
        Instant now = Instant.now();
        boolean statusesOutdated = !BackupSchedule.updates(state, jobs, now).isEmpty();
        Duration searchTime = Duration.ofNanos(System.nanoTime() - startedAt);
        if (statusesOutdated) {
            operation.store("schedule backups", latest -> BackupSchedule.updates(latest, BackupJob.all(latest), now));
        }
        for (BackupJob job : BackupSchedule.due(operation.state(), jobs, now)) {
            // A job that cannot start is still due at the next poll.
            var _ = tryStart(job.repository(), LockSet.of(job), reservation -> {
                Operation own = operation.fork();
                own.hold(reservation);
                runIfStillDue(job, now, own);
            });
        }
        return searchTime;
    }

    /** The job may have completed after the state was read and before its locks were acquired. */
    private void runIfStillDue(BackupJob job, Instant now, Operation operation)
            throws StatusException, InterruptedException {
        if (!BackupSchedule.due(operation.state(), List.of(job), now).isEmpty()) {
            runner.run(job, BackupRunner.newId(), operation);
        }
    }

    private interface ReservedWork {
        void run(Reservation<LockSet> reservation) throws StatusException, InterruptedException;
    }

    /** Starts the work in the background. Returns false if the repository is at its job limit or a lock is held. */
    private boolean tryStart(String repository, LockSet locks, ReservedWork work) {
        if (reservations.sharedLockCount(repository) >= BackupLimits.MAX_JOBS) {
            return false;
        }
        Optional<Reservation<LockSet>> reservation = reservations.tryReserve(locks);
        if (reservation.isEmpty()) {
            return false;
        }
        background.start(() -> {
            try (var held = reservation.get()) {
                work.run(held);
            }
        });
        return true;
    }
}
