package io.stackctl.plan;

import io.stackctl.cluster.Ids;
import java.time.Instant;
import java.util.Optional;

/**
 * The external inputs of a plan.
 *
 * @param now the leader's time
 * @param author the user who deploys, as reported by the client
 * @param gitRevision the Git revision of the working tree that contains the compose files
 */
public record PlanContext(Instant now, Ids ids, String author, String message, Optional<String> gitRevision) {}
