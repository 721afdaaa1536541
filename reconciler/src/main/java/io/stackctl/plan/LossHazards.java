package io.stackctl.plan;

import java.util.ArrayList;
import java.util.List;

/** Expresses the losses that a manager of 1.5.0 reports as hazards, so that they are accepted in the same way. */
public final class LossHazards {
    private LossHazards() {}

    public static List<Hazard> of(StackPlan plan, List<SettingLoss> settings) {
        var hazards = new ArrayList<Hazard>();
        for (DataLoss loss : plan.dataLoss()) {
            if (loss.kind() != DataLoss.Kind.DISCARDED && !isOnlyPruned(plan, loss.service())) {
                hazards.add(
                        new Hazard(Hazard.Kind.DETACH, loss.volume(), loss.subject() + ": " + loss.cause(), List.of()));
            }
        }
        for (SettingLoss loss : settings) {
            switch (loss) {
                case SettingLoss.Variables(var service, var names) ->
                    names.forEach(name -> hazards.add(emptied(service, name, name)));
                case SettingLoss.MountedFile(var service, var object) ->
                    hazards.add(emptied(service, object.name(), object.toString()));
            }
        }
        return hazards;
    }

    /** If the plan also creates a service, it may be a rename that leaves the data behind. */
    private static boolean isOnlyPruned(StackPlan plan, String service) {
        List<PlanStep> steps = plan.steps().stream()
                .filter(step -> step.subject().kind() == ObjectKind.SERVICE)
                .toList();
        return steps.stream().noneMatch(PlanStep.Create.class::isInstance)
                && steps.stream()
                        .anyMatch(step -> step instanceof PlanStep.Remove
                                && step.subject().name().equals(service));
    }

    private static Hazard emptied(String service, String subject, String description) {
        return new Hazard(
                Hazard.Kind.EMPTY,
                subject,
                service + " would lose the value of " + description,
                List.of("To keep it, set the missing variable"));
    }
}
