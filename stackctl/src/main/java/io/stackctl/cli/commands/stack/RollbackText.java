package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.outage.Downtime;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.StackPlan;
import io.stackctl.spec.Immutable;
import io.stackctl.wire.LockHolder;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes what a rollback or an abort restores, and what it does not. */
final class RollbackText {
    private RollbackText() {}

    static List<String> lines(ClusterClient client, String stack, Responses.RollbackResult result)
            throws InterruptedException {
        Responses.DeployResult started = result.started();
        List<String> lines = new ArrayList<>(started.warnings());
        try {
            if (started.changed()) {
                client.stack(stack).ifPresent(found -> lines.addAll(describe(found, result)));
            }
            client.lockQueue(stack).stream().skip(1).map(RollbackText::queued).forEach(lines::add);
        } catch (ClusterException unreachable) {
            // The rollback has begun, and the exit code must report its outcome.
            lines.add("cannot show the restored revision: " + unreachable.getMessage());
        }
        return lines;
    }

    static String queued(LockHolder claim) {
        return "queued: " + claim.purpose() + " by " + claim.holder() + ", since "
                + claim.since().truncatedTo(ChronoUnit.SECONDS) + "; it runs afterward unless you cancel it";
    }

    private static List<String> describe(Stack stack, Responses.RollbackResult result) {
        long created = result.started().stackRevision();
        Optional<Long> restored = stack.revisions().stream()
                .filter(revision -> revision.number() == created)
                .findFirst()
                .flatMap(StackRevision::restores);
        if (restored.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("leaving revision " + (created - 1) + " and restoring revision " + restored.get() + " as revision "
                + created + "; data in volumes stays as it is");
        lines.addAll(
                PlanPrinter.rollback(result.rehearsed().orElseGet(() -> unrehearsed(stack.name(), result.started()))));
        for (StackRevision undone : stack.revisions()) {
            if (undone.number() > restored.get() && undone.restores().isEmpty()) {
                DeployBackups.backupOf(undone)
                        .ifPresent(
                                id -> lines.add("backup " + id + " has the data from before revision " + undone.number()
                                        + "; to replace the current data with it, run: stackctl backup restore --id "
                                        + id + " " + stack.name()));
            }
        }
        return List.copyOf(lines);
    }

    /** An older manager sends only the planner's steps. */
    private static Responses.Preview unrehearsed(String stack, Responses.DeployResult started) {
        var plan = new StackPlan(stack, "", 0, 0, started.steps(), List.of(), PlacementPreview.NOTHING, List.of());
        return new Responses.Preview(
                plan, List.of(), List.of(), Immutable.emptyMap(), Optional.empty(), Downtime.UNKNOWN, Optional.empty());
    }
}
