package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import java.util.List;
import java.util.stream.Stream;

/**
 * Collects the warnings of tasks that a deploy leaves unchanged, such as an image that was rebuilt under the same name.
 * New tasks report their own warnings as they start.
 */
final class UnchangedTaskWarnings {
    /** Maximum warnings per deploy; more would drown out the deploy's own output. */
    private static final int MOST = 20;

    private UnchangedTaskWarnings() {}

    static List<String> warnings(ClusterState state, StackPlan plan) {
        return plan.steps().stream()
                .filter(step ->
                        step instanceof PlanStep.Keep(var subject, var _) && subject.kind() == ObjectKind.SERVICE)
                .map(step -> step.subject().name())
                .flatMap(service -> warnings(state, service))
                .distinct()
                .limit(MOST)
                .toList();
    }

    private static Stream<String> warnings(ClusterState state, String service) {
        return Lookup.named(state, service).stream()
                .flatMap(live -> state.tasks().of(live.id()).values())
                .filter(task -> task.alive() && task.phase() == Phase.RUNNING)
                .flatMap(task -> task.status().warnings().stream())
                .map(text -> "service " + service + ": " + text);
    }
}
