package io.stackctl.cli.commands.doctor;

import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.List;

/** Checks that each node's mode for published ports suits its host's firewall rules for incoming traffic. */
public final class PublishedPortChecks {
    private static final String CHECK = "published ports";

    private PublishedPortChecks() {}

    public static List<Finding> of(List<Node> nodes) {
        var findings = new ArrayList<Finding>();
        for (var node : nodes) {
            var host = node.description().hostname();
            node.description().dataPath().ifPresent(path -> {
                boolean hasFilter = !path.filter().isEmpty();
                if (hasFilter && path.ports().equals("nftables")) {
                    findings.add(Finding.warn(
                            CHECK,
                            host + " filters incoming traffic (" + path.filter()
                                    + "), but traffic to published ports bypasses the filter",
                            "to apply its firewall rules to published ports, run on that node: stackctl swarm update "
                                    + "--published-ports proxy"));
                } else if (!hasFilter && path.ports().equals("proxy")) {
                    findings.add(
                            Finding.warn(
                                    CHECK,
                                    host
                                            + " does not filter incoming traffic, but routes published ports through a proxy",
                                    "to let tasks see client addresses, run on that node: stackctl swarm update --published-ports nftables"));
                }
            });
        }
        return findings.isEmpty()
                ? List.of(Finding.ok(CHECK, "each node routes published ports in a way that suits its firewall rules"))
                : findings;
    }
}
