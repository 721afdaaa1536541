package io.stackctl.release;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;

/** Identifies the revisions that manual changes add to an unfinished release. Unlike a deploy, such a revision prunes nothing. */
public final class JoinedChange {
    private static final String PREFIX = "service ";
    private static final String DURING = " during revision ";

    private JoinedChange() {}

    /**
     * The message of the revision that a manual change adds after the unfinished revision {@code open}. {@code command}
     * is a word such as {@code update}.
     */
    public static String message(String command, Service service, StackRevision open) {
        return PREFIX + command + " " + service.name() + DURING + open.number();
    }

    /**
     * Whether a manual change added the revision to an unfinished release. Only its message shows this. No new field is
     * needed, so this works in every log format.
     */
    static boolean isJoinedChange(StackRevision revision) {
        return revision.message().startsWith(PREFIX) && revision.message().endsWith(DURING + (revision.number() - 1));
    }
}
