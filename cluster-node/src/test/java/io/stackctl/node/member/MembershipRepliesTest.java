package io.stackctl.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembershipRepliesTest {
    @Test
    void managersThatAreGoneAreNamedByTheirHostAndMoreWhereHostsShareOne() {
        var stayed = ClusterState.EMPTY.with(new Change.PutNode(node("a", "vm")));
        var dropped = List.of(node("b", "vm"), node("c", "mars"));
        assertThat(MembershipReplies.names(dropped, stayed)).containsExactly("vm (b at b:2377)", "mars");
    }

    private static Node node(String id, String hostname) {
        var description =
                new Node.Description(hostname, new Platform("", ""), 0, 0, Immutable.emptyMap(), 1, Optional.empty());
        return new Node(
                new NodeId(id),
                1,
                Node.Role.MANAGER,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(Node.State.DOWN, "", id + ":2377"),
                Instant.EPOCH,
                Instant.EPOCH);
    }
}
