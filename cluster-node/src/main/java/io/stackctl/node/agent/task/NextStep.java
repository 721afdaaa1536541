package io.stackctl.node.agent.task;

import java.time.Duration;
import java.util.Optional;

/** When a task's runner takes its next step. */
sealed interface NextStep {
    NextStep NOW = new Now();
    NextStep ON_SIGNAL = new OnSignal(Optional.empty());

    record Now() implements NextStep {}

    /** When the runner is signaled, or after the timeout if there is one. */
    record OnSignal(Optional<Duration> timeout) implements NextStep {}

    /** The task has been removed, so the runner ends. */
    record Never() implements NextStep {}

    static NextStep onSignalOrAfter(Duration timeout) {
        return new OnSignal(Optional.of(timeout));
    }
}
