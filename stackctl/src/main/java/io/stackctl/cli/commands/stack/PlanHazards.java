package io.stackctl.cli.commands.stack;

import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import java.util.ArrayList;
import java.util.List;

/** The hazards of a plan, with the consent that its deploy would have. */
record PlanHazards(List<Hazard> all, Consent consent) {
    static final PlanHazards NONE = new PlanHazards(List.of(), Consent.NONE);

    boolean isAccepted(Hazard hazard) {
        return consent.tokens().contains(hazard.token());
    }

    /** The section of a plan; empty if there is no hazard. */
    List<String> lines() {
        var lines = new ArrayList<String>();
        List<Hazard> refused = consent.unaccepted(all);
        if (!refused.isEmpty()) {
            lines.add("! A deploy would be refused:");
            lines.addAll(HazardText.withOptions(refused));
        }
        all.stream()
                .filter(this::isAccepted)
                .forEach(hazard -> lines.add("! accepted " + hazard.token() + ": " + hazard.harm()));
        return lines;
    }
}
