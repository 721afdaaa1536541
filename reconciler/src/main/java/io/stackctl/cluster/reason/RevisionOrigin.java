package io.stackctl.cluster.reason;

import java.util.List;
import java.util.Optional;

/** What created a stack's revision. Its message cannot show that, because users choose it with {@code -m}. */
public sealed interface RevisionOrigin {
    /** The ID of the task whose failure led to the revision. */
    default Optional<String> failedTask() {
        return Optional.empty();
    }

    /** What was wrong with {@link #failedTask}, such as {@code exit 3}. Empty before log format 13. */
    default Optional<String> taskFailure() {
        return Optional.empty();
    }

    /** The full names of the services that the revision's deploy left as they were. */
    default List<String> skippedServices() {
        return List.of();
    }

    default boolean skips(String service) {
        return skippedServices().contains(service);
    }

    /** A client's deploy, rollback or abort. */
    record Requested() implements RevisionOrigin {}

    /** A client's deploy that leaves some of the stack's services as they are. */
    record PartialDeploy(List<String> skippedServices) implements RevisionOrigin {
        public PartialDeploy {
            skippedServices = List.copyOf(skippedServices);
        }
    }

    /** An import from a Docker swarm. */
    record Imported() implements RevisionOrigin {}

    /** A series of Docker API calls, as {@code docker stack deploy} sends them. */
    record DockerApi() implements RevisionOrigin {}

    /** A change to one service that joined an unfinished release. Unlike a deploy, it prunes nothing. */
    record ManualChange() implements RevisionOrigin {}

    /** The cluster undid the preceding revision, because its rollout or a pre-deploy command failed. */
    record AutomaticRollback(Optional<String> failedTask, Optional<String> taskFailure) implements RevisionOrigin {
        public AutomaticRollback(Optional<String> failedTask) {
            this(failedTask, Optional.empty());
        }
    }
}
