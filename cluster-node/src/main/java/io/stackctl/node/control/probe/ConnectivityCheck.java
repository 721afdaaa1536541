package io.stackctl.node.control.probe;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.wire.proto.NodePathMessage;
import io.stackctl.wire.proto.ProbeEnd;
import io.stackctl.wire.proto.ProbeListen;
import io.stackctl.wire.proto.ProbeNodesReply;
import io.stackctl.wire.proto.ProbePaths;
import io.stackctl.wire.proto.ProbeReport;
import io.stackctl.wire.proto.ProbeRequest;
import io.stackctl.wire.proto.ProbeTargetMessage;
import io.stackctl.wire.proto.ProbedNodeMessage;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/* The lock allows one check at a time, because each node has only one probe responder. */
/**
 * Coordinates a connectivity check: asks the nodes to test the network paths between them, and combines the results.
 */
public final class ConnectivityCheck {
    /** Sends requests over node sessions. */
    public interface Sessions {
        /** Returns false if the node has no session. */
        boolean send(NodeId node, ProbeRequest request) throws InterruptedException;
    }

    private final Sessions sessions;
    private final Ids ids;
    private final ReentrantLock checkLock = new ReentrantLock();
    private final ConcurrentMap<String, CompletableFuture<ProbeReport>> pendingReports = new ConcurrentHashMap<>();

    public ConnectivityCheck(Sessions sessions, Ids ids) {
        this.sessions = sessions;
        this.ids = ids;
    }

    /**
     * Accepts a node's response.
     *
     * @param from the sender, as identified by its certificate
     */
    public void accept(ProbeReport report, NodeId from) {
        var waiting = pendingReports.remove(key(report.getId(), from));
        if (waiting != null && report.getNodeId().equals(from.value())) {
            waiting.complete(report);
        }
    }

    private static String key(String probe, NodeId node) {
        return probe + "/" + node;
    }

    /**
     * Runs a connectivity check, which takes several seconds.
     *
     * @param onlyNode test only the paths from and to this node; empty to test among all nodes
     */
    public ProbeNodesReply run(ClusterState state, Optional<NodeId> onlyNode) throws InterruptedException {
        checkLock.lockInterruptibly();
        try {
            return new Survey(ids.next(), pairs(checkableNodes(state), onlyNode))
                    .run()
                    .setPort(state.settings().dataPathPort())
                    .setWireguardPort(state.settings().wireguardPort())
                    .build();
        } finally {
            checkLock.unlock();
        }
    }

