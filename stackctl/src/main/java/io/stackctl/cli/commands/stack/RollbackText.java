package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes what a rollback or an abort restores, and what it does not. */
final class RollbackText {
    private RollbackText() {}

    static List<String> lines(ClusterClient client, String stack, Responses.DeployResult started)
            throws InterruptedException {
        List<String> lines = new ArrayList<>(started.warnings());
        if (!started.changed()) {
            return lines;
        }
        try {
            for (var summary : client.stacks()) {
                if (summary.stack().name().equals(stack) && !summary.stack().removing()) {
                    lines.addAll(describe(summary.stack(), started.stackRevision()));
                }
            }
        } catch (ClusterException unreachable) {
            // The rollback has begun, and the exit code must report its outcome.
            lines.add("cannot show the restored revision: " + unreachable.getMessage());
        }
        return lines;
    }

    private static List<String> describe(Stack stack, long created) {
        Optional<Long> restored = stack.revisions().stream()
                .filter(revision -> revision.number() == created)
                .findFirst()
                .flatMap(StackRevision::restores);
        if (restored.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("restoring revision " + restored.get() + " as revision " + created
                + "; data in volumes stays as it is");
        for (StackRevision undone : stack.revisions()) {
            if (undone.number() > restored.get() && undone.restores().isEmpty()) {
                DeployBackups.backupOf(undone)
                        .ifPresent(
                                id -> lines.add("backup " + id + " has the data from before revision " + undone.number()
                                        + "; to replace the current data with it, run: stackctl backup restore --id "
                                        + id + " " + stack.name()));
            }
        }
        return lines;
    }
}
