package io.stackctl.node.control.probe;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.dataplane.rules.ClientPath;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.spec.PortSpec;
import io.stackctl.wire.PortCodec;
import io.stackctl.wire.proto.BlockedPortMessage;
import io.stackctl.wire.proto.FirewallBlockMessage;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.HostReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Asks the nodes which routing mesh ports their firewalls block. Host-mode ports bypass those rules. */
final class FirewallCheck {
    /** Maximum nodes named for one port. */
    private static final int MAX_LISTED = 32;

    private record ServicePort(String service, PortSpec port) {}

    private final ClusterState state;
    private final List<ServicePort> ports = new ArrayList<>();

    FirewallCheck(ClusterState state) {
        this.state = state;
    }

    void add(String service, List<PortSpec> published) {
        for (var port : published) {
            if (port.mode() == PortSpec.PublishMode.INGRESS
                    && port.published().isPresent()
                    && ports.size() < SurveyLimits.MAX_PORTS) {
                ports.add(new ServicePort(service, port));
            }
        }
    }

    HostQuery query() {
        return HostQuery.newBuilder()
                .addAllMeshPorts(ports.stream()
                        .map(entry -> PortCodec.toMessage(entry.port()))
                        .toList())
                .build();
    }

    /** Queries only the nodes whose input rules apply to the ports, so that other clusters do not wait. */
    List<String> warnings(HostSurvey survey) throws InterruptedException {
        if (ports.isEmpty()) {
            return List.of();
        }
        var query = query();
        boolean alwaysProxied = ports.stream().anyMatch(entry -> entry.port().proxyProtocol());
        var queries = state.nodes()
                .values()
                .filter(node -> alwaysProxied || isInProxyMode(node))
                .collect(Collectors.toMap(Node::id, _ -> query));
        return findings(survey.query(queries, SurveyLimits.FIREWALL_CHECK_TIMEOUT)).stream()
                .map(blocked -> blocked.getProblem() + "; " + blocked.getRemedy())
                .toList();
    }

    private static boolean isInProxyMode(Node node) {
        return node.description()
                .dataPath()
                .filter(path -> path.ports().equals(ClientPath.PROXY.text()))
                .isPresent();
    }

    /** Returns one finding for each port and command, from the responses to {@link #query}. */
    List<BlockedPortMessage> findings(Map<NodeId, HostReport> reports) {
        var hosts = new LinkedHashMap<FirewallBlockMessage, SortedSet<String>>();
        reports.forEach((node, report) -> {
            var host = state.nodes().get(node).orElseThrow().description().hostname();
            for (var block : report.getBlockedList()) {
                if (block.getIndex() >= 0 && block.getIndex() < ports.size()) {
                    hosts.computeIfAbsent(block, _ -> new TreeSet<>()).add(host);
                }
            }
        });
        return hosts.entrySet().stream()
                .limit(ProbeLimits.MAX_BLOCKED_PORTS)
                .map(entry -> describe(entry.getKey(), entry.getValue()))
                .toList();
    }

    private BlockedPortMessage describe(FirewallBlockMessage block, SortedSet<String> hosts) {
        var entry = ports.get(block.getIndex());
        int more = hosts.size() - MAX_LISTED;
        var names = hosts.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more nodes" : "");
        return BlockedPortMessage.newBuilder()
                .setProblem("service %s: the firewall on %s blocks published port %d/%s%s"
                        .formatted(
                                entry.service(),
                                names,
                                entry.port().published().orElseThrow(),
                                entry.port().protocol().name().toLowerCase(Locale.ROOT),
                                block.getExceptTrusted() ? ", except from sources that may reach every port" : ""))
                .setRemedy("to open it, run on " + (hosts.size() == 1 ? "that node: " : "those nodes: ")
                        + block.getCommand())
                .build();
    }
}
