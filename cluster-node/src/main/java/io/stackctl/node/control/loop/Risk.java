package io.stackctl.node.control.loop;

import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import java.util.List;
import java.util.Set;

/**
 * The hazards of a request and the client's consent, for {@link HazardGate} to judge.
 *
 * @param stack the stack whose history records the consent; empty for none
 * @param stepwise whether the request is one of the calls of {@code docker stack deploy}
 */
public record Risk(List<Hazard> hazards, Consent consent, String stack, AcceptedBy acceptedBy, boolean stepwise) {
    /** How a client that can only show a message accepts a hazard. */
    public enum AcceptedBy {
        SERVICE_LABEL,
        NETWORK_LABEL,
        OPTION
    }

    public Risk {
        hazards = List.copyOf(hazards);
    }

    /** The risk of a change to services. */
    public Risk(List<Hazard> hazards, Consent consent, String stack) {
        this(hazards, consent, stack, AcceptedBy.SERVICE_LABEL, false);
    }

    /** The risk of a change that no history records. */
    public Risk(List<Hazard> hazards, Consent consent, AcceptedBy acceptedBy) {
        this(hazards, consent, "", acceptedBy, false);
    }

    public Risk asStepOfDeploy() {
        return new Risk(hazards, consent, stack, acceptedBy, true);
    }

    public Risk without(Set<String> tokens) {
        List<Hazard> remaining = hazards.stream()
                .filter(hazard -> !tokens.contains(hazard.token()))
                .toList();
        return new Risk(remaining, consent, stack, acceptedBy, stepwise);
    }

    String refusal(List<Hazard> unaccepted) {
        String object = acceptedBy == AcceptedBy.NETWORK_LABEL ? "network" : "service";
        String effect = stepwise
                ? "this " + object + " was not changed, but any earlier steps of the deploy remain"
                : "nothing was changed";
        List<String> lines = acceptedBy == AcceptedBy.OPTION
                ? HazardText.withOptions(unaccepted)
                : HazardText.withLabelOf(object, unaccepted);
        return "refused; " + effect + "\n" + String.join("\n", lines);
    }
}
