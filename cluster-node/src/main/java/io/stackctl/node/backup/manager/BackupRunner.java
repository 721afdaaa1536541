package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.RepositoryDamage;
import io.stackctl.backup.Retention;
import io.stackctl.backup.SnapshotDates;
import io.stackctl.backup.VolumeLines;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.DumpBackup;
import io.stackctl.wire.proto.VolumeBackup;
import io.stackctl.wire.proto.VolumeCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one backup job and records its result. The caller must hold the job's locks in {@link Reservations}. */
record BackupRunner(VolumeNodes nodes, ClusterArchive archive) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRunner.class);

    static String newId() {
        return UUID.randomUUID().toString().substring(0, 8);
    }

    void run(BackupJob job, String id, Operation operation) throws StatusException, InterruptedException {
        var startedAt = Instant.now();
        var description = job.source().subjects().getFirst().text();
        try {
            attempt(job, id, operation);
        } catch (StatusException failure) {
            if (wasSavedBeforeDisconnect(job, id, operation)) {
                operation.store(
                        "record " + description,
                        state -> BackupSchedule.recordResult(state, job, startedAt, Instant.now(), Optional.empty()));
            }
            // A client disconnect, a leader change or the removal of the repository is not recorded as a failure of the
            // backup.
            operation.check();
            var error = BackupSchedule.errorSummary(Operation.reason(failure));
            LOG.warn("{} failed: {}", description, error);
            operation.store(
                    "record " + description,
                    state -> BackupSchedule.recordResult(state, job, startedAt, Instant.now(), Optional.of(error)));
            throw Refusals.refused(description + " failed: " + Operation.reason(failure));
        }
        LOG.info("completed {} in repository {}", description, job.repository());
        operation.store(
                "record " + description,
                state -> BackupSchedule.recordResult(state, job, startedAt, Instant.now(), Optional.empty()));
    }

    private static boolean wasSavedBeforeDisconnect(BackupJob job, String id, Operation operation)
            throws StatusException, InterruptedException {
        try {
            operation.check();
            return false;
        } catch (StatusException _) {
            return job.source().node().isPresent()
                    && !isDamaged(job, operation)
                    && !snapshotsOf(job, id, operation.withoutClient()).isEmpty();
        }
    }

    private static boolean isDamaged(BackupJob job, Operation operation) {
        return RepositoryDamage.of(operation.state(), job.repository()).isPresent();
    }

    private static List<BackupSnapshot> snapshotsOf(BackupJob job, String id, Operation operation)
            throws StatusException, InterruptedException {
        operation.check();
        String subject =
                BackupSnapshot.tag("subject", job.source().subjects().getFirst().key());
        return OpenRepository.of(operation.state(), job.repository())
                .snapshots(operation, BackupSnapshot.tag("backup", id), subject);
    }

    private void attempt(BackupJob job, String id, Operation operation) throws StatusException, InterruptedException {
        var state = operation.state();
        var source = job.source();
        var obstacle = job.repositoryProblem(state).or(source::obstacle);
        if (obstacle.isPresent()) {
            throw Refusals.refused(obstacle.get());
        }
        var repository = OpenRepository.of(state, job.repository());
        var tags = new ArrayList<>(source.tags(state, id, operation.client().isPresent()));
        tags.addAll(BackupSnapshot.clockTags(state, job.repository()));
        tags.addAll(VolumeLines.startTags(state, job));
        try {
            switch (source.kind()) {
                case VOLUME ->
                    runOnNode(
                            job,
                            operation,
                            VolumeCommand.newBuilder()
                                    .setBackup(VolumeBackup.newBuilder()
                                            .setRepository(repository.access())
                                            .addAllTags(tags)
                                            .addAllVolumes(source.names())
                                            .addAllHostPaths(Pairs.toMessages(source.hostPaths()))
                                            .setMaxPauseMillis(job.maxPause().toMillis())
                                            .setLiveFallback(job.liveFallback())));
                case DUMP ->
                    runOnNode(
                            job,
                            operation,
                            VolumeCommand.newBuilder()
                                    .setDump(DumpBackup.newBuilder()
                                            .setRepository(repository.access())
                                            .addAllTags(tags)
                                            .setContainerId(source.container())
                                            .addAllCommand(List.of(
                                                    "/bin/sh",
                                                    "-c",
                                                    PipelineFailures.detectIn(source.policies()
                                                            .getFirst()
                                                            .command())))
                                            .setFile(BackupSnapshot.path(
                                                    source.subjects().getFirst()))));
                case CLUSTER -> {
                    operation.reportStep("Saving the cluster state and images to " + job.repository());
                    archive.save(operation::state, repository, tags, operation);
                }
                case PRUNE -> prune(job.repository(), repository, operation);
                case CHECK -> new ReadBack(operation).scheduledPart(job);
            }
            if (isDamaged(job, operation)) {
                // Restic reuses stored data without reading it, so the new snapshot may be damaged too.
                for (BackupSnapshot snapshot : snapshotsOf(job, id, operation)) {
                    operation.reportStep("Reading the backup, because repository " + job.repository() + " is damaged");
                    new ReadBack(operation).snapshot(snapshot);
                }
            }
        } catch (RuntimeException bug) {
            throw Replies.internal(Bug.of(bug));
        }
    }

    private void runOnNode(BackupJob job, Operation operation, VolumeCommand.Builder command)
            throws StatusException, InterruptedException {
        var node = job.source().node().orElseThrow();
        var hostname = VolumeReasons.name(operation.state(), node);
        operation.reportStep("Saving " + (command.hasDump() ? "a dump of " : "")
                + String.join(", ", job.source().names()) + " from " + hostname + " to " + job.repository());
        String snapshotId;
        var watch = new UploadWatch(System::nanoTime);
        try (var call = nodes.open(node, command, watch.guard(operation, job.repository()))) {
            snapshotId = operation.awaitResult(call, watch::observe).getSnapshot();
        }
        operation.giveWay();
        if (node.equals(archive.self())) {
            // Only another node can have other storage at the repository's location.
            return;
        }
        var restic = new Restic(
                OpenRepository.of(operation.state(), job.repository()).access());
        if (!OpenRepository.run(operation, () -> restic.hasSnapshot(snapshotId))) {
            throw Refusals.refused("the leader cannot find the snapshot that node " + hostname
                    + " saved; the repository's location must be the same storage on every node");
        }
    }

    private static void warnAboutFutureDates(String name, List<BackupSnapshot> snapshots, Operation operation)
            throws StatusException, InterruptedException {
        Instant now = Instant.now();
        long count = snapshots.stream()
                .filter(snapshot -> snapshot.isInLineOf(operation.state()) && SnapshotDates.isInFuture(snapshot, now))
                .count();
        if (count == 0) {
            return;
        }
        String warning = "repository " + name + " has snapshots that are dated in the future (" + count
                + "), which do not expire before that date; correct the leader's clock, or if it is right, remove them with `restic forget`";
        operation.warn(warning);
    }

    private static void prune(String name, OpenRepository repository, Operation operation)
            throws StatusException, InterruptedException {
        if (RepositoryDamage.of(operation.state(), name).isPresent()) {
            // The damage was found after this job was selected.
            throw Refusals.refused(RepositoryDamage.message(name));
        }
        var snapshots = repository.snapshots(operation);
        var expired = Retention.expired(operation.state(), name, snapshots, Instant.now());
        warnAboutFutureDates(name, snapshots, operation);
        operation.reportStep("Deleting " + expired.size() + " of " + snapshots.size() + " snapshots from " + name);
        if (!expired.isEmpty()) {
            repository.use(
                    operation,
                    restic -> restic.forget(
                            expired.stream().map(BackupSnapshot::id).toList()));
        }
    }
}
