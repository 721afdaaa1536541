package io.stackctl.node.control.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.inprocess.InProcessChannelBuilder;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.store.transport.PeerChannels;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ElectedLeaderTest {
    private static final NodeId SELF = new NodeId("m1");
    private static final NodeId OTHER = new NodeId("m2");
    private static final int CHECKS = 3;

    private final AtomicInteger checks = new AtomicInteger();

    /** Reports no leader for the first few polls, and then the winner. */
    private Supplier<Optional<NodeId>> elected(NodeId winner) {
        return () -> checks.incrementAndGet() > CHECKS ? Optional.of(winner) : Optional.empty();
    }

    @Test
    void thePathToTheOneThatIsElectedIsWaitedFor() throws Exception {
        var path = InProcessChannelBuilder.forName("m2").build();
        PeerChannels channels = node -> node.equals(OTHER) ? Optional.of(path) : Optional.empty();
        assertThat(new ElectedLeader(SELF, elected(OTHER), channels, () -> {}).await())
                .contains(path);
        path.shutdownNow();
    }

    @Test
    void aManagerThatIsElectedItselfWaitsForNoOtherLeader() throws Exception {
        assertThat(new ElectedLeader(SELF, elected(SELF), PeerChannels.NONE, () -> {}).await())
                .isEmpty();
        assertThat(checks).hasValue(CHECKS + 1);
    }
}
