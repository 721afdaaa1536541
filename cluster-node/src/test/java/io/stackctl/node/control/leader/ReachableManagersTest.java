package io.stackctl.node.control.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.store.Peer;
import io.stackctl.spec.Platform;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ReachableManagersTest {
    private static final Peer FIRST = new Peer(new NodeId("m1"), 1);
    private static final Peer SECOND = new Peer(new NodeId("m2"), 1);
    private static final ClusterState TWO_MANAGERS =
            ClusterState.EMPTY.with(new Change.PutNode(manager("m1", 1))).with(new Change.PutNode(manager("m2", 1)));

    private static Node manager(String id, int incarnation) {
        return new Node(
                new NodeId(id),
                incarnation,
                Node.Role.MANAGER,
                Node.Availability.ACTIVE,
                new TreeMap<>(),
                new Node.Description(id, new Platform("linux", "x86_64"), 1, 1, new TreeMap<>(), 1, Optional.empty()),
                new Node.NodeStatus(Node.State.READY, "", ""),
                Instant.EPOCH,
                Instant.EPOCH);
    }

    @Test
    void aManagerThatRespondsAsTheVoterThatItWasDoesNotVoteYet() {
        var state = ClusterState.EMPTY
                .with(new Change.PutNode(manager("m1", 1)))
                .with(new Change.PutNode(manager("m2", 2)))
                .with(new Change.PutNode(manager("m3", 2)));
        var responding =
                List.of(new Peer(new NodeId("m1"), 1), new Peer(new NodeId("m2"), 1), new Peer(new NodeId("m3"), 2));
        assertThat(ReachableManagers.currentVoters(responding, state))
                .containsExactly(new NodeId("m1"), new NodeId("m3"));
    }

    /** Traefik inspects a node for each task before it publishes any route. */
    @Test
    void onlyTheFirstCheckWaitsForAManagerThatIsDown() throws Exception {
        var polls = new AtomicInteger();
        var responding = new AtomicReference<>(List.of(FIRST));
        var managers = new ReachableManagers(
                () -> {
                    polls.incrementAndGet();
                    return responding.get();
                },
                Duration.ofHours(1));
        assertThat(managers.unreachable(TWO_MANAGERS)).containsExactly(SECOND.node());

        polls.set(0);
        for (int task = 0; task < 3; task++) {
            assertThat(managers.unreachable(TWO_MANAGERS)).containsExactly(SECOND.node());
        }
        assertThat(polls).hasValue(3);

        responding.set(List.of(FIRST, SECOND));
        assertThat(managers.unreachable(TWO_MANAGERS)).isEmpty();
    }

    @Test
    void aLateResponseIsAwaitedAgainOnceTheSilenceIsForgotten() throws Exception {
        var missedPolls = new AtomicInteger(Integer.MAX_VALUE);
        var managers = new ReachableManagers(
                () -> missedPolls.getAndDecrement() > 0 ? List.of(FIRST) : List.of(FIRST, SECOND), Duration.ZERO);
        assertThat(managers.unreachable(TWO_MANAGERS)).containsExactly(SECOND.node());

        missedPolls.set(1);
        assertThat(managers.unreachable(TWO_MANAGERS)).isEmpty();
    }
}
