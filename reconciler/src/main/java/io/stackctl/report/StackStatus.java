package io.stackctl.report;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of a whole stack at one cluster revision.
 *
 * @param stackRevision the stack's revision number; 0 if the stack does not exist
 * @param at the time on the leader's clock
 * @param rollbackReason why the stack was rolled back automatically
 * @param rollback the facts of that rollback; empty if a user requested it
 */
public record StackStatus(
        Revision revision,
        String name,
        StackPhase phase,
        long stackRevision,
        List<ServiceState> services,
        List<Node> nodes,
        Instant at,
        Optional<String> rollbackReason,
        Optional<RevisionOrigin.AutomaticRollback> rollback) {
    public StackStatus {
        services = List.copyOf(services);
        nodes = List.copyOf(nodes);
    }

    /** Creates a status that blames no task. */
    public StackStatus(
            Revision revision,
            String name,
            StackPhase phase,
            long stackRevision,
            List<ServiceState> services,
            List<Node> nodes,
            Instant at,
            Optional<String> rollbackReason) {
        this(revision, name, phase, stackRevision, services, nodes, at, rollbackReason, Optional.empty());
    }

    /** The same status at a later time. */
    public StackStatus after(Duration elapsed) {
        return new StackStatus(
                revision, name, phase, stackRevision, services, nodes, at.plus(elapsed), rollbackReason, rollback);
    }

    /** The same status, except for the services with these full names. */
    StackStatus without(List<String> names) {
        List<ServiceState> others = services.stream()
                .filter(service -> !names.contains(service.name()))
                .toList();
        return new StackStatus(revision, name, phase, stackRevision, others, nodes, at, rollbackReason, rollback);
    }

    boolean hasServiceRollingBack() {
        return services.stream()
                .anyMatch(service -> service.service().progress().isRollingBack());
    }

    /** Present if the current revision is the rollback of a failed one. */
    Optional<Fault.RevisionUndone> undone() {
        return rollbackReason.map(reason -> new Fault.RevisionUndone(
                reason, rollback.orElseGet(() -> RevisionOrigin.AutomaticRollback.unexplained(reason))));
    }
}
