package io.stackctl.backup;

import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.backup.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A backup source together with the repository that it is backed up to.
 *
 * @param repository the repository's name; empty if the policy names no repository and the cluster has no writable
 *     repository
 * @param policies the backup policies, which all apply
 */
public record BackupJob(BackupSource source, String repository, List<BackupPolicy> policies) {
    private static final String NO_REPOSITORY = "";

    private static final BackupPolicy CLUSTER_POLICY = BackupPolicy.parse(
            "schedule=@hourly; keep-last=10; keep-hourly=24; keep-daily=14; keep-weekly=8; keep-monthly=12");

    /** Runs at 04:20, because most backups begin on the hour. */
    private static final BackupPolicy PRUNE_POLICY = BackupPolicy.parse("schedule=20 4 * * *");

    private static final BackupPolicy CHECK_POLICY = BackupPolicy.parse("schedule=20 5 * * *");

    public static List<BackupJob> all(ClusterState state) {
        return all(state, new BackupSources(state));
    }

    public static List<BackupJob> all(ClusterState state, BackupSources sources) {
        var writable = state.backupRepositories()
                .values()
                .filter(repository -> repository.mode() != BackupRepository.Mode.READ_ONLY)
                .toList();
        var jobs = new ArrayList<BackupJob>();
        for (var source : sources.all()) {
            jobs.addAll(ofSource(source, writable));
        }
        for (var repository : writable) {
            jobs.add(onLeader(Kind.CLUSTER, repository, CLUSTER_POLICY));
            if (RepositoryDamage.of(state, repository.name()).isPresent()) {
                // An expired backup may be the last readable one, and a partial check cannot disprove the damage.
                continue;
            }
            if (repository.mode() == BackupRepository.Mode.READ_WRITE) {
                jobs.add(onLeader(Kind.PRUNE, repository, PRUNE_POLICY));
            }

            jobs.add(onLeader(Kind.CHECK, repository, CHECK_POLICY));
        }
        return jobs;
    }

    /** One job for each writable repository, and for each missing repository that the source's labels need. */
    private static List<BackupJob> ofSource(BackupSource source, List<BackupRepository> writable) {
        SortedMap<String, List<BackupPolicy>> byRepository = new TreeMap<>();
        for (BackupRepository repository : writable) {
            List<BackupPolicy> policies = new ArrayList<>();
            if (source.usesDefaultPolicy()) {
                repository.defaultPolicy().map(BackupPolicy::parse).ifPresent(policies::add);
            }
            byRepository.put(repository.name(), policies);
        }
        List<String> everyRepository = writable.isEmpty() ? List.of(NO_REPOSITORY) : List.copyOf(byRepository.keySet());
        for (BackupPolicy policy : source.policies()) {
            for (String name : policy.repository().map(List::of).orElse(everyRepository)) {
                byRepository.computeIfAbsent(name, _ -> new ArrayList<>()).add(policy);
            }
        }
        if (writable.isEmpty() && source.hasInvalidLabel()) {
            byRepository.putIfAbsent(NO_REPOSITORY, List.of());
        }
        List<BackupJob> jobs = new ArrayList<>();
        byRepository.forEach((name, policies) -> jobs.add(new BackupJob(source, name, List.copyOf(policies))));
        return jobs;
    }

    private static BackupJob onLeader(Kind kind, BackupRepository repository, BackupPolicy policy) {
        return new BackupJob(
                new BackupSource(
                        List.of(Subject.of(kind)),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        "",
                        Optional.empty(),
                        Immutable.emptyMap()),
                repository.name(),
                List.of(policy));
    }

    /** Whether the job runs without a request. A job with an invalid label does, so that its failure is reported. */
    public boolean isScheduled() {
        return !policies.isEmpty() || source.hasInvalidLabel();
    }

    public String key() {
        return BackupStatus.key(repository, source.subjects().getFirst());
    }

    /** Returns an error message if the repository is missing or read-only. */
    public Optional<String> repositoryProblem(ClusterState state) {
        return state.backupRepositories()
                        .get(repository)
                        .filter(found -> found.mode() != BackupRepository.Mode.READ_ONLY)
                        .isPresent()
                ? Optional.empty()
                : Optional.of("the cluster has no writable backup repository"
                        + (repository.isEmpty() ? "" : " named " + repository)
                        + "; add one with `stackctl backup repository add`");
    }

    public Duration maxPause() {
        return pausePolicies().stream()
                .map(BackupPolicy::maxPause)
                .min(Comparator.naturalOrder())
                .orElse(BackupPolicy.DEFAULT_MAX_PAUSE);
    }

    public boolean liveFallback() {
        return !pausePolicies().isEmpty() && pausePolicies().stream().allMatch(BackupPolicy::liveFallback);
    }

    private List<BackupPolicy> pausePolicies() {
        return policies.isEmpty() ? source.policies() : policies;
    }

    String schedule() {
        if (source.hasInvalidLabel()) {
            return "invalid";
        }
        return policies.stream()
                .map(policy -> policy.schedule()
                        + (policy.timezone().equals(Schedule.DEFAULT_ZONE) ? "" : " " + policy.timezone()))
                .distinct()
                .sorted()
                .collect(Collectors.joining("; "));
    }

    Optional<Instant> next(Instant after) {
        return policies.stream().flatMap(policy -> policy.next(after).stream()).min(Comparator.naturalOrder());
    }
}
