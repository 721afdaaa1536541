package io.stackctl.node.agent;

import io.grpc.Status;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.wire.retry.Backoff;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** Decides how long an agent waits after a failed session, and which failures it logs. Not thread-safe. */
final class Reconnects {
    private record Reason(LinkBroken.Kind kind, Status.Code code) {}

    private final Consumer<String> log;
    private final Backoff backoff = new Backoff(AgentLimits.MIN_RECONNECT_DELAY, AgentLimits.MAX_RECONNECT_DELAY);

    /** Never reset, because an older leader may send assignments before it rejects a report. */
    private final Backoff olderCluster =
            new Backoff(AgentLimits.MIN_OLDER_CLUSTER_DELAY, AgentLimits.MAX_OLDER_CLUSTER_DELAY);

    /** Managers are tried in turn and may fail for different reasons, so the last reason alone would not limit the log. */
    private final Set<Reason> logged = new HashSet<>();

    Reconnects(Consumer<String> log) {
        this.log = log;
    }

    void succeeded() {
        backoff.reset();
        logged.clear();
    }

    /** Logs the failure if its reason is new since the last success, and returns the delay before the next attempt. */
    Duration failed(LinkBroken failure) {
        if (logged.add(new Reason(failure.kind(), failure.code()))) {
            log.accept(String.valueOf(failure.getMessage()));
        }
        return failure.kind() == LinkBroken.Kind.CLUSTER_TOO_OLD ? olderCluster.next() : jittered(backoff.next());
    }

    /** Adds jitter so that nodes that lost the same manager do not all reconnect at once. */
    private static Duration jittered(Duration pause) {
        return Duration.ofNanos(ThreadLocalRandom.current().nextLong(pause.toNanos() / 2, pause.toNanos() + 1));
    }
}
