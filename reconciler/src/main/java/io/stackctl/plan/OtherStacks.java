package io.stackctl.plan;

import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.identity.ComposeIdentity;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.CrossStackStorage;
import java.util.ArrayList;
import java.util.List;

/** Keeps a plan from reaching the data of another stack unannounced. */
final class OtherStacks {
    private OtherStacks() {}

    /** Only for new stacks and services, so that an update or a rollback of stacks that share is never refused. */
    static void refuseSecondInstances(PlanDraft draft) {
        // An imported stack is not new: it already shares the volume in the old swarm.
        if (draft.context().origin() instanceof RevisionOrigin.Imported) {
            return;
        }
        storage(draft)
                .duplicates()
                .forEach(found -> draft.refusals.add(Refusal.SecondWriter.besideStack(
                        found.service(), found.otherStack(), found.otherService(), found.volume())));
    }

    static List<String> warnings(PlanDraft draft) {
        var warnings = new ArrayList<>(storage(draft).warnings());
        for (PlannedService planned : draft.planned) {
            ComposeIdentity.containerName(planned.spec())
                    .ifPresent(
                            name -> Owners.services(draft.state())
                                    .filter(other -> !draft.owns(other.stack()))
                                    .flatMap(other -> draft.state().specs().get(other.spec()).stream())
                                    .filter(other -> ComposeIdentity.hasContainerNamed(other, name))
                                    .forEach(
                                            other -> warnings.add(
                                                    "service " + other.name() + " also has a container named " + name
                                                            + ", so commands cannot tell the two apart; remove or change container_name")));
        }
        return warnings;
    }

    private static CrossStackStorage storage(PlanDraft draft) {
        List<ServiceSpec> specs =
                draft.planned.stream().map(PlannedService::spec).toList();
        return new CrossStackStorage(draft.state(), draft.stackName(), specs);
    }
}
