package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.RepositoryDamage;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.volume.manager.Refusals;
import java.io.OutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;

/** Reads backups on the leader, and records the damage that it finds. The caller must hold the repository's shared lock. */
record ReadBack(Operation operation) {
    /** One part is read each day. */
    private static final int PARTS = 30;

    /** Checks the repository's structure, and reads the part of the day on which the job was due, even in a later retry. */
    void scheduledPart(BackupJob job) throws StatusException, InterruptedException {
        Instant due = operation
                .state()
                .backupStatuses()
                .get(job.key())
                .flatMap(BackupStatus::due)
                .orElseGet(Instant::now);
        int part = Math.floorMod(ChronoUnit.DAYS.between(Instant.EPOCH, due), PARTS) + 1;
        read(job.repository(), restic -> restic.check(part, PARTS));
    }

    void everything(String repository) throws StatusException, InterruptedException {
        Instant startedAt = Instant.now();
        ClusterState atStart = operation.state();
        read(repository, Restic::check);
        operation.store(
                "record the check of " + repository,
                state -> RepositoryDamage.recordIntact(state, repository, startedAt, atStart));
    }

    void snapshot(BackupSnapshot snapshot) throws StatusException, InterruptedException {
        // Restic checks the hash of everything that it reads. A snapshot that was deleted meanwhile is no damage.
        read(
                snapshot.repository(),
                restic -> restic.dump(snapshot.id(), "/", OutputStream.nullOutputStream()),
                listed -> listed.stream().anyMatch(other -> other.id().equals(snapshot.id())));
    }

    private void read(String name, OpenRepository.Action action) throws StatusException, InterruptedException {
        read(name, action, _ -> true);
    }

    /**
     * Restic's exit code does not tell damage from an outage. Data counts as damaged if it cannot be read twice, although
     * the repository lists its snapshots after each attempt.
     */
    private void read(String name, OpenRepository.Action action, Predicate<List<BackupSnapshot>> stillExists)
            throws StatusException, InterruptedException {
        OpenRepository repository = OpenRepository.of(operation.state(), name);
        for (boolean suspect = RepositoryDamage.of(operation.state(), name).isPresent(); ; suspect = true) {
            try {
                repository.use(operation, action);
                return;
            } catch (StatusException failure) {
                operation.check();
                if (!stillExists.test(repository.snapshots(operation))) {
                    throw failure;
                }
                if (suspect) {
                    throw recordDamage(name, Operation.reason(failure));
                }
                operation.reportStep("Reading again after an error: " + Operation.reason(failure));
            }
        }
    }

    private StatusException recordDamage(String name, String cause) throws StatusException, InterruptedException {
        operation.store(
                "record damage in " + name, state -> RepositoryDamage.record(state, name, Instant.now(), cause));
        return Refusals.refused(RepositoryDamage.message(name) + "\n" + cause);
    }
}
