package io.stackctl.report;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import java.util.List;
import java.util.Optional;

/**
 * What a task runs, as far as it is known.
 *
 * @param revision the stack revision that deployed it; a rollback counts as the revision that it restores
 */
public record TaskVersion(Optional<String> image, Optional<Long> revision) {
    static TaskVersion ofServing(Task task, ServiceState service, ReleaseFacts facts) {
        return of(servingSpec(task, service), service, facts);
    }

    /** After a finished rollout, a serving task matches the current spec even if its version number is lower. */
    static SpecKey servingSpec(Task task, ServiceState service) {
        Progress progress = service.service().progress();
        boolean finished = progress instanceof Progress.Settled || progress instanceof Progress.RolledBack;
        return finished ? service.service().spec() : task.spec();
    }

    static TaskVersion of(SpecKey key, ServiceState service, ReleaseFacts facts) {
        return new TaskVersion(
                facts.spec(key, service).map(TaskVersion::image),
                facts.history().flatMap(stack -> revision(stack, key)));
    }

    private static String image(ServiceSpec spec) {
        return StoredReference.describe(spec.container().image());
    }

    private static Optional<Long> revision(Stack stack, SpecKey key) {
        List<StackRevision> running = stack.revisions().reversed().stream()
                .filter(revision -> revision.specs().contains(key))
                .toList();
        return running.stream()
                .filter(revision -> revision.result() == StackRevision.Result.SETTLED)
                .findFirst()
                .or(() -> running.stream().findFirst())
                .map(revision -> revision.restores().orElse(revision.number()));
    }

    /** Such as {@code shop/web:2 (revision 2)}. */
    public String text() {
        return image.orElse("an earlier version")
                + revision.map(number -> " (revision " + number + ")").orElse("");
    }
}
