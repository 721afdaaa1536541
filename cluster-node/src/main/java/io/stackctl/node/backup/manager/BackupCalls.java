package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupCoverage;
import io.stackctl.backup.BackupJob;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.BackupSources;
import io.stackctl.backup.CoverageGap;
import io.stackctl.backup.RepositoryDamage;
import io.stackctl.backup.UpcomingRelease;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.OwningStack;
import io.stackctl.node.backup.manager.Reservations.LockSet;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.Principal;
import io.stackctl.node.volume.manager.ClientProgress;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.wire.proto.BackupSelector;
import io.stackctl.wire.proto.CreateBackupRequest;
import io.stackctl.wire.proto.PruneBackupsRequest;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/** The commands that take, check and delete backups, for one caller. */
record BackupCalls(Operation operation, Principal caller, Reservations reservations, BackupRunner runner) {
    private static final int MAX_LISTED_NAMES = 10;

    private BackupAccess access() {
        return new BackupAccess(caller, operation.state());
    }

    void create(CreateBackupRequest request) throws StatusException, InterruptedException {
        var target = request.getTarget();
        var _ = OpenRepository.names(operation.state(), request.getRepository());
        var upcoming = new UpcomingVolumes(operation, caller.grant(), runner.nodes()).find(request);
        var candidates = jobs(upcoming).stream()
                .filter(job -> request.getRepository().isEmpty()
                        ? job.isScheduled() || job.source().usesDefaultPolicy()
                        : job.repository().equals(request.getRepository()))
                .toList();
        if (candidates.stream().noneMatch(job -> job.source().kind() == Kind.CLUSTER)) {
            throw Refusals.refused(
                    "the backup repository is read-only, as it must be in a restore drill; only if this cluster is not a drill, run `stackctl backup repository update --read-write REPOSITORY`");
        }
        var jobs = new ArrayList<BackupJob>();
        for (var job : candidates) {
            var source = job.source();
            if (!source.services().isEmpty()
                    && (target.isEmpty() || source.matches(target))
                    && source.stacks().stream().anyMatch(caller.grant()::covers)) {
                if (!access().canSee(source)) {
                    access().requireAdmin("pausing the other stacks that share volume "
                            + source.names().getFirst());
                }
                jobs.add(job);
            }
        }
        requireSpecs(target);
        warnAboutGaps(target, upcoming);
        if (jobs.isEmpty() && !(target.isEmpty() && caller.grant().isAdmin())) {
            if (request.getIfAny()) {
                if (request.getUpcomingCount() == 0) {
                    refuseVolumesOfRemovedStack(target);
                }
                return;
            }
            throw Replies.notFound("found no volume or dump to back up" + (target.isEmpty() ? "" : " for " + target)
                    + "; name a stack, a service, or a local volume that a service mounts");
        }
        var stateJobs = candidates.stream()
                .filter(job -> request.getClusterState()
                        && job.source().kind() == Kind.CLUSTER
                        && access().canSee(job.source()))
                .toList();
        var id = BackupRunner.newId();
        // The state is saved beside the data, because deriving its keys takes longer than a backup of unchanged files.
        var queues = new ArrayList<>(byRepository(jobs));
        queues.addAll(byRepository(stateJobs));
        Results results = runTogether(queues, id, upcoming);
        if (!results.failures().isEmpty()) {
            results.failures().add(describeSaved(results.completed(), id));
        }
        requireNone(results.failures());
        operation.reportCommitted(id);
    }

    private record Results(List<BackupJob> completed, List<String> failures) {
        Results() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    private static String describeSaved(List<BackupJob> completed, String id) {
        if (completed.isEmpty()) {
            return "no backup was completed";
        }
        if (completed.stream().allMatch(job -> job.source().kind() == Kind.CLUSTER)) {
            return "backup " + id + " has only the cluster state, and no volume or dump";
        }
        return "the rest was saved as backup " + id + ": "
                + byRepository(completed).stream()
                        .map(BackupCalls::describeContents)
                        .collect(Collectors.joining("; "));
    }

