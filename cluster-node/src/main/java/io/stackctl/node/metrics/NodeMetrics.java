package io.stackctl.node.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Map;

/** The metrics that every node reports. */
final class NodeMetrics {
    private NodeMetrics() {}

    static void add(NodeMetricsSnapshot node, MetricsBuilder metrics) {
        var traffic = node.traffic();
        metrics.flag("node_connected", "Whether the node has a session with a manager.", node.connected())
                .gauge(
                        "node_revision",
                        "Cluster revision that this node has applied to DNS and load balancing.",
                        (double) node.revision())
                .durations(
                        "node_follow_seconds",
                        "Time to apply a new revision to DNS and load balancing.",
                        node.applyTimes())
                .flag("engine_up", "Whether the node's Docker Engine is responding.", node.engineUp())
                .gauge("node_tasks", "Number of tasks running on or assigned to the node.", node.tasks())
                .counters(
                        "dns_questions",
                        "Number of DNS queries from containers, answered for cluster names or forwarded to the host's "
                                + "name servers.",
                        Map.of(
                                Labels.of("answer", "cluster"), traffic.resolvedLocally(),
                                Labels.of("answer", "upstream"), traffic.forwarded()))
                .gauge("published_ports", "Number of published ports that the node serves.", traffic.ports())
                .gauge(
                        "proxy_connections",
                        "Number of open connections through the daemon's proxy, excluding connections routed by the kernel.",
                        (double) traffic.connections())
                .gauge("proxy_buffered_bytes", "Bytes buffered by connections through the daemon's proxy.", (double)
                        traffic.buffered());
    }
}
