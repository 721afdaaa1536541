package io.stackctl.node.agent;

import io.stackctl.node.io.Strings;
import io.stackctl.node.limits.AgentLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Why the {@link DesiredStateApplier} has not applied the desired state: its last error, or the step that hangs. Thread-safe. */
final class SyncStatus {
    /** What the applier waits for. */
    enum Step {
        ENGINE("the Docker Engine does not finish setting up networks"),
        KERNEL("updating nftables, routes and network interfaces does not finish"),
        DISK("writing to the data directory does not finish");

        private final String hangMessage;

        Step(String hangMessage) {
            this.hangMessage = hangMessage;
        }
    }

    private record Stall(String cause, Duration since) {}

    private final Supplier<Duration> uptime;
    private Optional<Stall> step = Optional.empty();
    private Optional<Stall> error = Optional.empty();

    SyncStatus(Supplier<Duration> uptime) {
        this.uptime = uptime;
    }

    synchronized void begin(Step next) {
        step = Optional.of(new Stall(next.hangMessage, uptime.get()));
    }

    synchronized void idle() {
        step = Optional.empty();
    }

    synchronized void applied() {
        error = Optional.empty();
    }

    synchronized void failed(String cause) {
        var text = Strings.truncate(cause.strip().replaceAll("\\s+", " "), AgentLimits.MAX_SYNC_ERROR_LENGTH);
        error = Optional.of(new Stall(text, error.map(Stall::since).orElseGet(uptime)));
    }

    /** Empty while in sync. Brief problems are left out, because each change of the cause is a write to the Raft log. */
    synchronized String cause() {
        return step.filter(this::hasLastedLongEnough)
                .or(() -> error.filter(this::hasLastedLongEnough))
                .map(Stall::cause)
                .orElse("");
    }

    private boolean hasLastedLongEnough(Stall problem) {
        return uptime.get().minus(problem.since()).compareTo(AgentLimits.SYNC_ERROR_AFTER) >= 0;
    }
}
