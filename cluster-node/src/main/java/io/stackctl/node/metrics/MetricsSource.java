package io.stackctl.node.metrics;

import java.util.List;
import java.util.Optional;

/** The source of a daemon's metrics and health. */
public interface MetricsSource {
    /** Returns empty while the node is locked or not part of a swarm. */
    Optional<NodeMetricsSnapshot> node();

    /** Returns empty on a worker. */
    Optional<ManagerMetricsSnapshot> manager();

    /** Returns the reasons why the daemon is not ready, or an empty list if it is ready. */
    List<String> problems();

    /** Whether the daemon's threads are responsive. */
    boolean alive();
}
