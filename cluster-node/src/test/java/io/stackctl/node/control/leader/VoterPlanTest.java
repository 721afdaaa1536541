package io.stackctl.node.control.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.store.Peer;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VoterPlanTest {
    private static final Peer A = new Peer(new NodeId("a"), 1);
    private static final Peer B = new Peer(new NodeId("b"), 1);
    private static final Peer C = new Peer(new NodeId("c"), 1);

    private ClusterState state = ClusterState.EMPTY;

    private void node(Peer peer, Node.Role role) {
        node(peer, role, Feature.MINIMUM_FORMAT);
    }

    private void node(Peer peer, Node.Role role, int format) {
        state = state.with(new Change.PutNode(new Node(
                peer.node(),
                peer.incarnation(),
                role,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                new Node.Description(
                        peer.toString(),
                        new Platform("x86_64", "linux"),
                        1,
                        1,
                        Immutable.emptyMap(),
                        format,
                        Optional.empty()),
                new Node.NodeStatus(Node.State.READY, "", ""),
                Instant.EPOCH,
                Instant.EPOCH)));
    }

    private Optional<VoterPlan> next(Peer... voters) {
        return VoterPlan.next(state, List.of(voters), A, Set.of());
    }

    @Test
    void managersThatDoNotVoteAreAddedOneAfterTheOther() {
        node(A, Node.Role.MANAGER);
        node(B, Node.Role.MANAGER);
        node(C, Node.Role.MANAGER);
        assertThat(next(A)).contains(new VoterPlan.Add(B));
        assertThat(next(A, B)).contains(new VoterPlan.Add(C));
        assertThat(next(A, B, C)).isEmpty();
    }

    @Test
    void aManagerVotesOnlyOnceItIsKnownToReadTheLog() {
        node(A, Node.Role.MANAGER);
        node(B, Node.Role.MANAGER, 0);
        node(C, Node.Role.MANAGER, 12);

        assertThat(next(A)).isEmpty();
        assertThat(next(A, C)).isEmpty();
    }

    @Test
    void aWorkerAndARemovedNodeVoteNoMore() {
        node(A, Node.Role.MANAGER);
        node(B, Node.Role.WORKER);
        assertThat(next(A, B)).contains(new VoterPlan.Remove(B));
        assertThat(next(A, C)).contains(new VoterPlan.Remove(C));
    }

    @Test
    void theVoterOfADiskThatIsGoneGoesBeforeTheNewOneComes() {
        node(A, Node.Role.MANAGER);
        node(new Peer(B.node(), 2), Node.Role.MANAGER);
        assertThat(next(A, B)).contains(new VoterPlan.Remove(B));
        assertThat(next(A)).contains(new VoterPlan.Add(new Peer(B.node(), 2)));
    }

    /** The leader was demoted and immediately promoted again. */
    @Test
    void aLeaderThatIsToBeAnotherVoterHandsOverFirst() {
        node(new Peer(A.node(), 2), Node.Role.MANAGER);
        node(B, Node.Role.MANAGER);
        assertThat(next(A, B)).contains(new VoterPlan.TransferLeadership());
        assertThat(VoterPlan.next(state, List.of(A, B), B, Set.of())).contains(new VoterPlan.Remove(A));
        assertThat(VoterPlan.next(state, List.of(B), B, Set.of())).contains(new VoterPlan.Add(new Peer(A.node(), 2)));
    }

    @Test
    void aLeaderThatIsToBeNoneHandsOverLast() {
        node(A, Node.Role.WORKER);
        node(B, Node.Role.MANAGER);
        node(C, Node.Role.MANAGER);
        assertThat(next(A, B)).contains(new VoterPlan.Add(C));
        assertThat(next(A, B, C)).contains(new VoterPlan.TransferLeadership());
        assertThat(next(A)).as("no other voter could become the leader").contains(new VoterPlan.Add(B));
    }

    @Test
    void aNewcomerThatDoesNotCatchUpKeepsNoOtherManagerOut() {
        node(A, Node.Role.MANAGER);
        node(B, Node.Role.MANAGER);
        node(C, Node.Role.MANAGER);
        assertThat(VoterPlan.next(state, List.of(A), A, Set.of(B))).contains(new VoterPlan.Add(C));
        assertThat(VoterPlan.next(state, List.of(A, C), A, Set.of(B))).contains(new VoterPlan.Add(B));
    }

    @Test
    void beforeTheStateKnowsItsManagersNothingIsTakenOut() {
        assertThat(next(A)).isEmpty();
        node(B, Node.Role.WORKER);
        assertThat(next(A)).isEmpty();
    }

    @Test
    void aLeaderWithAFullDiskHandsOverToAManagerThatRespondsAndHasSpace() {
        List.of(A, B, C).forEach(peer -> node(peer, Node.Role.MANAGER));
        fill(B);
        assertThat(VoterPlan.successor(state, List.of(A, B, C), A)).isEmpty();

        fill(A);

        assertThat(VoterPlan.successor(state, List.of(A, B, C), A)).contains(C);
        assertThat(VoterPlan.successor(state, List.of(A, B), A)).isEmpty();
    }

    private void fill(Peer peer) {
        var full = new NodeCondition(NodeCondition.Kind.DISK_FULL, Advice.of("full"), Instant.EPOCH);
        var node = state.nodes().get(peer.node()).orElseThrow();
        state = state.with(new Change.PutNode(node.withConditions(List.of(full), Instant.EPOCH)));
    }
}
