package io.stackctl.node.agent;

import io.stackctl.node.io.Strings;
import io.stackctl.node.limits.AgentLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Why the {@link DesiredStateApplier} has not applied the desired state: its last error, or the step that hangs. Thread-safe. */
final class SyncStatus {
    /** What the follower waits for. */
    enum Step {
        ENGINE("the Docker Engine does not finish setting up networks"),
        KERNEL("updating nftables, routes and network interfaces does not finish"),
        DISK("writing to the data directory does not finish");

        private final String hang;

        Step(String hang) {
            this.hang = hang;
        }
    }

    private record Since(String cause, Duration uptime) {}

    private final Supplier<Duration> uptime;
    private Optional<Since> step = Optional.empty();
    private Optional<Since> error = Optional.empty();

    SyncStatus(Supplier<Duration> uptime) {
        this.uptime = uptime;
    }

    synchronized void begin(Step next) {
        step = Optional.of(new Since(next.hang, uptime.get()));
    }

    synchronized void idle() {
        step = Optional.empty();
    }

    synchronized void applied() {
        error = Optional.empty();
    }

    synchronized void failed(String cause) {
        var text = Strings.atMost(cause.strip().replaceAll("\\s+", " "), AgentLimits.SYNC_ERROR_LENGTH);
        error = Optional.of(new Since(text, error.map(Since::uptime).orElseGet(uptime)));
    }

    /** Empty while in sync. Brief problems are left out, because each change of the cause is a write to the Raft log. */
    synchronized String cause() {
        return step.filter(this::persists)
                .or(() -> error.filter(this::persists))
                .map(Since::cause)
                .orElse("");
    }

    private boolean persists(Since problem) {
        return uptime.get().minus(problem.uptime()).compareTo(AgentLimits.SYNC_ERROR_AFTER) >= 0;
    }
}
