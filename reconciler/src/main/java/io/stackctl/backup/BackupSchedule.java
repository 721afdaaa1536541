package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.OwningStack;
import io.stackctl.spec.backup.BackupSettings;
import io.stackctl.template.TerminalText;
import io.stackctl.volume.VolumeMount;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps the stored backup statuses in sync with the backup jobs, and decides which jobs are due. All times are
 * wall-clock times.
 */
public final class BackupSchedule {
    private static final Duration FIRST_RETRY_DELAY = Duration.ofMinutes(1);

    /** Each attempt may pause a service, so the retry delay doubles until it reaches 64 minutes. */
    private static final int MAX_DOUBLINGS = 6;

    /** A deploy triggers a backup of the cluster state, but no sooner than this after the previous backup. */
    private static final Duration MIN_DEPLOY_BACKUP_INTERVAL = Duration.ofMinutes(5);

    private static final Duration DEPLOY_GRACE = Duration.ofMinutes(10);

    /** A smaller correction of the clock only delays the next backup, so that none is repeated. */
    private static final Duration MAX_CLOCK_SETBACK = Duration.ofHours(1);

    private static final int MAX_ERROR_LENGTH = 500;
    private static final int MAX_CHANGES_PER_TRANSACTION = 500;

    private BackupSchedule() {}

    /** Whether the cluster has a repository, a status or a backup label. Cheaper than finding the jobs. */
    public static boolean isInUse(ClusterState state) {
        return !state.backupRepositories().isEmpty()
                || !state.backupStatuses().isEmpty()
                || state.services()
                        .values()
                        .flatMap(service -> state.specs().get(service.spec()).stream())
                        .map(BackupSettings::of)
                        .anyMatch(BackupSettings::hasLabels);
    }

    /** Adds, updates and removes statuses. A large backlog takes several calls. */
    public static List<Change> updates(ClusterState state, List<BackupJob> jobs, Instant now) {
        var changes = new ArrayList<Change>();
        var keys = new TreeSet<String>();
        for (var job : jobs) {
            for (var subject : job.source().subjects()) {
                var status = status(state, job, subject, now);
                if (status.due().isPresent() || status.lastSuccess().isPresent()) {
                    keys.add(status.key());
                    if (!state.backupStatuses().get(status.key()).equals(Optional.of(status))) {
                        changes.add(new Change.PutBackupStatus(status));
                    }
                }
            }
        }
        // Keep the statuses that may belong to a service without a spec, so that they are reported as overdue.
        List<String> incompleteStacks = BackupSources.servicesWithoutSpec(state)
                .map(service -> OwningStack.of(state, service))
                .toList();
        for (BackupStatus status : state.backupStatuses()) {
            boolean kept = keys.contains(status.key())
                    || incompleteStacks.contains(status.stack())
                    || RepositoryDamage.isDamage(status)
                    || awaitsDeploy(status, jobs, now);
            if (!kept) {
                changes.add(new Change.RemoveBackupStatus(status.key()));
            }
        }
        return changes.stream().limit(MAX_CHANGES_PER_TRANSACTION).toList();
    }

    /** {@code deploy --backup} saves volumes that have no job until the deploy is stored. */
    private static boolean awaitsDeploy(BackupStatus status, List<BackupJob> jobs, Instant now) {
        Subject subject = status.subject();
        boolean recent = status.lastSuccess()
                .filter(at -> at.plus(DEPLOY_GRACE).isAfter(now))
                .isPresent();
        return subject.kind() == Kind.VOLUME
                && recent
                && status.problem(now).isEmpty()
                && jobs.stream().noneMatch(job -> job.source().names().contains(subject.name()));
    }

    private static BackupStatus status(ClusterState state, BackupJob job, Subject subject, Instant now) {
        var existing = state.backupStatuses().get(BackupStatus.key(job.repository(), subject));
        var lastSuccess = existing.flatMap(BackupStatus::lastSuccess);
        var due = existing.filter(status -> status.schedule().equals(job.schedule()))
                .flatMap(BackupStatus::due)
                .filter(at -> !isTooFarAhead(job, at, now))
                .or(() -> subject.kind() == Kind.CLUSTER || job.source().hasInvalidLabel()
                        ? Optional.of(now)
                        : job.next(lastSuccess.filter(now::isAfter).orElse(now))
                                .map(at -> at.isBefore(now) ? now : at));
        // A missing repository is reported without attempting a backup, as a failure with a count of 0.
        var missing = job.repositoryProblem(state);
        var failure = existing.flatMap(BackupStatus::failure)
                .filter(last -> due.isPresent() && (last.count() == 0) == missing.isPresent())
                .map(last -> withPlausibleTime(last, now))
                .or(() -> missing.map(reason -> new BackupStatus.Failure(now, 0, reason)));
        var stack = state.volumes()
                .get(subject.name())
                .flatMap(LocalVolume::owner)
                .filter(job.source().stacks()::contains)
                .orElse(job.source().stacks().getFirst());
        return new BackupStatus(job.repository(), subject, stack, job.schedule(), due, lastSuccess, failure);
    }

    /** Whether the time was computed by a clock that was ahead. Waiting for it could suspend the job for years. */
    private static boolean isTooFarAhead(BackupJob job, Instant due, Instant now) {
        Instant latest = now.plus(MAX_CLOCK_SETBACK);
        return due.isAfter(latest) && due.isAfter(job.next(latest).orElse(latest));
    }

    /** The retry is timed from the failure, which must therefore not lie in the future. */
    private static BackupStatus.Failure withPlausibleTime(BackupStatus.Failure failure, Instant now) {
        return failure.at().isAfter(now.plus(MAX_CLOCK_SETBACK))
                ? new BackupStatus.Failure(now, failure.count(), failure.error())
                : failure;
    }

