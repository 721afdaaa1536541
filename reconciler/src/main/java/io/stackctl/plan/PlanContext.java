package io.stackctl.plan;

import io.stackctl.cluster.Ids;
import io.stackctl.cluster.reason.RevisionOrigin;
import java.time.Instant;
import java.util.Optional;

/**
 * The external inputs of a plan.
 *
 * @param now the leader's time
 * @param author the user who deploys, as reported by the client
 * @param gitRevision the Git revision of the working tree that contains the compose files
 * @param origin internal; the origin of the revision that the plan creates
 */
public record PlanContext(
        Instant now,
        Ids ids,
        String author,
        String message,
        Optional<String> gitRevision,
        RevisionOrigin origin,
        Checkout checkout) {
    /** Creates the context of a change that comes from no known repository. */
    public PlanContext(
            Instant now, Ids ids, String author, String message, Optional<String> gitRevision, RevisionOrigin origin) {
        this(now, ids, author, message, gitRevision, origin, Checkout.NONE);
    }

    /** Creates the context of a client's request. */
    public PlanContext(Instant now, Ids ids, String author, String message, Optional<String> gitRevision) {
        this(now, ids, author, message, gitRevision, new RevisionOrigin.Requested());
    }
}
