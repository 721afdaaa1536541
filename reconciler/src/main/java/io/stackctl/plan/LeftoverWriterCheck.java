package io.stackctl.plan;

import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.WrittenStorage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a deploy that renames a service without {@code --prune}, which would leave two services writing the same
 * data. A service counts as renamed only if another service begins to write to its storage at the same path, so
 * deploying only some of a stack's services is still allowed.
 */
final class LeftoverWriterCheck {
    private record Write(WrittenStorage storage, String target) {}

    private LeftoverWriterCheck() {}

    static void check(PlanDraft draft) {
        var leftovers = draft.steps.stream()
                .filter(step -> step instanceof PlanStep.Keep keep && keep.reason() == PlanStep.Keep.Reason.LEFT_FILE)
                .map(step -> step.subject().name())
                .toList();
        for (var leftover : draft.planned) {
            if (leftovers.contains(leftover.after().name())) {
                draft.planned.stream()
                        .filter(service -> !leftovers.contains(service.after().name()))
                        .forEach(service -> check(draft, service, leftover));
            }
        }
    }

    private static void check(PlanDraft draft, PlannedService service, PlannedService leftover) {
        var spec = service.spec();
        if (spec.order(spec.update()) == Rollout.Order.START_FIRST) {
            return;
        }
        // Storage that the service already writes to is allowed only if one revision contains both services. Otherwise,
        // only an unfinished release that prunes one of them prevents concurrent writes, and this deploy would
        // supersede that release.
        boolean inSameRevision = Stream.of(draft.revision(), draft.stack().flatMap(Stack::settledBefore))
                .anyMatch(revision -> containsService(revision, service) && containsService(revision, leftover));
        var before = service.liveSpec()
                .filter(_ -> inSameRevision)
                .map(LeftoverWriterCheck::writes)
                .orElse(List.of());
        writes(spec).stream()
                .filter(write -> !before.contains(write))
                .filter(writes(leftover.spec())::contains)
                .findFirst()
                .ifPresent(write -> draft.refusals.add(new Refusal.SecondWriter(
                        spec.name(), leftover.spec().name(), write.storage().description())));
    }

    private static boolean containsService(Optional<StackRevision> revision, PlannedService service) {
        return revision.flatMap(found -> Release.key(found, service.after().id()))
                .isPresent();
    }

    private static List<Write> writes(ServiceSpec spec) {
        return spec.container().mounts().stream()
                .filter(_ -> !spec.mode().job())
                .flatMap(mount -> WrittenStorage.of(spec, mount, new Slot.Replica(1)).stream()
                        .map(storage -> new Write(storage, MountContent.normalize(mount.target()))))
                .toList();
    }
}
