package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.listing.NodeConditions;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.LegacyText;
import java.util.ArrayList;
import java.util.List;

/** Reports node conditions: lasting problems, such as a full disk, that the nodes have found on their hosts. */
final class ConditionChecks {
    private ConditionChecks() {}

    static List<Finding> of(List<Node> nodes) {
        var findings = new ArrayList<Finding>();
        for (var node : nodes) {
            NodeConditions.current(node)
                    .forEach(condition -> findings.add(finding(
                            "node " + node.description().hostname(),
                            condition.kind(),
                            LegacyText.nodeCondition(condition.message()))));
        }
        boolean allReport = nodes.stream().allMatch(node -> node.description().maxLogFormat() >= NodeCondition.FORMAT);
        return findings.isEmpty() && allReport
                ? List.of(Finding.ok("conditions", "no node reports a problem"))
                : findings;
    }

    private static Finding finding(String check, NodeCondition.Kind kind, Advice advice) {
        String text = kind.label() + ": " + advice.problem();
        String remedy = advice.remedy().orElse("fix the cause on that node; the condition then clears automatically");
        return switch (kind) {
            case DISK_LOW, CLOCK, ROUTES -> Finding.warn(check, text, remedy);
            case FIREWALL, FORWARDING, OVERLAY, DNS, ENGINE, DISK_FULL -> Finding.fail(check, text, remedy);
        };
    }
}