    /** The jobs must have the same repository. */
    private static String describeContents(List<BackupJob> jobs) {
        List<String> names = jobs.stream()
                .flatMap(job -> job.source().subjects().stream())
                .map(subject -> subject.kind() == Kind.CLUSTER ? "the cluster state" : subject.name())
                .distinct()
                .toList();
        int shown = Math.min(names.size(), MAX_LISTED_NAMES);
        return String.join(", ", names.subList(0, shown))
                + (shown < names.size() ? " and " + (names.size() - shown) + " more" : "")
                + " in repository " + jobs.getFirst().repository();
    }

    private static List<List<BackupJob>> byRepository(List<BackupJob> jobs) {
        return List.copyOf(jobs.stream()
                .collect(Collectors.groupingBy(BackupJob::repository, TreeMap::new, Collectors.toList()))
                .values());
    }

    /** Runs the queues concurrently, so that a dead repository delays no other. Reports their progress one after another. */
    private Results runTogether(List<List<BackupJob>> queues, String id, UpcomingRelease upcoming)
            throws StatusException, InterruptedException {
        var tasks = new LinkedHashMap<ClientProgress, FutureTask<Results>>();
        try {
            for (List<BackupJob> queue : queues) {
                var calls = new BackupCalls(operation.fork(), caller, reservations, runner);
                var task = new FutureTask<>(() -> calls.run(queue, id, upcoming));
                tasks.put(calls.operation().client().orElseThrow(), task);
                Thread.ofVirtual().name("backup-queue").start(task);
            }
            return collect(tasks);
        } catch (InterruptedException stopping) {
            // After a disconnect, the queues end by themselves, once they have recorded what was saved.
            tasks.values().forEach(task -> task.cancel(true));
            throw stopping;
        }
    }

    private static Results collect(Map<ClientProgress, FutureTask<Results>> tasks)
            throws StatusException, InterruptedException {
        var all = new Results();
        try {
            for (var task : tasks.entrySet()) {
                task.getKey().toForeground();
                Results results = task.getValue().get();
                all.completed().addAll(results.completed());
                all.failures().addAll(results.failures());
            }
            return all;
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof StatusException ended) {
                throw ended;
            }
            throw new IllegalStateException(failure.getCause());
        }
    }

    /** Otherwise {@code deploy --backup} would find nothing to back up for such a service, and continue. */
    private void requireSpecs(String target) throws StatusException {
        var state = caller.visibleState(operation.state());
        for (var service : state.services()) {
            boolean named = !target.isEmpty()
                    && List.of(service.name(), OwningStack.of(state, service)).contains(target);
            if (named && !state.specs().contains(service.spec())) {
                throw Refusals.refused("cannot back up service " + service.name()
                        + ", because its spec is missing; see `stackctl doctor`");
            }
        }
    }

    private List<BackupJob> jobs(UpcomingRelease upcoming) {
        ClusterState state = operation.state();
        return BackupJob.all(state, new BackupSources(state, upcoming));
    }

    private void warnAboutGaps(String target, UpcomingRelease upcoming) throws StatusException, InterruptedException {
        ClusterState state = operation.state();
        for (CoverageGap gap : BackupCoverage.gaps(state, new BackupSources(state, upcoming))) {
            boolean selected = List.of("", gap.stack(), gap.name()).contains(target)
                    || gap.services().contains(target);
            if (selected && gap.mayMissManualBackup() && caller.grant().covers(gap.stack())) {
                operation.warn(gap.message());
            }
        }
    }

    /** The CLI of 1.0.0 does not send the next release, which may mount the volumes that a removal left. */
    private void refuseVolumesOfRemovedStack(String stack) throws StatusException {
        ClusterState state = operation.state();
        boolean exists = state.stacks().values().anyMatch(found -> found.name().equals(stack) && !found.removing());
        if (exists || !caller.grant().covers(stack)) {
            return;
        }
        for (LocalVolume volume : state.volumes()) {
            if (volume.owner().equals(Optional.of(stack)) && !volume.nodes().isEmpty()) {
                throw Refusals.refused("no service mounts volume " + volume.name()
                        + " now; upgrade the CLI if the release mounts it, or else deploy without --backup");
            }
        }
    }

