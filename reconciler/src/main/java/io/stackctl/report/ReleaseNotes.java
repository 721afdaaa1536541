package io.stackctl.report;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.release.SecretChanges;
import io.stackctl.rollout.SlotHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a failed release has left behind that its cause does not show. */
final class ReleaseNotes {
    private ReleaseNotes() {}

    static List<String> of(ReleaseFacts facts, FailureCause cause) {
        StackStatus status = facts.status();
        var notes = new ArrayList<String>();
        if (status.stackRevision() > facts.expected().stackRevision()) {
            status.undone()
                    .map(undone -> undone.rollback().notes())
                    .filter(text -> !text.isEmpty())
                    .map(TaskDescriptions::oneLine)
                    .ifPresent(notes::add);
        }
        restoredSecrets(facts, cause).ifPresent(notes::add);
        Optional<Task> inBrokenSlot = cause.task().filter(task -> SlotHealth.inheritsFailures(task.attempts()));
        for (ServiceState service : status.services()) {
            if (inBrokenSlot
                    .filter(failed -> LastServingTask.wasKept(status, service, failed))
                    .isPresent()) {
                notes.add(keptTask(service, facts.scope()));
            }
        }
        return notes;
    }

    /** A service that rolls back on its own has no revision whose message could name them. */
    private static Optional<String> restoredSecrets(ReleaseFacts facts, FailureCause cause) {
        if (facts.status().rollbackReason().isPresent()) {
            return Optional.empty();
        }
        return cause.task()
                .flatMap(failed -> SecretChanges.restoredNote(facts.status().services().stream()
                        .filter(service ->
                                service.service().id().equals(failed.spec().service())
                                        && service.service().progress() instanceof Progress.RolledBack)
                        .flatMap(service -> facts.spec(failed.spec(), service).stream()
                                .flatMap(undone -> SecretChanges.replaced(service.spec(), undone)))
                        .toList()));
    }

    private static String keptTask(ServiceState service, ReleaseFacts.Scope scope) {
        return "The last serving task of " + service.name()
                + " was kept, because the new version failed in a replica that was already failing."
                + " Repair that replica or add one. To replace the task at the risk of an outage, "
                + (scope == ReleaseFacts.Scope.STACK
                        ? "deploy with --on-failure keep"
                        : "update with --update-failure-action continue");
    }
}
