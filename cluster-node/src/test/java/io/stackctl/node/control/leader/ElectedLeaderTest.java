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
    private static final int LOOKS = 3;

    private final AtomicInteger looks = new AtomicInteger();

    /** Reports no leader for the first few polls, and then the winner. */
    private Supplier<Optional<NodeId>> elected(NodeId winner) {
        return () -> looks.incrementAndGet() > LOOKS ? Optional.of(winner) : Optional.empty();
    }

    @Test
    void theWayToTheOneThatIsElectedIsWaitedFor() throws Exception {
        var way = InProcessChannelBuilder.forName("m2").build();
        PeerChannels channels = node -> node.equals(OTHER) ? Optional.of(way) : Optional.empty();
        assertThat(new ElectedLeader(SELF, elected(OTHER), channels, () -> {}).await())
                .contains(way);
        way.shutdownNow();
    }

    @Test
    void aManagerThatIsElectedItselfWaitsForNobodyElse() throws Exception {
        assertThat(new ElectedLeader(SELF, elected(SELF), PeerChannels.NONE, () -> {}).await())
                .isEmpty();
        assertThat(looks).hasValue(LOOKS + 1);
    }
}
