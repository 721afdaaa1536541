package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Optional;

/** Builds the plan step for a stopped service that the plan starts again. */
final class ServiceStartStep {
    private ServiceStartStep() {}

    static PlanStep step(ClusterState state, Service stopped, ServiceSpec running, ServiceSpec wanted) {
        var fields = new ArrayList<>(SpecDiff.between(running, wanted).fields());
        fields.add(new FieldChange("stopped", Optional.of("true"), Optional.empty(), false, false));
        return new PlanStep.Change(Subject.of(stopped), fields, new Effect.Scaled(0, TaskCounts.wanted(state, wanted)));
    }
}
