package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.stack.RevisionChanges;
import io.stackctl.cli.listing.RevisionRows;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.inspect.Fields;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Scaling;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Describes who made a service's last update and what it changed. During or after a rollback, it describes the update
 * that was rolled back.
 */
final class LastUpdate {
    private final ClusterClient client;
    private final EventHistory events;

    LastUpdate(ClusterClient client, EventHistory events) {
        this.client = client;
        this.events = events;
    }

    private record Update(SpecKey key, Optional<ServiceSpec> before, ServiceSpec after) {}

    /** Returns the author and the changes. Either is omitted if the cluster no longer has a record of it. */
    Value describe(String name) throws ClusterException, InterruptedException {
        var fields = new Fields();
        for (var service : client.services(Optional.empty(), List.of(name)).services()) {
            List<Stack> stacks =
                    client.stacks().stream().map(Responses.StackSummary::stack).toList();
            var update = findUpdate(service, stacks);
            if (update.isPresent()) {
                addAuthor(fields, service, stacks, update.get().key());
                update.get()
                        .before()
                        .ifPresent(before -> fields.put(
                                "changes",
                                Value.of(RevisionChanges.edits(
                                        service.stackName().orElse(""),
                                        before,
                                        update.get().after()))));
            }
        }
        return fields.value();
    }

    private Optional<Update> findUpdate(ServiceState service, List<Stack> stacks)
            throws ClusterException, InterruptedException {
        var current = service.service().spec();
        var progress = service.service().progress();
        if (!progress.isUnfinishedRollback() && !(progress instanceof Progress.RolledBack)) {
            return releaseBeforeScaling(service, stacks)
                    .or(() -> Optional.of(new Update(current, service.previousSpec(), service.spec())));
        }
        // A rollback clears the previous spec, so only the tasks still refer to the version that was undone.
        var specs = client.tasks(Optional.empty(), List.of(service.name())).specs();
        return service.tasks().stream()
                .filter(task -> !task.spec().equals(current))
                .max(Comparator.comparing(Task::creationOrder))
                .flatMap(task -> Optional.ofNullable(specs.get(task.spec()))
                        .map(undone -> new Update(task.spec(), Optional.of(service.spec()), undone)));
    }

    /** The release that gave the service its version, if the service has only been scaled since. */
    private Optional<Update> releaseBeforeScaling(ServiceState service, List<Stack> stacks)
            throws ClusterException, InterruptedException {
        Stack stack = stacks.stream()
                .filter(candidate -> service.service().stack().equals(Optional.of(candidate.id())))
                .findFirst()
                .orElse(null);
        if (stack == null) {
            return Optional.empty();
        }
        var specs = new UndoSpecs(client)
                .addTo(client.tasks(Optional.empty(), List.of(service.name())), List.of(stack))
                .specs();
        Optional<StackRevision> release =
                UndoScope.releaseOf(service, stack, specs).filter(revision -> !revision.awaitsPreDeploy());
        Optional<SpecKey> key = release.flatMap(
                        revision -> revision.specOf(service.service().id()))
                .filter(released -> !released.equals(service.service().spec()));
        if (key.isEmpty()) {
            return Optional.empty();
        }
        Optional<ServiceSpec> before = specIn(stack, AcceptedRevisions.rollbackTarget(stack), service);
        return specIn(stack, release, service)
                .filter(after -> Scaling.only(after, service.spec()))
                .map(after -> new Update(key.get(), before, after));
    }

    private Optional<ServiceSpec> specIn(Stack stack, Optional<StackRevision> revision, ServiceState service)
            throws ClusterException, InterruptedException {
        if (revision.isEmpty()) {
            return Optional.empty();
        }
        return client.revisions().describe(stack.name(), revision.get().number()).services().stream()
                .filter(spec -> spec.name().equals(service.name()))
                .findFirst();
    }

    /**
     * Adds who made the update. The author of a deploy comes from the stack revision; the author of a direct service
     * update is recorded only in the cluster's events.
     */
    private void addAuthor(Fields fields, ServiceState service, List<Stack> stacks, SpecKey key)
            throws ClusterException, InterruptedException {
        Optional<StackRevision> deploy = stacks.stream()
                .flatMap(stack -> stack.revisions().stream())
                .filter(revision -> revision.specs().contains(key))
                .findFirst();
        if (deploy.isPresent()) {
            fields.put("who", Value.of(RevisionRows.authorAndCaller(deploy.get())))
                    .put("at", JsonValues.time(deploy.get().at()))
                    .put("revision", Value.of(deploy.get().number()))
                    .put("message", Value.of(deploy.get().message()));
        } else {
            events.lastUpdate(service.service().id())
                    .ifPresent(event ->
                            fields.put("who", Value.of(event.caller())).put("at", JsonValues.time(event.at())));
        }
    }
}
