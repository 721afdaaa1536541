package io.stackctl.node.control.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.probe.ConnectivityProber;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Platform;
import io.stackctl.wire.proto.NodePathMessage;
import io.stackctl.wire.proto.ProbeNodesReply;
import io.stackctl.wire.proto.ProbeRequest;
import io.stackctl.wire.proto.ProbedNodeMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Runs the managers' side against real node probers, all on one host. */
class ConnectivityCheckTest {
    private static final Ipv4Address HERE = Ipv4Address.parse("127.0.0.1").orElseThrow();

    private final Map<NodeId, ConnectivityProber> probers = new ConcurrentHashMap<>();
    private final AtomicReference<ConnectivityCheck> survey = new AtomicReference<>();
    private ClusterState state =
            ClusterState.EMPTY.with(new Change.PutSettings(ClusterSettings.INITIAL.withFormat(Feature.MINIMUM_FORMAT)));

    private static NodeId id(String name) {
        return new NodeId(name);
    }

    private void node(String name, int formats, boolean responses) {
        var description = new Node.Description(
                name, new Platform("linux", "x86_64"), 1, 1, Immutable.emptyMap(), formats, Optional.empty());
        var node = new Node(
                id(name),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(Node.State.READY, "", "127.0.0.1:1"),
                Instant.EPOCH,
                Instant.EPOCH);
        state = state.with(new Change.PutNode(node.with(HERE)));
        if (responses) {
            probers.put(id(name), new ConnectivityProber(id(name), 0, _ -> Optional.empty()));
        }
    }

    private boolean send(NodeId node, ProbeRequest request) {
        var prober = Optional.ofNullable(probers.get(node));
        prober.ifPresent(there -> Thread.startVirtualThread(() -> survey.get().accept(there.probe(request), node)));
        return prober.isPresent();
    }

    private ProbeNodesReply run(Optional<NodeId> only) throws InterruptedException {
        survey.set(new ConnectivityCheck(this::send, () -> "probe-of-the-test"));
        return survey.get().run(state, only);
    }

    private static List<String> paths(ProbeNodesReply reply) {
        return reply.getPathsList().stream()
                .map(path -> path.getFrom() + " " + path.getTo())
                .sorted()
                .toList();
    }

    @Test
    void eachNodeTriesItsPathToEachOther() throws Exception {
        node("a", Feature.MINIMUM_FORMAT, true);
        node("b", Feature.MINIMUM_FORMAT, true);
        node("c", Feature.MINIMUM_FORMAT, true);
        node("old", 1, true);
        var reply = run(Optional.empty());

        assertThat(paths(reply)).containsExactly("a b", "a c", "b a", "b c", "c a", "c b");
        assertThat(reply.getPathsList())
                .allMatch(path -> path.getTunnel() && path.getDatagrams() && path.getArrives())
                .extracting(NodePathMessage::getStreamProblem)
                .containsOnly("");
        assertThat(reply.getNodesList())
                .extracting(ProbedNodeMessage::getProblem)
                .containsOnly("");
    }

    @Test
    void oneThatIsSilentIsNamedAndKeepsNothing() throws Exception {
        node("a", Feature.MINIMUM_FORMAT, true);
        node("b", Feature.MINIMUM_FORMAT, false);
        var reply = run(Optional.empty());

        assertThat(paths(reply)).containsExactly("a b");
        assertThat(reply.getPaths(0).getTunnel()).isFalse();
        assertThat(reply.getNodesList())
                .extracting(ProbedNodeMessage::getProblem)
                .containsExactly("", "its daemon did not respond to the connectivity check");
    }

    @Test
    void aSingleNodeIsTriedByAFewOthers() throws Exception {
        for (var name : List.of("a", "b", "c", "d", "e")) {
            node(name, Feature.MINIMUM_FORMAT, true);
        }
        assertThat(paths(run(Optional.of(id("e"))))).containsExactly("a e", "b e", "c e", "e a", "e b", "e c");
        assertThat(paths(run(Optional.of(id("gone"))))).isEmpty();
    }
}
