package io.stackctl.node.agent.task;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.node.io.Strings;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Consumer;

/** Holds a task's status for its runner and reports each change to the managers. Not thread-safe. */
final class TaskStatusTracker {
    private final InstantSource clock;
    private final Consumer<Status> onChange;
    private Status status;

    /** The status before engine failures replaced it. */
    private Optional<Status> beforeFailure = Optional.empty();

    /** The status that reported the latest engine failure. */
    private Optional<Status> lastFailure = Optional.empty();

    TaskStatusTracker(InstantSource clock, Consumer<Status> onChange, Optional<Status> recorded) {
        this.clock = clock;
        this.onChange = onChange;
        this.status = recorded.orElseGet(() -> Status.of(Phase.ASSIGNED, clock.instant(), "assigned"));
    }

    Status status() {
        return status;
    }

    Phase phase() {
        return status.phase();
    }

    void setStatus(Status next) {
        status = next;
        onChange.accept(next);
    }

    /** Shows what the task waits for, without changing the phase. */
    void setWaiting(String message) {
        setActivity(TaskActivity.waiting(Strings.truncate(message, Limits.MESSAGE_LENGTH)));
    }

    void setActivity(TaskActivity activity) {
        if (!activity.text().equals(status.message())) {
            setStatus(status.withPhase(status.phase(), clock.instant(), activity));
        }
    }

    void setFailedCheck(Optional<String> output) {
        setStatus(status.withPhase(status.phase(), clock.instant(), status.activity())
                .withHealth(status.health().withFailedCheck(output)));
    }

    /** Sets or clears the error without changing the message. */
    void setError(Optional<TaskError> error) {
        if (!error.map(TaskError::text).equals(status.error())) {
            setStatus(Statuses.withMessage(status, clock.instant(), status.activity(), error));
        }
    }

    /** Adds or removes a warning on the running task. */
    void setWarning(String text, boolean active) {
        setWarning(TaskWarning.other(text), active);
    }

    void setWarning(TaskWarning warning, boolean active) {
        if (status.warnings().contains(warning.text()) != active) {
            var warnings = new ArrayList<>(status.typedWarnings());
            if (active) {
                warnings.add(warning);
            } else {
                warnings.removeIf(other -> other.text().equals(warning.text()));
            }
            setStatus(status.withTypedWarnings(warnings));
        }
    }

    /** Reports an engine failure that may be temporary. */
    void setBlocked(String reason) {
        setBlocked(new TaskError.Other(reason));
    }

    void setBlocked(TaskError reason) {
        if (status.phase().terminal()) {
            return;
        }
        beforeFailure = beforeFailure.or(() -> Optional.of(status));
        var blocked = Statuses.blocked(status, clock.instant(), reason);
        lastFailure = Optional.of(blocked);
        if (!blocked.error().equals(status.error()) || (blocked.unhealthy() && !stillShows(blocked))) {
            setStatus(blocked);
        }
    }

    /** Whether the status currently shows an engine failure. */
    boolean isBlocked() {
        return beforeFailure.isPresent();
    }

    /** Restores the message and error from before the engine failures. */
    void clearBlocked() {
        var earlier = beforeFailure;
        beforeFailure = Optional.empty();
        if (earlier.isPresent() && !status.phase().terminal()) {
            boolean showsFailure = lastFailure.filter(this::stillShows).isPresent();
            setStatus(Statuses.withMessage(
                            status,
                            clock.instant(),
                            showsFailure ? earlier.get().activity() : status.activity(),
                            showsFailure ? earlier.get().typedError() : Optional.empty())
                    .withHealth(showsFailure ? earlier.get().health() : status.health()));
        }
    }

    private boolean stillShows(Status reported) {
        return status.message().equals(reported.message()) && status.error().equals(reported.error());
    }
}
