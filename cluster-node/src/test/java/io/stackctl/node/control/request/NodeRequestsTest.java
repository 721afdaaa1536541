package io.stackctl.node.control.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.Request;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeRequestsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final SortedSet<NodeId> responding = new TreeSet<>();
    private ClusterState state = ClusterState.EMPTY;

    private void node(String id, Node.Role role, Node.State reached) {
        node(id, id, role, reached);
    }

    private void node(String id, String host, Node.Role role, Node.State reached) {
        var description =
                new Node.Description(host, new Platform("", ""), 0, 0, Immutable.emptyMap(), 1, Optional.empty());
        state = state.with(new Change.PutNode(new Node(
                new NodeId(id),
                1,
                role,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(reached, "", ""),
                NOW,
                NOW)));
    }

    private <T> Request.Planned<T> plan(Request<T> request) {
        return request.plan(state, new Request.Context(NOW, () -> "id"));
    }

    private Request.Planned<NodeRequests.UpdateResult> demote(String node, boolean force) {
        return plan(demotion(node, force));
    }

    private NodeRequests.Update demotion(String node, boolean force) {
        return new NodeRequests.Update(
                new RequestId("r"),
                node,
                Optional.empty(),
                Optional.of(Node.Role.WORKER),
                Map.of(),
                List.of(),
                force,
                responding);
    }

    private static String refusal(Request.Planned<?> planned) {
        return planned instanceof Request.Planned.Refused<?>(var why) ? why.message() : "";
    }

    /**
     * One letter per manager: u is up, d is down, s is unresponsive but not yet marked down. The first manager is
     * demoted.
     */
    @ParameterizedTest
    @CsvSource({
        "uu,    true",
        "uuu,   true",
        "duu,   true",
        "uuuuu, true",
        "uuuud, true",
        "uuudd, false",
        "uud,   false",
        "ud,    false",
        "duuu,  true",
        "dduu,  true",
        "dddu,  false",
        "u,     false",
        "uus,   false",
        "suu,   true",
        "uuuss, false",
        "uuuus, true"
    })
    void aManagerIsDemotedWhenThoseThatAreLeftCanDecide(String managers, boolean allowed) {
        for (int i = 0; i < managers.length(); i++) {
            node("m" + i, Node.Role.MANAGER, managers.charAt(i) == 'd' ? Node.State.DOWN : Node.State.READY);
            if (managers.charAt(i) == 'u') {
                responding.add(new NodeId("m" + i));
            }
        }
        node("w", Node.Role.WORKER, Node.State.READY);
        assertThat(demote("m0", false) instanceof Request.Planned.Accepted<NodeRequests.UpdateResult>)
                .isEqualTo(allowed);
        boolean others = managers.length() > 1;
        assertThat(demote("m0", true) instanceof Request.Planned.Accepted<NodeRequests.UpdateResult>)
                .isEqualTo(others);
    }

    /** The node's old Raft log is deleted or about to be, so the old voter must never count again. */
    @Test
    void eachPromotionMakesAnotherVoter() {
        node("m0", Node.Role.MANAGER, Node.State.READY);
        node("m1", Node.Role.MANAGER, Node.State.READY);
        node("m2", Node.Role.MANAGER, Node.State.READY);
        responding.addAll(state.nodes().keys().toList());
        for (var role : List.of(Node.Role.MANAGER, Node.Role.WORKER, Node.Role.MANAGER, Node.Role.MANAGER)) {
            accept(new NodeRequests.Update(
                    new RequestId("r"),
                    "m2",
                    Optional.empty(),
                    Optional.of(role),
                    Map.of(),
                    List.of(),
                    false,
                    responding));
        }
        assertThat(state.nodes().get(new NodeId("m2")).map(Node::incarnation)).contains(3);
        assertThat(state.nodes().get(new NodeId("m1")).map(Node::incarnation)).contains(1);
    }

    private void accept(Request<?> request) {
        if (plan(request) instanceof Request.Planned.Accepted<?>(var changes, var _)) {
            state = state.with(changes);
        }
    }

    @Test
    void theRefusalsAreDockers() {
        node("m0", Node.Role.MANAGER, Node.State.READY);
        assertThat(refusal(demote("m0", false))).isEqualTo("attempting to demote the last manager of the swarm");
        node("m1", Node.Role.MANAGER, Node.State.DOWN);
        assertThat(refusal(demote("m0", false)))
                .isEqualTo("can't remove member from the raft: this would result in a loss of quorum");
        assertThat(refusal(plan(new NodeRequests.Remove(new RequestId("r"), "m1", true))))
                .contains("It must be demoted to worker before removal");
    }

    /** A manager has the CA key on its disk, so it can issue itself certificates. */
    @Test
    void aRemovedManagerIsRememberedForGoodAndTheListStaysShort() {
        node("m0", Node.Role.MANAGER, Node.State.READY);
        node("m1", Node.Role.MANAGER, Node.State.DOWN);
        accept(demotion("m1", true));
        accept(new NodeRequests.Remove(new RequestId("r"), "m1", true));
        for (int number = 0; number < 1000; number++) {
            node("w" + number, Node.Role.WORKER, Node.State.DOWN);
            accept(new NodeRequests.Remove(new RequestId("r"), "w" + number, true));
        }
        var years = NOW.plus(Duration.ofDays(20 * 365));
        var removed = state.settings()
                .withRemovedNode(new NodeId("w"), years.plusSeconds(1), years)
                .removedNodes();
        assertThat(removed).containsOnlyKeys(new NodeId("m1"), new NodeId("w"));
        assertThat(state.settings().removedNodes()).hasSizeLessThanOrEqualTo(500);
    }

    @Test
    void aRemovedNodeIsRememberedForAsLongAsItsCertificateMayHold() {
        node("w1", Node.Role.WORKER, Node.State.DOWN);
        state = state.with(new Change.PutSettings(
                state.settings().withRemovedNode(new NodeId("long-ago"), NOW.minusSeconds(1), Instant.EPOCH)));

        var planned = plan(new NodeRequests.Remove(new RequestId("r"), "w1", false));

        assertThat(planned).isInstanceOfSatisfying(Request.Planned.Accepted.class, accepted -> {
            @SuppressWarnings("unchecked")
            var changes = (List<Change>) accepted.changes();
            var after = state.with(changes);
            assertThat(after.nodes().isEmpty()).isTrue();
            assertThat(after.settings().removedNodes()).containsOnlyKeys(new NodeId("w1"));
            assertThat(after.settings().removedNodes().get(new NodeId("w1")))
                    .isAfterOrEqualTo(NOW.plus(Trust.CERTIFICATE_LIFE))
                    .isBefore(NOW.plus(Trust.CERTIFICATE_LIFE).plus(Duration.ofDays(1)));
        });
    }

    /** A host that lost its disk and rejoined has a stale node entry next to the live one. */
    @Test
    void nothingGuessesWhichOfTwoNodesWithOneNameIsMeant() {
        node("abc1", "w1", Node.Role.WORKER, Node.State.READY);
        node("abd2", "w1", Node.Role.WORKER, Node.State.DOWN);
        var choice =
                " is ambiguous (2 matches found): abc1 (w1, worker, ready), abd2 (w1, worker, down); specify the node by its ID";

        assertThat(refusal(plan(new NodeRequests.Remove(new RequestId("r"), "w1", true))))
                .isEqualTo("node w1" + choice);
        assertThat(refusal(demote("w1", false))).isEqualTo("node w1" + choice);
        assertThat(refusal(demote("ab", false))).isEqualTo("node ab" + choice);
        assertThat(refusal(demote("w2", false))).isEqualTo("node w2 not found");
        accept(new NodeRequests.Remove(new RequestId("r"), "abd", false));
        assertThat(state.nodes().keys()).containsExactly(new NodeId("abc1"));
    }
}
