package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.spec.backup.PolicyLabel;
import io.stackctl.volume.VolumeReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What goes into one snapshot: a dump, the cluster state, or the volumes that the same tasks write on one node.
 *
 * @param node empty for work that the leader does, and for a dump without a running task
 * @param services sorted by name
 * @param labels the backup labels that apply to the source
 * @param container the container in which a dump's command runs; empty for other sources
 * @param unavailable why the data cannot be read now
 * @param hostPaths the path of each subject that is a host directory, by name
 */
public record BackupSource(
        List<Subject> subjects,
        Optional<NodeId> node,
        List<ServiceSpec> services,
        List<PolicyLabel> labels,
        String container,
        Optional<String> unavailable,
        SortedMap<String, String> hostPaths) {
    public List<BackupPolicy> policies() {
        return PolicyLabel.policies(labels);
    }

    public boolean hasInvalidLabel() {
        return labels.stream().anyMatch(PolicyLabel.Invalid.class::isInstance);
    }

    /** Whether the repositories' default policies apply. They never stand in for an invalid label. */
    public boolean usesDefaultPolicy() {
        return policies().isEmpty() && !hasInvalidLabel();
    }

    /** Why the source cannot be backed up now. */
    public Optional<String> obstacle() {
        for (PolicyLabel label : labels) {
            if (label instanceof PolicyLabel.Invalid(String error)) {
                return Optional.of("its backup label is invalid: " + error);
            }
        }
        return unavailable;
    }

    public Kind kind() {
        return subjects.getFirst().kind();
    }

    public List<String> names() {
        return subjects.stream().map(Subject::name).toList();
    }

    /**
     * Returns the stacks of the services, with at least one element. The name is empty for a standalone service and for
     * the cluster state.
     */
    public List<String> stacks() {
        return services.isEmpty()
                ? List.of("")
                : services.stream().map(BackupSource::stack).distinct().toList();
    }

    public static String stack(ServiceSpec service) {
        return service.labels().getOrDefault(Namespace.LABEL, "");
    }

    /** Whether {@code target} names one of the source's stacks, services or volumes. */
    public boolean matches(String target) {
        return stacks().contains(target)
                || names().contains(target)
                || services.stream().anyMatch(service -> service.name().equals(target));
    }

    /**
     * Returns the tags for the source's snapshot, except those that are known only when it is taken, such as time and
     * size.
     */
    public List<String> tags(ClusterState state, String backup, boolean manual) {
        var tags = new ArrayList<>(List.of(BackupSnapshot.MARKER, BackupSnapshot.tag("backup", backup)));
        state.settings().id().ifPresent(id -> tags.add(BackupSnapshot.tag("cluster", id)));
        tags.addAll(BackupSnapshot.lineTags(state));
        subjects.forEach(subject -> tags.add(BackupSnapshot.tag("subject", subject.key())));
        hostPaths.forEach((name, path) -> tags.add(BackupSnapshot.tag("host-path", name + ":" + path)));
        stacks().forEach(stack -> tags.add(BackupSnapshot.tag("stack", stack)));
        services.forEach(service -> tags.add(BackupSnapshot.tag("service", service.name())));
        node.ifPresent(id -> {
            tags.add(BackupSnapshot.tag("node", VolumeReasons.name(state, id)));
            tags.add(BackupSnapshot.tag("node-id", id.value()));
        });
        tags.addAll(RetentionGrace.tags(this));
        if (manual) {
            tags.add(BackupSnapshot.MANUAL);
        }
        return tags;
    }
}
