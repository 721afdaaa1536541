package io.stackctl.release;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;

/** Recognizes the services that {@code run} deploys without replicas, and the revisions that it creates for them. */
public final class RunTemplates {
    /** A container label, so that the service's first real deploy changes the container and runs its pre-deploy command. */
    public static final String LABEL = "io.stackctl.run-template";

    private RunTemplates() {}

    public static boolean isTemplate(ServiceSpec spec) {
        return spec.container().labels().containsKey(LABEL) && hasNoReplicas(spec);
    }

    public static boolean hasNoReplicas(ServiceSpec spec) {
        return spec.mode().equals(new Mode.Replicated(0))
                || (spec.mode() instanceof Mode.ReplicatedJob job && job.completions() == 0);
    }

    /** Returns the stack without the settled revisions that {@code run} has added since the last deploy or rollback. */
    public static Stack beforeRuns(ClusterState state, Stack stack) {
        List<StackRevision> revisions = stack.revisions();
        int end = revisions.size();
        if (end == 0 || revisions.getLast().result() != StackRevision.Result.SETTLED) {
            return stack;
        }
        while (end > 1 && deploysTemplate(state, revisions.get(end - 2), revisions.get(end - 1))) {
            end--;
        }
        return stack.withRevisions(revisions.subList(0, end));
    }

    private static boolean deploysTemplate(ClusterState state, StackRevision previous, StackRevision revision) {
        if (revision.restores().isPresent() || revision.number() != previous.number() + 1) {
            return false;
        }
        return revision.services().entrySet().stream()
                .filter(entry -> !entry.getValue().equals(previous.services().get(entry.getKey())))
                .map(Map.Entry::getValue)
                .flatMap(key -> state.specs().get(key).stream())
                .anyMatch(RunTemplates::isTemplate);
    }
}
