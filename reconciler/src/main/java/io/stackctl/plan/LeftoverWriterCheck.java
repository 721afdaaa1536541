package io.stackctl.plan;

import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.mount.Mounts;
import io.stackctl.release.Release;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.WrittenStorage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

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
                .filter(step ->
                        step instanceof PlanStep.Keep keep && keep.reason() == PlanStep.Keep.Reason.NOT_IN_FILES)
                .filter(step -> step.subject().kind() == ObjectKind.SERVICE)
                .map(step -> step.subject().name())
                .collect(Collectors.toCollection(TreeSet::new));
        for (var leftover : draft.planned) {
            if (!leftovers.contains(leftover.after().name())
                    || writes(leftover.spec()).isEmpty()) {
                continue;
            }
            for (var service : draft.planned) {
                if (!leftovers.contains(service.after().name())) {
                    check(draft, service, leftover, Write::equals);
                } else if (takeoverOrder(draft).compare(service, leftover) > 0) {
                    // The file has neither service, so a different path is no request to share the storage.
                    check(
                            draft,
                            service,
                            leftover,
                            (one, other) -> one.storage().equals(other.storage()));
                }
            }
        }
    }

    /** Puts a service that is being pruned before its successor. */
    private static Comparator<PlannedService> takeoverOrder(PlanDraft draft) {
        return Comparator.comparing((PlannedService service) ->
                        keyIn(draft.revision(), service).isPresent())
                .thenComparing(service -> service.after().createdAt())
                .thenComparing(service -> service.after().name());
    }

    private static void check(
            PlanDraft draft, PlannedService service, PlannedService leftover, BiPredicate<Write, Write> conflicts) {
        var spec = service.spec();
        List<Write> existing = writes(leftover.spec());
        if (spec.order(spec.update()) == Rollout.Order.START_FIRST) {
            return;
        }
        for (Write write : writes(spec)) {
            if (existing.stream().anyMatch(other -> conflicts.test(write, other))
                    && !isAlreadyShared(draft, service, leftover, write)) {
                draft.refusals.add(new Refusal.SecondWriter(
                        spec.name(), leftover.spec().name(), write.storage().description()));
                return;
            }
        }
    }

    /**
     * Whether one revision has both as writers. Otherwise, only an unfinished release that prunes one of them prevents
     * concurrent writes, and this deploy would supersede that release.
     */
    private static boolean isAlreadyShared(
            PlanDraft draft, PlannedService service, PlannedService leftover, Write write) {
        if (service.liveSpec().filter(live -> writes(live).contains(write)).isEmpty()) {
            return false;
        }
        if (keyIn(draft.revision(), service).isPresent()
                && keyIn(draft.revision(), leftover).isPresent()) {
            return true;
        }
        return wroteWhenSettled(draft, service, write.storage()) && wroteWhenSettled(draft, leftover, write.storage());
    }

    private static boolean wroteWhenSettled(PlanDraft draft, PlannedService service, WrittenStorage storage) {
        Optional<ServiceSpec> spec = keyIn(draft.stack().flatMap(Stack::settledBefore), service)
                .flatMap(draft.state().specs()::get);
        return spec.isPresent() && storage.isWrittenBy(spec.get(), new Slot.Replica(1));
    }

    private static Optional<SpecKey> keyIn(Optional<StackRevision> revision, PlannedService service) {
        return revision.flatMap(found -> Release.key(found, service.after().id()));
    }

    private static List<Write> writes(ServiceSpec spec) {
        return spec.container().mounts().stream()
                .filter(_ -> !spec.mode().job())
                .flatMap(mount -> WrittenStorage.of(spec, Mounts.of(spec, mount), new Slot.Replica(1)).stream()
                        .map(storage -> new Write(storage, MountContent.normalize(mount.target()))))
                .toList();
    }
}
