package io.stackctl.plan;

import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.StackRevision;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The options of a deploy.
 *
 * @param prune whether to remove objects that are no longer in the compose files
 * @param allowPending whether to accept tasks that no known node can ever run; always true for a detached deploy
 * @param reviewed the ID of the reviewed plan; any other plan is refused
 * @param onFailure overrides each service's update failure action
 * @param keep the number of stack revisions to retain from now on; 0 for as many as before
 * @param canary how many tasks of each changed service are updated before the user promotes the release; empty for all
 * @param renewAnonymousVolumes whether to give services new, empty anonymous volumes instead of reusing their existing
 *     ones
 * @param timeout how long the tasks of a project have to become healthy; empty for each service's progress deadline
 * @param accepted the tokens of the hazards that the client accepts
 * @param inputs the files and variables that the client read
 * @param start the full names of the services that start even if a user has stopped them
 * @param forceRecreate whether unchanged services get new containers too
 */
public record DeployOptions(
        boolean prune,
        boolean allowPending,
        Optional<String> reviewed,
        Optional<StackRevision.OnFailure> onFailure,
        int keep,
        Optional<CanarySize> canary,
        boolean renewAnonymousVolumes,
        Optional<Duration> timeout,
        List<String> accepted,
        ReportedInputs inputs,
        List<String> start,
        boolean forceRecreate) {

    public DeployOptions {
        keep = Math.clamp(keep, 0, Limits.STACK_REVISIONS_MOST);
        accepted = List.copyOf(accepted);
        start = List.copyOf(start);
    }

    /** Creates options that accept any plan and leave the number of retained revisions as it is. */
    public DeployOptions(boolean prune, boolean allowPending) {
        this(
                prune,
                allowPending,
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty(),
                false,
                Optional.empty(),
                List.of(),
                ReportedInputs.NONE,
                List.of(),
                false);
    }
}
