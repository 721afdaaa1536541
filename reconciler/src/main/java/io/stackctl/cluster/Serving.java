package io.stackctl.cluster;

import java.time.Instant;

/**
 * Whether a task is in the cluster's load balancers and DNS. Agents report whether a task is running; managers decide
 * whether it is serving.
 */
public sealed interface Serving {
    /**
     * The task is not serving yet.
     *
     * @param since the revision from which the task's own node accepts traffic forwarded to the task. That node must
     *     apply this revision before other nodes forward any. {@link Revision#ZERO} until the task is about to serve
     */
    record Pending(Revision since) implements Serving {

        /** Whether the task is about to serve, and waits for its own node to apply revision {@link #since}. */
        public boolean entering() {
            return !since.equals(Revision.ZERO);
        }
    }

    /**
     * The task has been serving since revision {@code since}. Every node that has applied that revision sends traffic
     * to it.
     */
    record InRotation(Revision since) implements Serving {}

    /**
     * The task was taken out of service at revision {@code since}. This takes full effect when every node has applied
     * that revision, or at {@code deadline}.
     *
     * @param end the task's desired state once no traffic reaches it: SHUTDOWN or REMOVE
     */
    record Leaving(Revision since, Instant deadline, Desired end) implements Serving {}

    /**
     * No node sends new connections to the task. Open connections have until {@code until} to finish.
     *
     * @param end see {@link Leaving}
     */
    record Draining(Instant until, Desired end) implements Serving {}

    /** No traffic reaches the task. Only in this state may it be stopped. */
    record OutOfRotation() implements Serving {}

    Serving PENDING = new Pending(Revision.ZERO);
    Serving OUT = new OutOfRotation();
}
