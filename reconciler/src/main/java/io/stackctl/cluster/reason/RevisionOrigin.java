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

    /** Present if the revision is an automatic rollback. */
    default Optional<AutomaticRollback> rollback() {
        return this instanceof AutomaticRollback rollback ? Optional.of(rollback) : Optional.empty();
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

    /**
     * The cluster undid the preceding revision, because its rollout or a pre-deploy command failed. This is the only
     * lasting record of the failure.
     *
     * @param service the name of the service that failed, with or without the stack's prefix
     * @param cause contains no output of a health check or lifecycle hook
     * @param notes what the rollback could not restore; empty if it restored everything
     */
    record AutomaticRollback(
            Optional<String> failedTask,
            Optional<String> taskFailure,
            Optional<String> service,
            Optional<RolloutCause> cause,
            String notes)
            implements RevisionOrigin {
        /** A rollback of which only a message is known. */
        public static AutomaticRollback unexplained(String message) {
            return new AutomaticRollback(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(new RolloutCause.Unrecognized(message, false)),
                    "");
        }

        public AutomaticRollback withTask(Optional<String> id, Optional<String> failure) {
            return new AutomaticRollback(id, failure, service, cause, notes);
        }

        public AutomaticRollback withNotes(String other) {
            return new AutomaticRollback(failedTask, taskFailure, service, cause, other);
        }
    }
}
