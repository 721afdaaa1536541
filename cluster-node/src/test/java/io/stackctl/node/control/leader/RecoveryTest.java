package io.stackctl.node.control.leader;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryTest {
    /** The only voter. {@code gone} lists the managers that the recovery excluded. */
    private record Alone(List<String> gone) implements Quorum {
        @Override
        public Optional<Peer> leader() {
            return Optional.empty();
        }

        @Override
        public List<Peer> voters() {
            return List.of(new Peer(new NodeId("m1"), 1));
        }

        @Override
        public List<Peer> possibleVoters() {
            return voters();
        }

        @Override
        public boolean wasRemovedByRecovery(Peer other) {
            return gone.contains(other.node().value());
        }

        @Override
        public List<Peer> responsiveVoters() {
            return voters();
        }

        @Override
        public ChangeResult add(Peer voter, Duration limit) {
            throw new AssertionError("no voter should be added");
        }

        @Override
        public ChangeResult remove(Peer voter, Duration limit) {
            throw new AssertionError("no voter should be removed");
        }

        @Override
        public boolean transferLeadership(Duration limit) {
            return false;
        }

        @Override
        public ChangeResult forceSingleVoter() {
            throw new AssertionError("the manager is already the only voter");
        }

        @Override
        public boolean awaitFresh(Duration limit) {
            return true;
        }

        @Override
        public boolean confirmLeadership(Duration limit) {
            return true;
        }
    }

    private static ClusterState managers(String... names) {
        var state = ClusterState.EMPTY;
        for (var name : names) {
            state = state.with(new Change.PutNode(NodeBuilder.node(name, 0, Instant.EPOCH)));
        }
        return state;
    }

    @Test
    void oneThatEndedInItsMiddleCanBeDoneAgain() {
        var recovery = new Recovery(() -> Optional.of(new Alone(List.of("m2", "m3"))), () -> managers("m1", "m2"));
        assertThatCode(recovery::becomeSoleVoter).doesNotThrowAnyException();
    }

    @Test
    void aManagerThatDecidesAloneHasNothingToRecover() {
        var recovery = new Recovery(() -> Optional.of(new Alone(List.of("m2"))), () -> managers("m1", "m4"));
        assertThatThrownBy(recovery::becomeSoleVoter).hasMessageContaining("there is nothing to recover");
    }
}
