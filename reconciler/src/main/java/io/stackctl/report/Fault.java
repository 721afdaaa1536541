package io.stackctl.report;

import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;

/** A fact that makes a release fail. Services have their full names. */
public sealed interface Fault {
    /** The service's rollout is paused or was rolled back. */
    record RolloutStopped(String service, RolloutCause cause) implements Fault {}

    /** The cluster has undone the revision. {@code reason} is the message in the history. */
    record RevisionUndone(String reason, RevisionOrigin.AutomaticRollback rollback) implements Fault {}

    /** The task has failed, and is not replaced. */
    record TaskEnded(String service, Task task) implements Fault {}

    /** A new attempt did not repair the service's failing replicas. */
    record NotRecovered(String service) implements Fault {}

    /** The service does not work, and waiting is pointless. {@code changed} says whether the release changed it. */
    record Broken(String service, String shortName, boolean changed, boolean crashLooping) implements Fault {}

    /** A service was removed or rolled back by hand before the release finished. */
    record Abandoned() implements Fault {}
}
