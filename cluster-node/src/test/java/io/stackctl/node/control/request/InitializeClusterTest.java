package io.stackctl.node.control.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.trust.Authority;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InitializeClusterTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static Request.Planned<Boolean> plan(ClusterState state) {
        var request = new InitializeCluster(
                new RequestId("r"),
                new ClusterId("c"),
                new NodeId("n"),
                1,
                "host",
                "192.0.2.1",
                Node.Availability.ACTIVE,
                List.of(Subnet.parse("10.0.0.0/8").orElseThrow()),
                24,
                5,
                Duration.ofSeconds(5),
                Authority.create(NOW).trust(Trust.CERTIFICATE_LIFE),
                Optional.empty(),
                ClusterSettings.DATA_PATH_PORT,
                ClusterSettings.DATA_PATH_RANGE,
                0);
        return request.plan(state, new Request.Context(NOW, () -> "id"));
    }

    /** A restarted daemon knows its cluster only after it has read its log, and a request may arrive before that. */
    @Test
    void aLogWithAClusterInItRefusesAnotherAsItsNodeDoes() {
        var founded = ClusterState.EMPTY;
        if (plan(founded) instanceof Request.Planned.Accepted<Boolean> accepted) {
            for (var change : accepted.changes()) {
                founded = founded.with(change);
            }
        }
        assertThat(plan(founded))
                .isEqualTo(new Request.Planned.Refused<Boolean>(
                        RequestError.of(RequestError.Kind.ALREADY_EXISTS, InitializeCluster.ALREADY_MEMBER)));
    }
}
