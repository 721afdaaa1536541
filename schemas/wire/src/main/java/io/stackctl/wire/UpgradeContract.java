package io.stackctl.wire;

/** Explains the refusals of peers below {@link io.stackctl.cluster.Feature#MINIMUM_FORMAT}. */
public final class UpgradeContract {
    /** The oldest release whose daemons and CLIs work with this one. */
    public static final String OLDEST_RELEASE = "2.0.0";

    /** The clone of a user has no tags, so messages name the commit. */
    public static final String OLDEST_RELEASE_AND_COMMIT = OLDEST_RELEASE + " (commit bc34167)";

    /** For a daemon of this version in a cluster that is not ready for it. */
    public static final String CLUSTER_TOO_OLD = "The cluster has not completed its upgrade to "
            + OLDEST_RELEASE_AND_COMMIT + ". Install " + OLDEST_RELEASE
            + " on each older node, and demote managers that are lost, or install this version on all nodes;"
            + " see docs/upgrading.md";

    private UpgradeContract() {}

    /** Says that a program, such as "this CLI", must be upgraded. */
    public static String tooOld(String program) {
        return program + " is older than " + OLDEST_RELEASE_AND_COMMIT
                + ", the oldest release that works with this cluster: upgrade it";
    }
}
