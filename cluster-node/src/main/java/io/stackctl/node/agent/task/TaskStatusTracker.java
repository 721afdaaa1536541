package io.stackctl.node.agent.task;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.node.io.Strings;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Consumer;

/** Holds a task's status for its runner and reports each change to the managers. Not thread-safe. */
final class TaskStatusTracker {
    private final InstantSource clock;
    private final Consumer<Status> managers;
    private Status status;

    /** The status before engine failures replaced it. */
    private Optional<Status> undisturbed = Optional.empty();

    TaskStatusTracker(InstantSource clock, Consumer<Status> managers, Optional<Status> recorded) {
        this.clock = clock;
        this.managers = managers;
        this.status = recorded.orElseGet(() -> Status.of(Phase.ASSIGNED, clock.instant(), "assigned"));
    }

    Status status() {
        return status;
    }

    Phase phase() {
        return status.phase();
    }

    void is(Status now) {
        status = now;
        managers.accept(now);
    }

    /** Sets the message without changing the phase. */
    void setMessage(String message) {
        if (!message.equals(status.message())) {
            is(status.moved(status.phase(), clock.instant(), Strings.atMost(message, Limits.MESSAGE_LENGTH)));
        }
    }

    /** Sets or clears the error without changing the message. */
    void setError(Optional<String> error) {
        if (!error.equals(status.error())) {
            is(Statuses.with(status, clock.instant(), status.message(), error));
        }
    }

    /** Adds or removes a warning on the running task. */
    void warns(String text, boolean holds) {
        if (status.warnings().contains(text) != holds) {
            var warnings = new ArrayList<>(status.warnings());
            if (holds) {
                warnings.add(text);
            } else {
                warnings.remove(text);
            }
            is(status.warning(warnings));
        }
    }

    /** Reports an engine failure that may be temporary. */
    void blocked(String reason) {
        if (status.phase().terminal()) {
            return;
        }
        undisturbed = undisturbed.or(() -> Optional.of(status));
        var blocked = Statuses.blocked(status, clock.instant(), reason);
        if (!blocked.error().equals(status.error())) {
            is(blocked);
        }
    }

    /** Whether the status currently shows an engine failure. */
    boolean isBlocked() {
        return undisturbed.isPresent();
    }

    /** Restores the message and error from before the engine failures. */
    void recovered() {
        var earlier = undisturbed;
        undisturbed = Optional.empty();
        if (earlier.isPresent() && !status.phase().terminal()) {
            boolean same = status.message().equals(status.error().orElse(""));
            is(Statuses.with(
                    status,
                    clock.instant(),
                    same ? earlier.get().message() : status.message(),
                    same ? earlier.get().error() : Optional.empty()));
        }
    }
}
