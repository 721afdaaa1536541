package io.stackctl.node.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class UnknownNodeErrorsTest {
    private static final NodeId MANAGER = new NodeId("manager3");

    @Test
    void aForwardedCallIsRetriedUnlessItsManagerIsKnownToBeRemoved() {
        var replaying = ClusterState.EMPTY;
        var removed = replaying.with(
                new Change.PutSettings(replaying.settings().withRemovedNode(MANAGER, Instant.MAX, Instant.EPOCH)));

        assertThat(UnknownNodeErrors.refusalOfForwardedCall(MANAGER, replaying)
                        .getStatus()
                        .getCode())
                .isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(UnknownNodeErrors.refusalOfForwardedCall(MANAGER, removed))
                .hasMessageContaining("was removed from swarm");
    }

    @Test
    void theFirstNodeIsNotCalledRemovedBeforeItsClusterExists() {
        assertThat(UnknownNodeErrors.refusal(MANAGER, ClusterState.EMPTY))
                .hasMessage("UNAVAILABLE: the cluster is still being initialized");
    }
}
