package io.stackctl.compose;

/** Selects the rules for reading compose files where stackctl and Docker differ. */
public enum Reading {
    /** stackctl's rules: report errors that the cluster would reject, and apply keys that Docker drops. */
    OURS,
    /**
     * The rules of Docker's own {@code docker stack} command. Values that it passes to the manager without validation
     * are not validated here either.
     */
    PEER,

    /** stackctl's rules, but following {@code docker compose} where its behavior differs from {@code docker stack}. */
    PROJECT,

    /** Like {@link #OURS}, but builds the images of services that have a {@code build} key. */
    OURS_WITH_BUILDS;

    /** Whether {@code build} is applied instead of ignored. */
    public boolean builds() {
        return this == PROJECT || this == OURS_WITH_BUILDS;
    }
}
