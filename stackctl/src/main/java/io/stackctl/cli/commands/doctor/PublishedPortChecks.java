package io.stackctl.cli.commands.doctor;

import io.stackctl.cluster.Node;
import io.stackctl.problem.ExposureProblems;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import java.util.ArrayList;
import java.util.List;

/** Checks that each node's mode for published ports suits its host's firewall rules for incoming traffic. */
public final class PublishedPortChecks {
    static final String CHECK = "published ports";

    private PublishedPortChecks() {}

    /** {@code problems} are already shown. Those of older managers lack the bypassed firewalls. */
    public static List<Finding> of(List<Node> nodes, List<Problem> problems) {
        var findings = new ArrayList<Finding>();
        boolean listsBypass = problems.stream().anyMatch(problem -> problem.kind() == ProblemKind.FIREWALL_BYPASSED);
        for (var node : nodes) {
            if (!listsBypass) {
                ExposureProblems.bypassedFirewall(node).map(ProblemFindings::of).ifPresent(findings::add);
            }
            var host = node.description().hostname();
            node.description().dataPath().ifPresent(path -> {
                boolean hasFilter = !path.filter().isEmpty();
                if (!hasFilter && path.ports().equals("proxy")) {
                    findings.add(
                            Finding.warn(
                                    CHECK,
                                    host
                                            + " does not filter incoming traffic, but routes published ports through a proxy",
                                    "to let tasks see client addresses, run on that node: stackctl swarm update --published-ports nftables"));
                }
            });
        }
        return findings.isEmpty() && !listsBypass
                ? List.of(Finding.ok(CHECK, "each node routes published ports in a way that suits its firewall rules"))
                : findings;
    }
}
