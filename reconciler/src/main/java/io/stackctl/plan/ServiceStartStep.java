package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the plan step for a service that the plan starts again, because it was stopped or its tasks have exited. */
final class ServiceStartStep {

    private ServiceStartStep() {}

    /** {@code started} is the service as planned. Its outdated tasks that have not begun to stop are replaced. */
    static PlanStep step(ClusterState state, Service started, ServiceSpec running, ServiceSpec wanted) {
        var fields = new ArrayList<>(SpecDiff.between(running, wanted).fields());
        fields.add(new FieldChange("stopped", Optional.of("true"), Optional.empty(), false, false));
        boolean replacesTasks = !wanted.mode().job() && SlotUpdates.count(state, started, wanted) > 0;
        Effect effect = replacesTasks
                ? Effects.of(state, started, running, wanted)
                : new Effect.Scaled(0, TaskCounts.wanted(state, wanted));
        return new PlanStep.Change(Subject.of(started), fields, effect);
    }

    /** The step of an update or rollback. Even if it replaces no task, its rollout starts the {@code ended} tasks again. */
    static PlanStep changeStep(
            ClusterState state, Service planned, ServiceSpec running, ServiceSpec wanted, int ended) {
        var effect = Effects.of(state, planned, running, wanted);
        return ended > 0 && !(effect instanceof Effect.TasksReplaced)
                ? restartEndedStep(state, planned, running, wanted, ended)
                : new PlanStep.Change(
                        Subject.of(planned), SpecDiff.between(running, wanted).fields(), effect);
    }

    /** The step that restarts only the ended tasks of a service, and keeps its other tasks. */
    static PlanStep restartEndedStep(
            ClusterState state, Service live, ServiceSpec running, ServiceSpec wanted, int ended) {
        var fields = new ArrayList<>(
                Images.equalIgnoringPlatforms(running, wanted)
                        ? List.<FieldChange>of()
                        : SpecDiff.between(running, wanted).fields());
        fields.add(new FieldChange(
                "ended tasks",
                Optional.of(Integer.toString(ended)),
                Optional.of("0"),
                false,
                false,
                FieldId.ENDED_TASKS));
        int before = Math.max(0, TaskCounts.wanted(state, running) - ended);
        return new PlanStep.Change(
                Subject.of(live), fields, new Effect.Scaled(before, TaskCounts.wanted(state, wanted)));
    }
}