    /** The jobs to run now, longest waiting first. A job that missed several scheduled times runs once. */
    public static List<BackupJob> due(ClusterState state, List<BackupJob> jobs, Instant now) {
        return jobs.stream()
                .filter(job ->
                        job.isScheduled() && job.repositoryProblem(state).isEmpty() && !awaitsData(state, job.source()))
                .flatMap(job -> job.source().subjects().stream()
                        .flatMap(subject -> state
                                .backupStatuses()
                                .get(BackupStatus.key(job.repository(), subject))
                                .flatMap(status -> nextAttempt(state, job, status, now))
                                .stream())
                        .min(Comparator.naturalOrder())
                        .filter(at -> !at.isAfter(now))
                        .map(at -> Map.entry(at, job))
                        .stream())
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    private static boolean awaitsData(ClusterState state, BackupSource source) {
        return source.obstacle().isPresent()
                && source.services().stream()
                        .flatMap(service -> VolumeMount.of(service).stream())
                        .anyMatch(
                                mount -> VolumeCopy.volume(state, mount.name()).hasTransferOrRestore());
    }

    private static Optional<Instant> nextAttempt(ClusterState state, BackupJob job, BackupStatus status, Instant now) {
        if (RepositoryDamage.isDamage(status)) {
            return Optional.empty();
        }
        if (status.failure().isPresent()) {
            var failure = status.failure().get();
            var retry = failure.at()
                    .plus(FIRST_RETRY_DELAY.multipliedBy(1L << Math.clamp(failure.count() - 1L, 0, MAX_DOUBLINGS)));
            return Optional.of(job.next(failure.at()).filter(retry::isAfter).orElse(retry));
        }
        return status.lastSuccess()
                .filter(last -> status.subject().kind() == Kind.CLUSTER && mayHaveDeployedSince(state, last, now))
                .map(last -> last.plus(MIN_DEPLOY_BACKUP_INTERVAL))
                .filter(afterDeploy -> status.due().filter(afterDeploy::isAfter).isEmpty())
                .or(status::due);
    }

    /**
     * Revisions carry the cluster time, which stays ahead once a leader's clock was. Its lead is known only as of the
     * last transaction, so a deploy may then cause a few additional backups at doubling intervals, but is never missed.
     */
    private static boolean mayHaveDeployedSince(ClusterState state, Instant backup, Instant now) {
        Duration lead = state.at().isAfter(now) ? Duration.between(now, state.at()) : Duration.ZERO;
        return state.stacks()
                .values()
                .flatMap(stack -> stack.current().stream())
                .anyMatch(revision -> revision.at().minus(lead).isAfter(backup));
    }

    /**
     * Makes the backups of the cluster state due if the changes leave an old copy of a volume behind. A cluster that is
     * restored from an earlier state would use that copy.
     */
    public static List<Change> afterRelocation(ClusterState before, List<Change> changes, Instant now) {
        if (changes.stream()
                .noneMatch(change -> change instanceof Change.PutVolume(var volume) && retiresCopy(before, volume))) {
            return List.of();
        }
        var due = new ArrayList<Change>();
        for (BackupStatus status : before.backupStatuses()) {
            if (status.subject().kind() == Kind.CLUSTER && status.due().isPresent()) {
                due.add(new Change.PutBackupStatus(new BackupStatus(
                        status.repository(),
                        status.subject(),
                        status.stack(),
                        status.schedule(),
                        Optional.of(now),
                        status.lastSuccess(),
                        status.failure())));
            }
        }
        return List.copyOf(due);
    }

    private static boolean retiresCopy(ClusterState before, LocalVolume volume) {
        return VolumeCopy.volume(before, volume.name()).nodes().stream()
                .anyMatch(node -> volume.copies().get(node) == LocalVolume.Copy.RETIRED);
    }

    /** A backup of the cluster state lacks the relocations after its start. */
    private static boolean becameDueDuring(BackupStatus status, Instant startedAt, Instant now) {
        return status.subject().kind() == Kind.CLUSTER
                && status.due()
                        .filter(due -> due.isAfter(startedAt) && !due.isAfter(now))
                        .isPresent();
    }

    /** Records the result of an attempt. {@code error} is empty if it succeeded. */
    public static List<Change> recordResult(
            ClusterState state, BackupJob job, Instant startedAt, Instant now, Optional<String> error) {
        if (job.source().kind() == Kind.CHECK
                && RepositoryDamage.of(state, job.repository()).isPresent()) {
            return List.of();
        }
        return job.source().subjects().stream()
                .map(subject -> status(state, job, subject, now))
                .filter(status -> error.isEmpty() || status.due().isPresent())
                .<Change>map(status -> new Change.PutBackupStatus(new BackupStatus(
                        status.repository(),
                        status.subject(),
                        status.stack(),
                        status.schedule(),
                        error.isEmpty() && !becameDueDuring(status, startedAt, now) ? job.next(now) : status.due(),
                        error.isEmpty() ? Optional.of(startedAt) : status.lastSuccess(),
                        error.map(text -> new BackupStatus.Failure(
                                now,
                                status.failure()
                                                .map(BackupStatus.Failure::count)
                                                .orElse(0)
                                        + 1,
                                errorSummary(text))))))
                .toList();
    }

    /**
     * Returns the first line of an error, which is safe to store and log. Further lines hold a command's output, which
     * may be secret.
     */
    public static String errorSummary(String error) {
        return TerminalText.singleLine(error.lines().findFirst().orElse(""))
                .codePoints()
                .limit(MAX_ERROR_LENGTH)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
