package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.SyncLag;
import io.stackctl.cluster.reason.Advice;

/** Finds out whether a node is down, is out of sync, or has conditions. */
record NodeProblems(ClusterState state, Node node, Problems found) {
    static void find(ClusterState state, Problems found) {
        for (Node node : state.nodes()) {
            var problems = new NodeProblems(state, node, found);
            problems.checkStatus();
            node.conditions().forEach(problems::checkCondition);
        }
    }

    private void checkStatus() {
        if (node.status().state() != Node.State.READY) {
            found.addUnresolved(ProblemKind.NODE_DOWN, id());
            found.addUnresolved(ProblemKind.NODE_OUT_OF_SYNC, id());
        }
        if (isDown()) {
            addStatus(ProblemKind.NODE_DOWN, node.status().message(), removal());
        }
        if (node.status().isAliveWithoutSession()) {
            addStatus(
                    ProblemKind.NODE_OUT_OF_SYNC,
                    node.status().message(),
                    Remedy.of("check its daemon's log; its containers and volumes are kept"));
        }
        if (SyncLag.of(node) != SyncLag.NONE) {
            String remedy = node.description().syncError().isEmpty()
                    ? "the node reported no cause; check its daemon's log for nftables, Docker Engine or disk errors"
                    : "fix the cause on that node; its daemon retries automatically";
            addStatus(ProblemKind.NODE_OUT_OF_SYNC, SyncLag.explain(node), Remedy.of(remedy));
        }
    }

    private void addStatus(ProblemKind kind, String message, Remedy remedy) {
        found.add(new Problem(kind, id(), Problem.Severity.CRITICAL, name(), "", message, remedy)
                .withSince(node.updatedAt()));
    }

    /** A manager must be demoted first, and an ambiguous hostname is replaced by the ID. */
    private Remedy removal() {
        long namesakes = state.nodes()
                .values()
                .filter(other -> other.description().hostname().equals(name()))
                .count();
        String target = namesakes == 1 ? name() : id();
        String introduction = "start the host or its daemon, replace it with `stackctl node add --replace " + target
                + " HOST`, or remove the node:";
        return node.role() == Node.Role.MANAGER
                ? Remedy.run(introduction, "node", "demote", target).thenRun(", then", "node", "rm", target)
                : Remedy.run(introduction, "node", "rm", target);
    }

    private void checkCondition(NodeCondition condition) {
        String label = condition.kind().label();
        String id = id() + "/" + label;
        boolean superseded = condition.kind() == NodeCondition.Kind.DISK_LOW && node.has(NodeCondition.Kind.DISK_FULL);
        if (isDown() || superseded) {
            found.addUnresolved(ProblemKind.NODE_CONDITION, id);
            return;
        }
        Problem.Severity severity = switch (condition.kind()) {
            case DISK_LOW, CLOCK, ROUTES -> Problem.Severity.WARNING;
            case FIREWALL, FORWARDING, OVERLAY, DNS, ENGINE, DISK_FULL -> Problem.Severity.CRITICAL;
        };
        Advice advice = condition.advice();
        var remedy = Remedy.of(
                advice.remedy().orElse("fix the cause on that node; the condition then clears automatically"));
        found.add(new Problem(
                        ProblemKind.NODE_CONDITION, id, severity, name(), "", label + ": " + advice.problem(), remedy)
                .withSince(condition.since()));
    }

    private boolean isDown() {
        return node.status().state() == Node.State.DOWN;
    }

    private String id() {
        return node.id().value();
    }

    private String name() {
        String hostname = node.description().hostname();
        return hostname.isEmpty() ? id() : hostname;
    }
}
