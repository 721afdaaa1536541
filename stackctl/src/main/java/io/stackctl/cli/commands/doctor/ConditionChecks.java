package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.listing.NodeConditions;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import java.util.ArrayList;
import java.util.List;

/** Reports node conditions: lasting problems, such as a full disk, that the nodes have found on their hosts. */
final class ConditionChecks {
    private static final String REMEDY_SEPARATOR = "; ";

    private ConditionChecks() {}

    static List<Finding> of(List<Node> nodes) {
        var findings = new ArrayList<Finding>();
        for (var node : nodes) {
            NodeConditions.current(node)
                    .forEach(condition -> findings.add(
                            finding("node " + node.description().hostname(), condition.kind(), condition.message())));
        }
        boolean allReport = nodes.stream().allMatch(node -> node.description().formats() >= NodeCondition.FORMAT);
        return findings.isEmpty() && allReport
                ? List.of(Finding.ok("conditions", "no node reports a problem"))
                : findings;
    }

    /** A message has the form "what is wrong; what to do". */
    private static Finding finding(String check, NodeCondition.Kind kind, String message) {
        int end = message.indexOf(REMEDY_SEPARATOR);
        var text = kind.label() + ": " + (end < 0 ? message : message.substring(0, end));
        var remedy = end < 0
                ? "fix the cause on that node; the condition then clears automatically"
                : message.substring(end + REMEDY_SEPARATOR.length());
        return switch (kind) {
            case DISK_LOW, CLOCK, ROUTES -> Finding.warn(check, text, remedy);
            case FIREWALL, FORWARDING, OVERLAY, DNS, ENGINE, DISK_FULL -> Finding.fail(check, text, remedy);
        };
    }
}
