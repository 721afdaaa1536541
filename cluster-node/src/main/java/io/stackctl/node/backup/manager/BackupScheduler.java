package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RestorePlacement;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.node.backup.manager.Reservations.LockSet;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.StreamingCalls;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.wire.retry.Backoff;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, starts the backups that are due and the restores that are unfinished. */
final class BackupScheduler implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);

    /** In a large cluster, the poll interval grows to this multiple of the time taken to find the jobs. */
    private static final int POLL_INTERVAL_FACTOR = 50;

    private static final Backoff RESTORE_BACKOFF =
            new Backoff(BackupLimits.MIN_RESTORE_RETRY_DELAY, BackupLimits.MAX_RESTORE_RETRY_DELAY);

    private record Attempts(int count, long nextNanos) {}

    private final Publisher publisher;
    private final ControlLoop loop;
    private final Reservations reservations;
    private final BackupRunner runner;
    private final Map<String, Attempts> restoreAttempts = new HashMap<>();
    private long workNanos;
    private String lastBug = "";

    BackupScheduler(Publisher publisher, ControlLoop loop, Reservations reservations, BackupRunner runner) {
        this.publisher = publisher;
        this.loop = loop;
        this.reservations = reservations;
        this.runner = runner;
    }

    @Override
    public void run() {
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        long poll = BackupLimits.SCHEDULE_INTERVAL.toNanos();
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(Math.clamp(workNanos * POLL_INTERVAL_FACTOR, poll, 10 * poll));
                if (loop.isLeader() && publisher.state().settings().format() >= BackupRepository.FORMAT) {
                    var operation = Operation.begin(publisher, loop, Optional.empty());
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
        var state = operation.state();
        var groups = RestorePlacement.groups(
                state,
                PlannedRestore.all(state).stream()
                        .filter(planned -> planned.restore()
                                .to()
                                .filter(state.nodes()::contains)
                                .isPresent())
                        .toList());
        restoreAttempts
                .keySet()
                .retainAll(groups.stream().map(BackupScheduler::key).collect(Collectors.toSet()));
        for (var group : groups) {
            var attempts = restoreAttempts.getOrDefault(key(group), new Attempts(0, System.nanoTime()));
            if (System.nanoTime() - attempts.nextNanos() >= 0
                    && start(
                            group.getFirst().restore().repository(),
                            LockSet.of(group),
                            threads,
                            new RestoreRunner(runner.nodes(), reservations, operation, group)::resume)) {
                restoreAttempts.put(
                        key(group),
                        new Attempts(
                                attempts.count() + 1,
                                System.nanoTime()
                                        + RESTORE_BACKOFF
                                                .after(attempts.count() + 1)
                                                .toNanos()));
            }
        }
    }

    private static String key(List<PlannedRestore> group) {
        return group.getFirst().volume() + " " + group.getFirst().restore().withError("");
    }

    private void startBackups(Operation operation, Executor threads) throws StatusException, InterruptedException {
        var state = operation.state();
        if (state.backupRepositories().isEmpty()
                && state.backupStatuses().isEmpty()
                && state.services()
                        .values()
                        .noneMatch(service -> state.spec(service).labels().keySet().stream()
                                .anyMatch(key -> key.startsWith(BackupPolicy.DUMP_LABEL)))) {
            return;
        }
        long startedAt = System.nanoTime();
        var jobs = BackupJob.all(state);
        var now = Instant.now();
        boolean outdated = !BackupSchedule.updates(state, jobs, now).isEmpty();
        workNanos = System.nanoTime() - startedAt;
        if (outdated) {
            operation.store("schedule backups", latest -> BackupSchedule.updates(latest, BackupJob.all(latest), now));
        }
        for (var job : BackupSchedule.due(operation.state(), jobs, now)) {
            var _ = start(job.repository(), LockSet.of(job), threads, () -> {
                // The job may have completed after the state was read and before the reservation was acquired.
                if (!BackupSchedule.due(operation.state(), List.of(job), now).isEmpty()) {
                    runner.run(job, BackupRunner.newId(), operation);
                }
            });
        }
    }

    private boolean start(String repository, LockSet locks, Executor threads, StreamingCalls.Work work) {
        var reservation = reservations.sharedLockCount(repository) < BackupLimits.MAX_JOBS
                ? reservations.tryReserve(locks)
                : Optional.<Reservations.Reservation>empty();
        reservation.ifPresent(held -> threads.execute(() -> {
            try (held) {
                runCatchingFailures(work);
            }
        }));
        return reservation.isPresent();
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
