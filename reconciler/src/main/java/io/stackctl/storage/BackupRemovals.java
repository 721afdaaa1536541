package io.stackctl.storage;

import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.spec.backup.BackupSettings;
import io.stackctl.spec.backup.DeclaredRetention;
import io.stackctl.spec.backup.PolicyLabel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the changes that end a backup or a dump, or that shorten its retention. */
public final class BackupRemovals {
    private static final String REMEDY = "; to keep it, deploy with its x-backup";

    /**
     * A volume, mount or dump that loses its policy.
     *
     * @param name {@code VOLUME}, {@code SERVICE:TARGET} or {@code SERVICE:dump}
     * @param service a service that uses it
     * @param policy the policy that it has now
     */
    public record Omission(String name, String harm, String service, BackupPolicy policy) {}

    /** The stack is part of the identity, because one stack's labels do not protect another stack's volume. */
    private record Subject(String stack, String name, String text, boolean isDump) {
        static final Comparator<Subject> ORDER =
                Comparator.comparing(Subject::stack).thenComparing(Subject::text);
    }

    private BackupRemovals() {}

    public static List<String> warnings(ClusterState before, List<Change> changes) {
        var changed = labels(before, changes.stream().flatMap(change -> replacedService(before, change).stream()));
        if (changed.isEmpty()) {
            return List.of();
        }
        ClusterState after = before.with(changes);
        var remaining = labels(after, after.services().values());
        var texts = new ArrayList<String>();
        changed.forEach((subject, labels) -> loss(
                        after, subject, PolicyLabel.policies(labels), remaining.getOrDefault(subject, List.of()))
                .ifPresent(loss -> texts.add(subject.text() + " " + loss)));
        return List.copyOf(texts);
    }

    /**
     * Returns what is still in use after the changes, but has no backup label anymore. {@code x-backup: false} is no
     * omission, and neither is the removal of a policy that had no repository to write to.
     */
    public static List<Omission> omissions(ClusterState before, List<Change> changes) {
        var changed = labels(before, changes.stream().flatMap(change -> replacedService(before, change).stream()));
        if (changed.isEmpty()) {
            return List.of();
        }
        ClusterState after = before.with(changes);
        changed.keySet().removeAll(labels(after, after.services().values()).keySet());
        changed.values()
                .removeIf(labels ->
                        repositories(after, PolicyLabel.policies(labels)).isEmpty());
        if (changed.isEmpty()) {
            return List.of();
        }
        var omissions = new TreeMap<Subject, Omission>(Subject.ORDER);
        specs(after, after.services().values())
                .forEach(spec -> subjects(spec)
                        .filter(subject -> changed.containsKey(subject))
                        .forEach(subject -> omissions.putIfAbsent(
                                subject,
                                new Omission(
                                        subject.name(),
                                        harm(after, subject),
                                        spec.name(),
                                        PolicyLabel.policies(changed.getOrDefault(subject, List.of()))
                                                .getFirst()))));
        return List.copyOf(omissions.values());
    }

    private static String harm(ClusterState state, Subject subject) {
        if (subject.isDump()) {
            return subject.text() + " would no longer be taken";
        }
        return subject.text() + " would lose its backup policy"
                + (hasDefaultSchedule(state)
                        ? "; after a week, the default retention may delete backups that the policy keeps"
                        : ", and no longer be backed up");
    }

    private static Optional<Service> replacedService(ClusterState before, Change change) {
        return change instanceof Change.PutService(var service)
                ? before.services().get(service.id())
                : Optional.empty();
    }

