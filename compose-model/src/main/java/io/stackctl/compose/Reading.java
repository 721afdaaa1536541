package io.stackctl.compose;

/** Selects the rules for reading compose files where stackctl and Docker differ. */
public enum Reading {
    /** stackctl's rules: report errors that the cluster would reject, and apply keys that Docker drops. */
    OURS,
    /** The rules of {@code docker stack}: values that it sends to the manager unchecked are not checked. */
    PEER,

    /** stackctl's rules, but with the meaning of {@code docker compose} where it differs from {@code docker stack}. */
    PROJECT,

    /** Like {@link #OURS}, but builds the images of services that have a {@code build} key. */
    OURS_WITH_BUILDS;

    /** Whether {@code build} is applied instead of ignored. */
    public boolean builds() {
        return this == PROJECT || this == OURS_WITH_BUILDS;
    }
}
