package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.spec.ServiceSpec;
import java.util.Optional;

/** What a rollback does with one service. */
sealed interface RollbackAction {
    /**
     * Rolls the service back to {@code spec}, which derives from the stored spec {@code key}.
     *
     * @param mayStart whether it starts the service where a deploy would
     * @param recorded the spec that the new revision names in place of the running one, so that manual changes remain drift
     */
    record Restore(
            Service live,
            SpecKey key,
            ServiceSpec spec,
            RolloutCause cause,
            boolean mayStart,
            Optional<SpecKey> recorded)
            implements RollbackAction {}

    /** Like {@link Restore}, but the service does not run the spec, for the given reason. */
    record RestoreStopped(
            Service live,
            SpecKey key,
            ServiceSpec spec,
            RolloutCause cause,
            StopCause reason,
            Optional<SpecKey> recorded)
            implements RollbackAction {}

    /** The service has the right spec already, but may have to start again. */
    record Confirm(Service live, boolean mayStart, Optional<SpecKey> recorded) implements RollbackAction {}

    /** The release has not reached the service, so the new revision only names a spec for it. */
    record Unreached(String shortName, SpecKey key) implements RollbackAction {}

    /** The service stays on its new definition. With {@code pauses}, its rollout must not begin beside the restored dependencies. */
    record Keep(Service live, boolean pauses) implements RollbackAction {}

    /** The service keeps the update that repaired it for the canceled pre-deploy commands. */
    record KeepRepair(Service live) implements RollbackAction {}

    /** The service was removed, and is created again. */
    record Recreate(SpecKey key, ServiceSpec spec) implements RollbackAction {}

    /**
     * The target lacks the service. Unless {@code immediately} is set, it is pruned when the rollback has converged.
     *
     * @param failure what the service shows while it is being removed, for clients that wait for it
     */
    record Remove(Service live, boolean immediately, Optional<RolloutCause> failure) implements RollbackAction {}
}
