package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.NodeHosts;
import java.util.ArrayList;
import java.util.List;

/** Checks the cluster's hosts for anything that blocks connections to containers. */
public final class HostChecks {
    /** The name of this check in the findings. */
    public static final String CHECK = "ports and firewalls";

    private HostChecks() {}

    /** Checks the {@code hosts} that responded, out of {@code nodeCount} nodes in total. */
    public static List<Finding> of(
            List<NodeHosts.Host> hosts, List<NodeHosts.BlockedPort> blockedPorts, int nodeCount) {
        var findings = new ArrayList<Finding>();
        blockedPorts.forEach(port -> findings.add(Finding.warn(CHECK, port.problem(), port.remedy())));
        for (var host : hosts) {
            host.portConflicts()
                    .forEach(port -> findings.add(Finding.warn(
                            CHECK,
                            "on " + host.name() + ", published " + port,
                            "that program keeps the port, so no task of the service starts on that node: stop the "
                                    + "program, or publish another port")));
            host.droppingChains()
                    .forEach(chain -> findings.add(Finding.warn(
                            CHECK,
                            "on " + host.name() + ", " + chain,
                            "insert this as the first rule of that chain: " + host.acceptRule())));
            host.closeWaitTimeout()
                    .filter(time -> time.compareTo(Limits.CLOSE_WAIT_TIMEOUT) < 0)
                    .ifPresent(time -> findings.add(Finding.warn(
                            CHECK,
                            "the kernel of " + host.name()
                                    + " does not support per-connection timeouts: a client that half-closes its connection loses "
                                    + "any response that takes longer than " + time.toSeconds() + " s",
                            "run on that node: sysctl net.netfilter.nf_conntrack_tcp_timeout_close_wait="
                                    + Limits.CLOSE_WAIT_TIMEOUT.toSeconds())));
            host.conntrackError()
                    .ifPresent(text -> findings.add(Finding.warn(
                            CHECK,
                            "on " + host.name()
                                    + ", connections cannot be moved away from tasks that have left the load balancer: "
                                    + text,
                            "run on that node: modprobe nf_conntrack_netlink")));
        }
        return findings.isEmpty()
                ? List.of(Finding.ok(
                        CHECK,
                        hosts.size() + " of " + nodeCount
                                + " nodes checked; no port conflicts or blocking rules found"))
                : findings;
    }
}
