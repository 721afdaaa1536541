package io.stackctl.node.control.probe;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.spec.PortSpec;
import io.stackctl.wire.PortCodec;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.ProbeHostsReply;
import io.stackctl.wire.proto.ProbedHostMessage;
import io.stackctl.wire.proto.TakenPortMessage;
import java.util.stream.Collectors;

/** Collects the host checks of all nodes into a report for operators. */
final class HostFindings {
    private HostFindings() {}

    static ProbeHostsReply of(ClusterState state, HostSurvey survey) throws InterruptedException {
        var firewalls = new FirewallCheck(state);
        state.services()
                .values()
                .filter(service -> !service.removing())
                .forEach(service -> firewalls.add(service.name(), service.ports()));
        var query = hostQuery(state).toBuilder().mergeFrom(firewalls.query()).build();
        var reports = survey.query(
                state.nodes().values().collect(Collectors.toMap(Node::id, _ -> query)),
                SurveyLimits.HOST_CHECK_TIMEOUT);
        var reply = ProbeHostsReply.newBuilder().addAllBlockedPorts(firewalls.findings(reports));
        reports.forEach((node, report) -> {
            var host = ProbedHostMessage.newBuilder()
                    .setHostname(
                            state.nodes().get(node).orElseThrow().description().hostname())
                    .addAllTaken(report.getTakenList().stream()
                            .map(TakenPortMessage::getHolder)
                            .toList())
                    .setFirewall(report.getFirewall());
            if (report.hasResticVersion()) {
                host.setResticVersion(report.getResticVersion());
            }
            reply.addHosts(host);
        });
        reply.setDataPathRange(state.settings().dataPathRange().toString());
        return reply.build();
    }

    /**
     * Checks only ingress ports. Host-mode ports are bound by the engine, which would be reported as another program.
     */
    private static HostQuery hostQuery(ClusterState state) {
        var ports = state.services()
                .values()
                .filter(service -> !service.removing())
                .flatMap(service -> service.ports().stream())
                .filter(port -> port.mode() == PortSpec.PublishMode.INGRESS)
                .limit(SurveyLimits.MAX_PORTS)
                .map(PortCodec::toMessage)
                .toList();
        return HostQuery.newBuilder()
                .addAllPorts(ports)
                .setFirewall(true)
                .setTunnelPort(state.nodes().size() > 1 ? state.settings().dataPathPort() : 0)
                .build();
    }
}