    void prune(PruneBackupsRequest request) throws StatusException, InterruptedException {
        var names = OpenRepository.names(operation.state(), request.getRepository());
        var jobs = BackupJob.all(operation.state()).stream()
                .filter(job -> job.source().kind() == Kind.PRUNE && names.contains(job.repository()))
                .toList();
        Optional<String> damaged = names.stream()
                .filter(name -> RepositoryDamage.of(operation.state(), name).isPresent())
                .findFirst();
        if (jobs.isEmpty() && damaged.isEmpty()) {
            throw Refusals.refused(
                    "the cluster deletes nothing from an append-only or read-only repository; run `restic forget` with other credentials");
        }
        requireNone(runTogether(byRepository(jobs), "", UpcomingRelease.NONE).failures());
        if (damaged.isPresent()) {
            throw Refusals.refused(RepositoryDamage.message(damaged.get()));
        }
        operation.reportCommitted("Deleted the expired backups");
    }

    /** Runs jobs of one repository. A failure keeps the others from running only if the repository is unusable. */
    private Results run(List<BackupJob> jobs, String id, UpcomingRelease upcoming)
            throws StatusException, InterruptedException {
        var results = new Results();
        var remaining = new ArrayList<>(jobs);
        while (!remaining.isEmpty()) {
            BackupJob planned = remaining.removeFirst();
            try (var _ = reservations.reserve(
                    LockSet.of(planned), operation, caller.grant().isAdmin())) {
                // The volume may have moved while earlier jobs ran.
                var job = jobs(upcoming).stream()
                        .filter(current -> current.key().equals(planned.key())
                                && LockSet.of(current).equals(LockSet.of(planned))
                                && access().canSee(current.source()))
                        .findFirst()
                        .orElseThrow(
                                () -> Refusals.refused(
                                        planned.source().subjects().getFirst().text()
                                                + " was not started, because its services have changed; run the command again"));
                runner.run(job, id, operation);
                results.completed().add(job);
            } catch (StatusException failure) {
                operation.check();
                results.failures().add(Operation.reason(failure));
                if (!remaining.isEmpty() && !canOpen(planned.repository())) {
                    results.failures().add("skipped " + describeContents(remaining) + ", which cannot be opened");
                    break;
                }
            }
        }
        return results;
    }

    private boolean canOpen(String repository) throws StatusException, InterruptedException {
        try {
            OpenRepository.of(operation.state(), repository).use(operation, Restic::repositoryId);
            return true;
        } catch (StatusException _) {
            operation.check();
            return false;
        }
    }

    private static void requireNone(List<String> failures) throws StatusException {
        if (!failures.isEmpty()) {
            throw Refusals.refused(String.join("\n", new LinkedHashSet<>(failures)));
        }
    }

    void verify(BackupSelector selector) throws StatusException, InterruptedException {
        if (selector.getTarget().isEmpty() && selector.getId().isEmpty()) {
            access().requireAdmin("checking a whole repository");
            var failures = new ArrayList<String>();
            for (var name : OpenRepository.names(operation.state(), selector.getRepository())) {
                try (var _ = reservations.reserve(LockSet.repository(name), operation)) {
                    operation.reportStep("Reading all data of repository " + name);
                    new ReadBack(operation).everything(name);
                    operation.reportCommitted("Repository " + name + " is intact");
                } catch (StatusException failure) {
                    operation.check();
                    failures.add(Operation.reason(failure));
                }
            }
            requireNone(failures);
            return;
        }
        var newest = new TreeMap<String, BackupSnapshot>();
        SnapshotSelection.read(selector, access(), operation)
                .requireUnambiguous()
                .ofTarget()
                .forEach(snapshot -> snapshot.subjects()
                        .forEach(subject -> newest.put(BackupStatus.key(snapshot.repository(), subject), snapshot)));
        for (var snapshot : new LinkedHashSet<>(newest.values())) {
            try (var _ = reservations.reserve(LockSet.repository(snapshot.repository()), operation)) {
                var contents =
                        snapshot.subjects().stream().map(BackupSnapshot::path).collect(Collectors.joining(", "))
                                + " in backup " + snapshot.backupId();
                operation.reportStep("Reading " + contents);
                new ReadBack(operation).snapshot(snapshot);
                operation.reportCommitted(
                        "Verified " + contents + " of " + snapshot.time().truncatedTo(ChronoUnit.SECONDS));
            }
        }
    }
}