    private static Optional<String> loss(
            ClusterState state, Subject subject, List<BackupPolicy> earlier, List<PolicyLabel> labels) {
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        List<BackupPolicy> policies = PolicyLabel.policies(labels);
        if (policies.isEmpty()) {
            boolean mayFallBack = !subject.isDump() && labels.isEmpty() && hasDefaultSchedule(state);
            return Optional.of((subject.isDump() ? "is no longer taken" : "loses its backup policy")
                    + (mayFallBack
                            ? ". While a service uses it, the default schedule applies, and after a week so does the"
                                    + " default retention"
                            : "")
                    + REMEDY);
        }
        SortedSet<String> abandoned = repositories(state, earlier);
        abandoned.removeAll(repositories(state, policies));
        var losses = new ArrayList<String>();
        if (!abandoned.isEmpty()) {
            losses.add("is no longer backed up to " + String.join(", ", abandoned));
        }
        shortening(DeclaredRetention.of(earlier), DeclaredRetention.of(policies))
                .ifPresent(losses::add);
        return losses.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", losses));
    }

    private static Optional<String> shortening(DeclaredRetention earlier, DeclaredRetention current) {
        if (!current.isShorterThan(earlier)) {
            return Optional.empty();
        }
        List<String> rules = earlier.rules().stream()
                .map(rule -> DeclaredRetention.text(rule, " "))
                .toList();
        return Optional.of("no longer keeps its backups for " + String.join(" and ", rules) + "; "
                + (current.lostKeysOf(earlier)
                        ? "those that the new retention does not cover are deleted after a week"
                        : "the next prune deletes those that the new retention does not cover"));
    }

    private static Stream<BackupRepository> writable(ClusterState state) {
        return state.backupRepositories()
                .values()
                .filter(repository -> repository.mode() != BackupRepository.Mode.READ_ONLY);
    }

    private static boolean hasDefaultSchedule(ClusterState state) {
        return writable(state).anyMatch(repository -> repository.defaultPolicy().isPresent());
    }

    private static SortedSet<String> repositories(ClusterState state, List<BackupPolicy> policies) {
        var names = new TreeSet<String>();
        writable(state)
                .map(BackupRepository::name)
                .filter(name -> policies.stream()
                        .anyMatch(policy -> policy.repository().orElse(name).equals(name)))
                .forEach(names::add);
        return names;
    }

    private static SortedMap<Subject, List<PolicyLabel>> labels(ClusterState state, Stream<Service> services) {
        var labels = new TreeMap<Subject, List<PolicyLabel>>(Subject.ORDER);
        specs(state, services).forEach(spec -> addLabels(spec, labels));
        return labels;
    }

    private static Stream<ServiceSpec> specs(ClusterState state, Stream<Service> services) {
        return services.filter(service -> !service.removing())
                .flatMap(service -> state.specs().get(service.spec()).stream());
    }

    private static void addLabels(ServiceSpec spec, SortedMap<Subject, List<PolicyLabel>> labels) {
        BackupSettings settings = BackupSettings.of(spec);
        if (!settings.hasLabels()) {
            return;
        }
        settings.dump().ifPresent(label -> labels.put(dump(spec), List.of(label)));
        for (MountSpec mount : AnonymousVolumes.mounts(spec)) {
            settings.labelOf(mount)
                    .ifPresent(label -> labels.computeIfAbsent(subject(spec, mount), _ -> new ArrayList<>())
                            .add(label));
        }
    }

    /** Everything of the service that can have a policy. */
    private static Stream<Subject> subjects(ServiceSpec spec) {
        return Stream.concat(
                Stream.of(dump(spec)), AnonymousVolumes.mounts(spec).stream().map(mount -> subject(spec, mount)));
    }

    private static Subject dump(ServiceSpec spec) {
        return new Subject(
                Namespace.of(spec).orElse(""), spec.name() + ":dump", "the dump of service " + spec.name(), true);
    }

    private static Subject subject(ServiceSpec spec, MountSpec mount) {
        String stack = Namespace.of(spec).orElse("");
        Optional<String> name = mount instanceof MountSpec.Volume volume ? volume.name() : Optional.empty();
        return name.map(found -> new Subject(stack, found, "volume " + found, false))
                .orElseGet(() -> new Subject(
                        stack,
                        spec.name() + ":" + mount.target(),
                        "the mount " + mount.target() + " of service " + spec.name(),
                        false));
    }
}
