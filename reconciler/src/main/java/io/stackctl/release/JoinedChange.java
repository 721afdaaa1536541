package io.stackctl.release;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;

/** Describes the revisions that manual changes add to an unfinished release. */
public final class JoinedChange {
    private JoinedChange() {}

    /**
     * The message of the revision that a manual change adds after the unfinished revision {@code open}. {@code command}
     * is a word such as {@code update}.
     */
    public static String message(String command, Service service, StackRevision open) {
        return "service " + command + " " + service.name() + " during revision " + open.number();
    }
}