    /** Returns the nodes that are ready and support connectivity checks. */
    private static List<Node> checkableNodes(ClusterState state) {
        return state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.READY
                        && node.description().maxLogFormat() >= state.settings().format())
                .toList();
    }

    private record Pair(Node from, Node to) {}

    /**
     * Chooses the network paths to test. Each node tests the nodes after it in {@code members}, as many as the limits
     * allow, wrapping around at the end of the list.
     */
    private static List<Pair> pairs(List<Node> members, Optional<NodeId> onlyNode) {
        int count = members.size();
        var pairs = new ArrayList<Pair>();
        int targetsPerNode = Math.min(
                Math.min(count - 1, SurveyLimits.MAX_TARGETS_PER_NODE),
                Math.max(1, SurveyLimits.MAX_NETWORK_PATHS / Math.max(1, count)));
        for (int index = 0; index < count; index++) {
            for (int step = 1; step <= targetsPerNode && onlyNode.isEmpty(); step++) {
                pairs.add(new Pair(members.get(index), members.get((index + step) % count)));
            }
        }
        members.stream()
                .filter(node -> onlyNode.equals(Optional.of(node.id())))
                .forEach(node -> members.stream()
                        .filter(other -> !other.equals(node))
                        .limit(SurveyLimits.SINGLE_NODE_CHECK_TARGETS)
                        .forEach(other -> pairs.addAll(List.of(new Pair(node, other), new Pair(other, node)))));
        return pairs;
    }

    /** A single connectivity check. */
    private final class Survey {
        private final String id;
        private final List<Pair> pairs;
        private final Map<NodeId, Node> nodes = new TreeMap<>();

        Survey(String id, List<Pair> pairs) {
            this.id = id;
            this.pairs = pairs;
            pairs.forEach(pair -> {
                nodes.put(pair.from.id(), pair.from);
                nodes.put(pair.to.id(), pair.to);
            });
        }

        ProbeNodesReply.Builder run() throws InterruptedException {
            var members = ProbeListen.newBuilder();
            nodes.values().forEach(node -> node.transit().ifPresent(address -> members.addMembers(address.bits())));
            var responders = query(
                    node -> node.transit().isPresent()
                            ? Optional.of(request(node).setListen(members).build())
                            : Optional.empty(),
                    SurveyLimits.RESPONDER_TIMEOUT);
            var pathReports = query(
                    node -> Optional.of(
                            request(node).setPaths(targets(node, responders)).build()),
                    SurveyLimits.PATH_PROBE_TIMEOUT);
            var endReports = query(
                    node -> responders.containsKey(node.id())
                            ? Optional.of(request(node)
                                    .setEnd(ProbeEnd.getDefaultInstance())
                                    .build())
                            : Optional.empty(),
                    SurveyLimits.RESPONDER_TIMEOUT);
            var reply = ProbeNodesReply.newBuilder();
            nodes.values()
                    .forEach(node -> reply.addNodes(ProbedNodeMessage.newBuilder()
                            .setNodeId(node.id().value())
                            .setHostname(node.description().hostname())
                            .setProblem(problem(node, responders, pathReports))));
            pathReports
                    .values()
                    .forEach(report -> report.getPathsList()
                            .forEach(path ->
                                    reply.addPaths(path.toBuilder().setArrives(packetsArrive(path, endReports)))));
            return reply;
        }

        private String problem(Node node, Map<NodeId, ProbeReport> responders, Map<NodeId, ProbeReport> pathReports) {
            if (!pathReports.containsKey(node.id())) {
                return "its daemon did not respond to the connectivity check";
            }
            return node.transit().isEmpty()
                    ? "it has no tunnel to the other nodes"
                    : Optional.ofNullable(responders.get(node.id()))
                            .map(ProbeReport::getProblem)
                            .orElse("its daemon did not respond to the connectivity check");
        }

        private boolean packetsArrive(NodePathMessage path, Map<NodeId, ProbeReport> endReports) {
            var from =
                    Optional.ofNullable(nodes.get(new NodeId(path.getFrom()))).flatMap(Node::transit);
            var targetReport = Optional.ofNullable(endReports.get(new NodeId(path.getTo())));
            return path.getDatagrams()
                    || (from.isPresent()
                            && targetReport
                                    .map(report -> report.getSendersList()
                                            .contains(from.get().bits()))
                                    .orElse(false));
        }

        private ProbeRequest.Builder request(Node node) {
            var request = ProbeRequest.newBuilder().setId(id);
            node.transit().ifPresent(address -> request.setOwn(address.bits()));
            return request;
        }

        private ProbePaths targets(Node from, Map<NodeId, ProbeReport> responders) {
            var targets = ProbePaths.newBuilder();
            pairs.stream().filter(pair -> pair.from.equals(from)).map(Pair::to).forEach(to -> {
                var target = ProbeTargetMessage.newBuilder().setNodeId(to.id().value());
                if (from.role() == Node.Role.MANAGER || to.role() == Node.Role.MANAGER) {
                    target.setDaemon(to.status().address());
                }
                var responder = responders.get(to.id());
                if (responder != null && from.transit().isPresent()) {
                    to.transit()
                            .ifPresent(address -> target.setAddress(address.bits())
                                    .setUdpPort(responder.getUdpPort())
                                    .setTcpPort(responder.getTcpPort()));
                }
                targets.addTargets(target);
            });
            return targets.build();
        }

        /** Queries all nodes in parallel and returns the responses that arrived in time. */
        private Map<NodeId, ProbeReport> query(Function<Node, Optional<ProbeRequest>> query, Duration timeout)
                throws InterruptedException {
            var pending = new TreeMap<NodeId, CompletableFuture<ProbeReport>>();
            for (var node : nodes.values()) {
                var request = query.apply(node);
                if (request.isPresent()) {
                    var result = new CompletableFuture<ProbeReport>();
                    pendingReports.put(key(id, node.id()), result);
                    if (sessions.send(node.id(), request.get())) {
                        pending.put(node.id(), result);
                    }
                }
            }
            var results = new TreeMap<NodeId, ProbeReport>();
            var deadline = Deadline.after(timeout);
            for (var entry : pending.entrySet()) {
                try {
                    results.put(entry.getKey(), entry.getValue().get(deadline.remainingNanos(), TimeUnit.NANOSECONDS));
                } catch (TimeoutException silent) {
                    // The node is omitted here and reported as not responding.
                } catch (ExecutionException impossible) {
                    throw new IllegalStateException("a response future never completes exceptionally", impossible);
                }
            }
            nodes.keySet().forEach(node -> pendingReports.remove(key(id, node)));
            return results;
        }
    }
}
