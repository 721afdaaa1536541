package io.stackctl.node.supervision;

import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.CurrentMembership;
import io.stackctl.node.member.Membership;
import io.stackctl.node.metrics.ManagerMetricsSnapshot;
import io.stackctl.node.metrics.MetricsSource;
import io.stackctl.node.metrics.NodeMetricsSnapshot;
import io.stackctl.node.wiring.ControlPlane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Supplies the daemon's state to the metrics endpoint and the supervisor. */
public record DaemonMetricsSource(EventLoops loops, CurrentMembership current) implements MetricsSource {
    /** Far longer than a responsive event loop needs (microseconds), and shorter than supervisors' timeouts. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public Optional<NodeMetricsSnapshot> node() {
        return current.get().map(Membership::metrics);
    }

    @Override
    public Optional<ManagerMetricsSnapshot> manager() {
        return current.get().flatMap(Membership::manager).map(ControlPlane::metrics);
    }

    @Override
    public List<String> problems() {
        if (current.locked().isPresent()) {
            return List.of("the node is locked; run stackctl swarm unlock");
        }
        var member = current.get();
        if (member.isEmpty()) {
            return List.of(current.departures().problem().orElse("the node is not part of a swarm"));
        }
        var problems = new ArrayList<String>();
        member.get().problem().ifPresent(problems::add);
        var node = member.get().metrics();
        if (!node.connected()) {
            problems.add("the node has no session with a manager");
        }
        if (!node.engineUp()) {
            problems.add("the Docker Engine is not responding");
        }
        return List.copyOf(problems);
    }

    @Override
    public boolean alive() {
        try {
            return loops.isResponsive(RESPONSE_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
