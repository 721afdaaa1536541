package io.stackctl.node;

import io.stackctl.node.control.ControlPlane;
import io.stackctl.node.member.Membership;
import io.stackctl.node.metrics.ManagerMetricsSnapshot;
import io.stackctl.node.metrics.MetricsSource;
import io.stackctl.node.metrics.NodeMetricsSnapshot;
import io.stackctl.node.net.EventLoops;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Supplies the daemon's state to the metrics endpoint and the supervisor.
 *
 * @param locked whether the node is locked
 * @param problem why the node cannot take part in its cluster
 */
record DaemonMetricsSource(
        EventLoops loops,
        Supplier<Optional<Membership>> membership,
        BooleanSupplier locked,
        Supplier<Optional<String>> problem)
        implements MetricsSource {
    /** Far longer than a responsive event loop needs (microseconds), and shorter than supervisors' timeouts. */
    private static final Duration ANSWER = Duration.ofSeconds(5);

    @Override
    public Optional<NodeMetricsSnapshot> node() {
        return membership.get().map(Membership::measures);
    }

    @Override
    public Optional<ManagerMetricsSnapshot> manager() {
        return membership.get().flatMap(Membership::manager).map(ControlPlane::measures);
    }

    @Override
    public List<String> problems() {
        if (locked.getAsBoolean()) {
            return List.of("the node is locked; run stackctl swarm unlock");
        }
        var member = membership.get();
        if (member.isEmpty()) {
            return List.of(problem.get().orElse("the node is not part of a swarm"));
        }
        var problems = new ArrayList<String>();
        member.get().problem().ifPresent(problems::add);
        var node = member.get().measures();
        if (!node.connected()) {
            problems.add("the node has no session with a manager");
        }
        if (!node.engine()) {
            problems.add("the Docker Engine is not responding");
        }
        return List.copyOf(problems);
    }

    @Override
    public boolean alive() {
        try {
            return loops.getOn(ANSWER);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
