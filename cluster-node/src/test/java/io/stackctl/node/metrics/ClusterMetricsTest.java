package io.stackctl.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.Labels;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.fixtures.NodeBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void eachConditionIsOneSeriesThatEndsWithIt() {
        var healthy = NodeBuilder.node("w1", 1, NOW);
        var impaired = healthy.withConditions(
                List.of(
                        new NodeCondition(Kind.DNS, Advice.of("silent"), NOW),
                        new NodeCondition(Kind.DISK_LOW, Advice.of("low"), NOW)),
                NOW);
        var node = Labels.of(
                "node",
                healthy.description().hostname(),
                "node_id",
                healthy.id().value());

        assertThat(conditions(impaired))
                .containsExactlyInAnyOrder(node.add("kind", "dns"), node.add("kind", "disk-low"));
        assertThat(conditions(healthy)).isEmpty();
    }

    private static List<Labels> conditions(Node node) {
        var page = new MetricsBuilder();
        ClusterMetrics.add(ClusterState.EMPTY.with(new Change.PutNode(node)), page);
        return page.snapshots().stream()
                .filter(metric -> metric.getMetadata().getName().equals("stackctl_node_condition"))
                .flatMap(metric -> metric.getDataPoints().stream())
                .map(point -> point.getLabels())
                .toList();
    }
}
