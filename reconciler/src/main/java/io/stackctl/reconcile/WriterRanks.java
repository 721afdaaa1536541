package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Release;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.WrittenStorage;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Ranks the tasks that write the same storage. Ranks are derived from the cluster state, so a rollback returns the storage
 * to the old task without any record of the handover. An instance is valid for one stage.
 */
final class WriterRanks {
    /** A task's priority for using the storage, lowest first. */
    enum Rank {
        REMOVED,
        /** The service's spec no longer writes the storage, or the stack no longer has the service. */
        DEPARTING,
        /** The service's rollout failed while a pruned service could still take its place. */
        FAILED,
        /** The service is being pruned, but a rollback restores it if the release fails. */
        FALLBACK,
        CURRENT;

        boolean isDeparting() {
            return this == REMOVED || this == DEPARTING || this == FALLBACK;
        }
    }

    private final TickDraft draft;
    private final Map<SpecKey, Map<String, Rank>> cache = new TreeMap<>();
    private final Map<SpecKey, Map<Slot, Set<String>>> written = new TreeMap<>();

    WriterRanks(TickDraft draft) {
        this.draft = draft;
    }

    Rank of(Task task, WrittenStorage storage) {
        Map<String, Rank> byStorage = cache.computeIfAbsent(task.spec(), _ -> new TreeMap<>());
        return byStorage.computeIfAbsent(storage.name(), _ -> compute(task, storage));
    }

    /** When the service of a departing task was pruned, removed or updated. */
    Instant departureTime(Service service) {
        return isPruned(service) ? currentRevision(service).orElseThrow().at() : service.updatedAt();
    }

    private Rank compute(Task task, WrittenStorage storage) {
        Service service = draft.state().services().get(task.service()).orElseThrow();
        if (service.removing()) {
            return Rank.REMOVED;
        }
        if (targetSpecDropsStorage(service, task, storage)) {
            return Rank.DEPARTING;
        }
        if (isPruned(service)) {
            return isRestoredByRollback(service) ? Rank.FALLBACK : Rank.DEPARTING;
        }
        if (Release.failure(service).isPresent() && rollbackRestoresAnyPrunedService(service)) {
            return Rank.FAILED;
        }
        return Rank.CURRENT;
    }

    private boolean targetSpecDropsStorage(Service service, Task task, WrittenStorage storage) {
        SpecKey target = targetSpec(service);
        if (task.spec().equals(target)) {
            return false;
        }
        Optional<ServiceSpec> spec = draft.state().specs().get(target);
        return spec.isPresent()
                && !writtenNames(target, spec.get(), task.slot()).contains(storage.name());
    }

    private Set<String> writtenNames(SpecKey key, ServiceSpec spec, Slot slot) {
        return written.computeIfAbsent(key, _ -> new TreeMap<>())
                .computeIfAbsent(
                        slot,
                        _ -> WrittenStorage.of(spec, slot).stream()
                                .map(WrittenStorage::name)
                                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** The spec that the service is meant to reach. */
    private SpecKey targetSpec(Service service) {
        Optional<StackRevision> current = currentRevision(service);
        if (current.isEmpty()) {
            return service.spec();
        }
        SpecKey deployed = Release.key(current.get(), service.id()).orElse(service.spec());
        boolean awaitsPreDeploy = current.get().awaitsPreDeploy();
        boolean rolledBackAlone = deployed.version().compareTo(service.version()) > 0;
        return awaitsPreDeploy || rolledBackAlone ? deployed : service.spec();
    }

    private boolean isPruned(Service service) {
        Optional<StackRevision> current = currentRevision(service);
        return !service.preDeploy() && current.isPresent() && !contains(current.get(), service.id());
    }

    private boolean isRestoredByRollback(Service service) {
        Optional<StackRevision> fallback = fallbackRevision(service);
        return fallback.isPresent() && contains(fallback.get(), service.id());
    }

    private boolean rollbackRestoresAnyPrunedService(Service service) {
        Optional<StackRevision> current = currentRevision(service);
        Optional<StackRevision> fallback = fallbackRevision(service);
        if (current.isEmpty() || fallback.isEmpty() || current.get().result() == StackRevision.Result.SETTLED) {
            return false;
        }
        return fallback.get().services().values().stream().anyMatch(key -> !contains(current.get(), key.service()));
    }

    private static boolean contains(StackRevision revision, ServiceId service) {
        return Release.key(revision, service).isPresent();
    }

    private Optional<StackRevision> currentRevision(Service service) {
        return service.stack().flatMap(draft.state().stacks()::get).flatMap(Stack::current);
    }

    private Optional<StackRevision> fallbackRevision(Service service) {
        return service.stack().flatMap(draft.state().stacks()::get).flatMap(AcceptedRevisions::rollbackTarget);
    }
}
