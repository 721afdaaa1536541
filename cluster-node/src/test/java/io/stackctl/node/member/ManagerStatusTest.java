package io.stackctl.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.wire.proto.DaemonStatusReply;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ManagerStatusTest {
    @Test
    void theClusterIsAsOldAsItsOldestNode() {
        var state = ClusterState.EMPTY
                .with(new Change.PutNode(NodeBuilder.node("a-joined", 0, Instant.ofEpochSecond(900))))
                .with(new Change.PutNode(NodeBuilder.node("b-founder", 0, Instant.ofEpochSecond(100))));
        var reply = DaemonStatusReply.newBuilder();

        ManagerStatus.add(reply, state);

        assertThat(reply.getClusterCreatedAt()).isEqualTo(TimeUnit.SECONDS.toNanos(100));
    }
}
