package io.stackctl.cluster.reason;

import java.util.List;
import java.util.Optional;

/** Why a service's rollout is paused, is rolling back, or was rolled back. */
public sealed interface RolloutCause {
    /** The status message for users. Versions before log format 9 also base decisions on it. */
    String text();

    /** For the cause of a rollback, whether a user asked for that rollback. */
    default boolean isRequested() {
        return false;
    }

    /** The ID of the task whose failure stopped the rollout. */
    default Optional<String> failedTask() {
        return Optional.empty();
    }

    /** More tasks failed than the failure ratio allows. {@code task} is the ID of one of them. The text is Docker's. */
    record TaskFailed(Action action, String task) implements RolloutCause {
        /** How the rollout reacted. */
        public enum Action {
            PAUSE_UPDATE,
            ROLL_BACK_UPDATE,
            PAUSE_ROLLBACK
        }

        /** The part of the text that names the task. */
        public static String dueTo(String task) {
            return " due to failure or early termination of task " + task;
        }

        @Override
        public String text() {
            return switch (action) {
                case PAUSE_UPDATE -> "update paused" + dueTo(task);
                case ROLL_BACK_UPDATE -> "update rolled back" + dueTo(task);
                case PAUSE_ROLLBACK -> "rollback paused" + dueTo(task);
            };
        }

        @Override
        public Optional<String> failedTask() {
            return Optional.of(task);
        }
    }

    /** The rollout ended with slots that never came up. {@code error} is the error in one of them. */
    record TasksNotStarted(int count, Optional<TaskError> error) implements RolloutCause {
        @Override
        public String text() {
            return count + (count == 1 ? " task" : " tasks") + " failed to start"
                    + error.map(found -> ": " + found.text()).orElse("");
        }
    }

    /** A dependency of a project's service cannot reach its required condition. */
    record DependencyFailed(String description) implements RolloutCause {
        @Override
        public String text() {
            return "held back by " + description;
        }
    }

    /** The service's canary belongs to a release in which another service failed. */
    record OtherServiceFailed() implements RolloutCause {
        @Override
        public String text() {
            return "update paused because another service of the release failed";
        }
    }

    /** The update failed, and the planner refused to roll it back. {@code refusals} has the oldest refusal first. */
    record RollbackRefused(RolloutCause failure, List<String> refusals) implements RolloutCause {
        public RollbackRefused {
            refusals = List.copyOf(refusals);
        }

        /** The part of the text that follows the failure. */
        public String refusalText() {
            return String.join(
                    "", refusals.stream().map("; cannot roll back: "::concat).toList());
        }

        @Override
        public String text() {
            return failure.text() + refusalText();
        }

        @Override
        public Optional<String> failedTask() {
            return failure.failedTask();
        }
    }

    /** The canary has its requested size, and awaits promotion. */
    record CanaryReady(int updated, int total) implements RolloutCause {
        @Override
        public String text() {
            return updated + " of " + total + " tasks have the new version, as requested";
        }
    }

    /**
     * A user paused the rollout or stopped its service.
     *
     * @param rollbackCause the cause of the interrupted rollback, which applies again when it is resumed
     */
    record Interrupted(boolean duringRollback, boolean serviceStopped, Optional<RolloutCause> rollbackCause)
            implements RolloutCause {
        @Override
        public String text() {
            return (duringRollback ? "rollback paused " : "update paused ")
                    + (serviceStopped ? "because the service was stopped" : "on request")
                    + rollbackCause
                            .map(cause -> "; reason for the rollback: " + cause.text())
                            .orElse("");
        }

        @Override
        public boolean isRequested() {
            return rollbackCause.map(RolloutCause::isRequested).orElse(!serviceStopped);
        }

        @Override
        public Optional<String> failedTask() {
            return rollbackCause.flatMap(RolloutCause::failedTask);
        }
    }

    /** A user asked for the rollback. {@code restoredRevision} is empty for a rollback of a single service. */
    record RollbackRequested(Optional<Long> restoredRevision) implements RolloutCause {
        @Override
        public String text() {
            return "rolled back"
                    + restoredRevision.map(number -> " to revision " + number).orElse("") + " on request";
        }

        @Override
        public boolean isRequested() {
            return true;
        }
    }

    /** The service is rolled back with its stack, because another service failed. */
    record ReleaseFailed(long restoredRevision, long failedRevision) implements RolloutCause {
        @Override
        public String text() {
            return "rolled back to revision " + restoredRevision + ": revision " + failedRevision + " failed";
        }
    }

    /** The service was updated early for the pre-deploy commands of a release, which was then canceled. */
    record ReleaseCanceled(long restoredRevision) implements RolloutCause {
        @Override
        public String text() {
            return "rolled back to revision " + restoredRevision;
        }
    }

    /** Text that matches no other cause, as from an earlier version. */
    record Unrecognized(String text, boolean isRequested) implements RolloutCause {}
}
