package io.stackctl.simulation.operator;

import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.Locale;

/** One step of an {@link EditScript}. Its text, such as {@code set update.order START_FIRST}, can be parsed again. */
public record EditCommand(Verb verb, String target, String value) {
    enum Verb {
        /** Sets a field of the service in the file. */
        SET,
        /** Makes the file a project. */
        PROJECT,
        DEPLOY,
        /** Sets a field of the live service, as {@code service update} does. */
        UPDATE,
        ROLLBACK,
        DRAIN,
        ACTIVATE,
        /** Sets a node's zone. */
        LABEL,
        REBALANCE,
        /** Sets how the containers that start on a node behave, in the terms of {@code Images}. */
        BREAK,
        REPAIR,
        /** Crashes the containers that run on a node. */
        CRASH,
        REBOOT,
        /** Disconnects a node for a number of seconds. */
        LOSE,
        /** Deploys with a canary of one task. */
        CANARY,
        PROMOTE,
        /** Moves the service's volumes to a node. */
        MOVE,
        ELECT,
        /** Waits for a number of seconds. */
        WAIT
    }

    public static EditCommand parse(String text) {
        String[] words = (text.strip() + "  ").split(" ", 3);
        return new EditCommand(Verb.valueOf(words[0].toUpperCase(Locale.ROOT)), words[1], words[2].strip());
    }

    ServiceSpec applyTo(ServiceSpec spec) {
        ServiceSpec edited = SpecFields.with(spec, target, SpecValues.parse(target, value));
        // The compose loader accepts a schedule only for a replicated job.
        return edited.schedule().isPresent() && !(edited.mode() instanceof Mode.ReplicatedJob) ? spec : edited;
    }

    @Override
    public String toString() {
        return String.join(" ", verb.name().toLowerCase(Locale.ROOT), target, value)
                .strip();
    }
}
