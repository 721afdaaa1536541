package io.stackctl.cli.commands.dashboard;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.Scaling;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the Roll back button of a service undoes. The services of one deploy are rolled back together. */
enum UndoScope {
    NONE,
    /** The unfinished release that changes the service. */
    RELEASE,
    /** The converged revision that gave the service its version, even if the service was scaled or restarted since. */
    REVISION,
    /** The service's last update. */
    SERVICE;

    /** {@code stack} is empty for a standalone service. {@code specs} include those of {@link UndoSpecs}. */
    static UndoScope of(ServiceState state, Optional<Stack> stack, Map<SpecKey, ServiceSpec> specs) {
        Service service = state.service();
        if (service.preDeploy()
                || service.progress().isUnfinishedRollback()
                || stack.flatMap(Rollbacks::unfinishedTarget).isPresent()) {
            return NONE;
        }
        Optional<StackRevision> source = stack.filter(
                        found -> AcceptedRevisions.rollbackTarget(found).isPresent())
                .flatMap(found -> releaseOf(state, found, specs));
        if (source.isPresent()) {
            return Rollbacks.isUnfinished(source.get()) ? RELEASE : REVISION;
        }
        // Scaling is undone by scaling.
        boolean updated = service.previous()
                .map(version -> specs.get(new SpecKey(service.id(), version)))
                .filter(previous -> !Scaling.only(previous, state.spec()))
                .isPresent();
        return updated ? SERVICE : NONE;
    }

    /** The stack's current revision, if it changed the service and nobody has updated the service since. */
    static Optional<StackRevision> releaseOf(ServiceState state, Stack stack, Map<SpecKey, ServiceSpec> specs) {
        Service service = state.service();
        var before = AcceptedRevisions.rollbackTarget(stack).flatMap(target -> target.specOf(service.id()));
        return stack.current()
                .filter(current -> !current.specOf(service.id()).equals(before))
                // An update during an unfinished release joins it as a new revision.
                .filter(current -> Rollbacks.isUnfinished(current)
                        || (current.result() == StackRevision.Result.SETTLED
                                && current.restores().isEmpty()
                                && current.specOf(service.id())
                                        .filter(key -> key.equals(service.spec())
                                                || wasOnlyScaledOrRestarted(specs.get(key), state.spec()))
                                        .isPresent()));
    }

    /** {@code released} is null if the manager did not provide it. */
    private static boolean wasOnlyScaledOrRestarted(@Nullable ServiceSpec released, ServiceSpec current) {
        return released != null && Scaling.only(released.withForceUpdate(current.forceUpdate()), current);
    }
}
