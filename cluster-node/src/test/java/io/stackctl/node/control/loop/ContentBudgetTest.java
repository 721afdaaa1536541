package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.node.control.request.JoinNode;
import io.stackctl.node.control.request.NodeRequests;
import io.stackctl.plan.Consent;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ContentBudgetTest {
    private static final ContentBudget BUDGET = new ContentBudget(3 << 20);

    private static Change config(String name, int size) {
        return new Change.PutConfig(new StoredConfig(
                new ConfigId(name),
                Optional.empty(),
                name,
                new ContentVersion("v"),
                Immutable.emptyMap(),
                Bytes.of(new byte[size]),
                Instant.EPOCH));
    }

    @Test
    void whatDoesNotFitIsRefusedWithTheRemedy() {
        var state = ClusterState.EMPTY.with(config("a", 2 << 20));
        assertThat(BUDGET.refusal(state, List.of(config("b", 1 << 20)))).isEmpty();
        assertThat(BUDGET.refusal(state, List.of(config("b", 2 << 20))).map(RequestError::message))
                .hasValueSatisfying(sentence -> assertThat(sentence)
                        .contains("would use 4 MiB")
                        .contains("have room for only 3 MiB")
                        .contains("remove unused secrets or configs"));
    }

    private static Node node(String hostname, Node.Role role, long heapBytes) {
        var description = new Node.Description(
                hostname,
                new Platform("", ""),
                0,
                0,
                Immutable.emptyMap(),
                1,
                Optional.empty(),
                heapBytes,
                Optional.empty(),
                false,
                HostNetworks.NONE,
                List.of(),
                "",
                "",
                List.of(),
                List.of());
        return new Node(
                new NodeId(hostname),
                1,
                role,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(Node.State.READY, "", "192.0.2.1:2377"),
                Instant.EPOCH,
                Instant.EPOCH);
    }

    @Test
    void theManagerWithTheLeastMemoryCountsAndIsNamed() {
        var state = ClusterState.EMPTY.with(List.of(
                config("a", 1 << 20),
                new Change.PutNode(node("small", Node.Role.MANAGER, 8 << 20)),
                new Change.PutNode(node("older", Node.Role.MANAGER, 0)),
                new Change.PutNode(node("worker", Node.Role.WORKER, 1 << 20))));
        assertThat(BUDGET.refusal(state, List.of(config("b", 1 << 20)))).isEmpty();
        assertThat(BUDGET.refusal(state, List.of(config("b", 3 << 19))).map(RequestError::message))
                .hasValueSatisfying(sentence ->
                        assertThat(sentence).contains("manager small has").contains("the daemon on small more memory"));
    }

    @Test
    void aHostThatHasNoRoomForWhatIsThereCannotBecomeAManager() {
        var state = ClusterState.EMPTY.with(List.of(
                config("a", 2 << 20),
                new Change.PutNode(node("small", Node.Role.WORKER, 4 << 20)),
                new Change.PutNode(node("large", Node.Role.WORKER, 8 << 20))));
        assertThat(promotion(state, "large")).isInstanceOf(Request.Planned.Accepted.class);
        assertThat(promotion(state, "small"))
                .isInstanceOfSatisfying(
                        Request.Planned.Refused.class,
                        refused -> assertThat(refused.refusal().message())
                                .contains("small has room for only 1 MiB")
                                .contains("give its daemon more memory"));
        assertThat(join(state, Node.Role.MANAGER)).isInstanceOf(Request.Planned.Refused.class);
        assertThat(join(state, Node.Role.WORKER)).isInstanceOf(Request.Planned.Accepted.class);
    }

    private static Request.Planned<?> promotion(ClusterState state, String node) {
        return new NodeRequests.Update(
                        new RequestId("r"),
                        node,
                        Optional.empty(),
                        Optional.of(Node.Role.MANAGER),
                        Map.of(),
                        List.of(),
                        false,
                        new TreeSet<>())
                .plan(state, new Request.Context(Instant.EPOCH, new RandomIds()));
    }

    private static Request.Planned<?> join(ClusterState state, Node.Role role) {
        return new JoinNode(
                        new RequestId("r"),
                        new NodeId("new"),
                        role,
                        Node.Availability.ACTIVE,
                        "new",
                        "192.0.2.2:2377",
                        4 << 20,
                        "",
                        Consent.NONE)
                .plan(state, new Request.Context(Instant.EPOCH, new RandomIds()));
    }

    @Test
    void aClusterThatIsFullStillTakesWhatBringsNoContent() {
        var state = ClusterState.EMPTY.with(config("a", 4 << 20));
        assertThat(BUDGET.refusal(state, List.of(new Change.RemoveConfig(new ConfigId("a")))))
                .isEmpty();
    }
}
