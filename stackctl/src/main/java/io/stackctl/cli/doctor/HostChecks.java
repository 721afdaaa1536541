package io.stackctl.cli.doctor;

import io.stackctl.cli.client.NodeHosts;
import java.util.ArrayList;
import java.util.List;

/** What on the machines of the cluster stands in the way of connections to containers. */
public final class HostChecks {
    /** Its name among the findings. */
    public static final String CHECK = "ports and firewalls";

    private HostChecks() {}

    /** {@code hosts}: those of so many {@code nodes} that answered. */
    public static List<Finding> of(List<NodeHosts.Host> hosts, int nodes) {
        var found = new ArrayList<Finding>();
        for (var host : hosts) {
            host.taken()
                    .forEach(
                            port -> found.add(
                                    Finding.warn(
                                            CHECK,
                                            "on " + host.name() + " the published " + port,
                                            "that program keeps it, and no task of the service starts there: stop it, or publish another port")));
            host.dropping()
                    .forEach(chain -> found.add(Finding.warn(
                            CHECK,
                            "on " + host.name() + " " + chain,
                            "make this the first rule of that chain: " + host.acceptRule())));
            host.closeWait()
                    .filter(time -> time.compareTo(Limits.CLOSE_WAIT) < 0)
                    .ifPresent(time -> found.add(Finding.warn(
                            CHECK,
                            "the kernel of " + host.name()
                                    + " has no timeouts of single connections: a client that closes its side gets no answer later than "
                                    + time.toSeconds() + " s",
                            "run there: sysctl net.netfilter.nf_conntrack_tcp_timeout_close_wait="
                                    + Limits.CLOSE_WAIT.toSeconds())));
            host.connectionsRefused()
                    .ifPresent(words -> found.add(Finding.warn(
                            CHECK,
                            "on " + host.name() + " connections stay with tasks that have left: " + words,
                            "run there: modprobe nf_conntrack_netlink")));
        }
        return found.isEmpty()
                ? List.of(Finding.ok(
                        CHECK, hosts.size() + " of " + nodes + " nodes have looked, and found nothing in the way"))
                : found;
    }
}
