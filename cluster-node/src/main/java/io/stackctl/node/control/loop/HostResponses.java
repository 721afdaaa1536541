package io.stackctl.node.control.loop;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.probe.ProbeResult;
import io.stackctl.standby.NodeShutdown;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Decides from the probes of one term whether the host of a node without a session is alive. */
final class HostResponses {
    /** A few lost probes must not cost writes. */
    private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(15);

    private final Map<NodeId, Streak> streaks = new HashMap<>();

    /** The latest probes that had the same outcome. */
    private record Streak(boolean responds, Instant since) {}

    void probed(NodeId node, ProbeResult result, Instant now) {
        var streak = new Streak(result != ProbeResult.SILENCE, now);
        streaks.merge(node, streak, (known, next) -> known.responds == next.responds ? known : next);
    }

    void forget(NodeId node) {
        streaks.remove(node);
    }

    /** Returns until when failovers wait for the daemon of a node that is down; empty if its host seems to be lost. */
    Optional<Instant> awaitedUntil(Node node, Instant lastContact, Instant now) {
        Optional<Instant> stored = node.status().backBy();
        Streak streak = streaks.get(node.id());
        if (streak == null) {
            return stored;
        }
        if (streak.responds) {
            return stored.or(() ->
                    Optional.of(lastContact.plus(NodeShutdown.REBOOT_TIMEOUT)).filter(now::isBefore));
        }
        return stored.filter(_ -> now.isBefore(streak.since.plus(SILENCE_TIMEOUT)));
    }
}
