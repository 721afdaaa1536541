package io.stackctl.compose;

import io.stackctl.diagnostic.Diagnostic;

/** Selects the rules for reading compose files where stackctl and Docker differ. */
public enum ComposeDialect {
    /** stackctl's rules: report errors that the cluster would reject, and apply keys that Docker drops. */
    STACKCTL,

    /**
     * The rules of Docker's own {@code docker stack} command. Values that it passes to the manager without validation
     * are not validated here either.
     */
    DOCKER_STACK,

    /** stackctl's rules, but following {@code docker compose} where its behavior differs from {@code docker stack}. */
    PROJECT,

    /** Like {@link #STACKCTL}, but builds the images of services that have a {@code build} key. */
    STACKCTL_WITH_BUILDS;

    /** Reduces an error that {@code docker stack} overlooks to a warning, if its rules apply. */
    Diagnostic toleratedByDocker(Diagnostic error) {
        return this == DOCKER_STACK ? error.asWarning() : error;
    }

    /** Whether {@code build} is applied instead of ignored. */
    public boolean builds() {
        return this == PROJECT || this == STACKCTL_WITH_BUILDS;
    }
}
