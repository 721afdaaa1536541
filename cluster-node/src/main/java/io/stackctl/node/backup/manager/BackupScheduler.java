package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RestorePlacement;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.backup.manager.Reservations.LockSet;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.StreamingCalls;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, starts the backups that are due and the restores that are unfinished. */
final class BackupScheduler implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);

    /** In a large cluster, the poll interval grows to this multiple of the time taken to find the jobs. */
    private static final int POLL_INTERVAL_FACTOR = 50;

    private final Publisher publisher;
    private final ControlLoop loop;
    private final Reservations reservations;
    private final BackupRunner runner;
    private final CompletedRestores completed;
    private final RestoreRetries retries = new RestoreRetries();
    private long jobSearchNanos;
    private String lastBug = "";

    BackupScheduler(
            Publisher publisher,
            ControlLoop loop,
            Reservations reservations,
            BackupRunner runner,
            CompletedRestores completed) {
        this.publisher = publisher;
        this.loop = loop;
        this.reservations = reservations;
        this.runner = runner;
        this.completed = completed;
    }

    @Override
    public void run() {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        long poll = BackupLimits.SCHEDULE_INTERVAL.toNanos();
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(Math.clamp(jobSearchNanos * POLL_INTERVAL_FACTOR, poll, 10 * poll));
                if (loop.isLeader() && publisher.state().settings().format() >= BackupRepository.FORMAT) {
                    Operation operation = Operation.begin(publisher, loop, Optional.empty());
                    runCatchingFailures(() -> resumeRestores(operation, threads));
                    runCatchingFailures(() -> startBackups(operation, threads));
                }
            }
        } catch (InterruptedException _) {
            threads.shutdownNow();
        }
    }

    private void resumeRestores(Operation operation, Executor threads) throws StatusException, InterruptedException {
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
            boolean started = tryStart(repository, LockSet.of(group), threads, _ -> restore.resume());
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

    private void startBackups(Operation operation, Executor threads) throws StatusException, InterruptedException {
        ClusterState state = operation.state();
        if (!BackupSchedule.isInUse(state)) {
            return;
        }
        long startedAt = System.nanoTime();
        List<BackupJob> jobs = BackupJob.all(state);
        Instant now = Instant.now();
        boolean statusesOutdated = !BackupSchedule.updates(state, jobs, now).isEmpty();
        jobSearchNanos = System.nanoTime() - startedAt;
        if (statusesOutdated) {
            operation.store("schedule backups", latest -> BackupSchedule.updates(latest, BackupJob.all(latest), now));
        }
        for (BackupJob job : BackupSchedule.due(operation.state(), jobs, now)) {
            // A job that cannot start is still due at the next poll.
            var _ = tryStart(job.repository(), LockSet.of(job), threads, reservation -> {
                Operation own = operation.fork();
                own.hold(reservation);
                runIfStillDue(job, now, own);
            });
        }
    }

    /** The job may have completed after the state was read and before its locks were acquired. */
    private void runIfStillDue(BackupJob job, Instant now, Operation operation)
            throws StatusException, InterruptedException {
        if (!BackupSchedule.due(operation.state(), List.of(job), now).isEmpty()) {
            runner.run(job, BackupRunner.newId(), operation);
        }
    }

    private interface ReservedWork {
        void run(Reservations.Reservation reservation) throws StatusException, InterruptedException;
    }

    /** Starts the work in the background. Returns false if the repository is at its job limit or a lock is held. */
    private boolean tryStart(String repository, LockSet locks, Executor threads, ReservedWork work) {
        if (reservations.sharedLockCount(repository) >= BackupLimits.MAX_JOBS) {
            return false;
        }
        Optional<Reservations.Reservation> reservation = reservations.tryReserve(locks);
        if (reservation.isEmpty()) {
            return false;
        }
        threads.execute(() -> {
            try (var held = reservation.get()) {
                runCatchingFailures(() -> work.run(held));
            }
        });
        return true;
    }

    private void runCatchingFailures(StreamingCalls.Work work) {
        Bug.catching(() -> {
                    try {
                        work.run();
                    } catch (StatusException _) {
                        // The failure is recorded in the cluster state, or the next leader repeats the work.
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                })
                .ifPresent(this::report);
    }

    private synchronized void report(Bug bug) {
        if (!bug.cause().equals(lastBug)) {
            lastBug = bug.cause();
            LOG.error("cannot run backups because of an internal error", bug.trace());
        }
    }
}
