package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Service;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeNames;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records which stack last declared each volume as its own. The engine's volume labels do not show the current owner,
 * because they are fixed when the volume is created, and the specs are gone after {@code rm}.
 */
final class VolumeOwners implements Stage {
    private static final String EXTERNAL = "";

    @Override
    public void run(TickDraft draft) {
        if (!draft.sweeps()) {
            return;
        }
        var declared = new TreeMap<String, SortedSet<String>>();
        for (Service service : draft.state().services()) {
            if (!service.removing() && draft.reconciles(service.id())) {
                collect(draft.spec(service), declared);
            }
        }
        var sharedStorage = new SharedStorage(draft.state());
        declared.forEach((name, owners) -> record(draft, sharedStorage, name, owners));
    }

    /** A volume that is only declared external gets an entry without owners. */
    private static void collect(ServiceSpec spec, SortedMap<String, SortedSet<String>> declared) {
        if (!VolumeMount.any(spec)
                || !spec.labels().containsKey(Namespace.LABEL)
                || RunOnce.source(spec).isPresent()) {
            return;
        }
        for (var mount : AnonymousVolumes.mounts(spec)) {
            if (mount instanceof MountSpec.Volume volume) {
                var owner = volume.labels().getOrDefault(Namespace.LABEL, EXTERNAL);
                for (var name : VolumeNames.of(spec, volume)) {
                    var owners = declared.computeIfAbsent(name, _ -> new TreeSet<>());
                    if (!owner.equals(EXTERNAL)) {
                        owners.add(owner);
                    }
                }
            }
        }
    }

    private static void record(TickDraft draft, SharedStorage sharedStorage, String name, SortedSet<String> owners) {
        var existing = draft.state().volumes().get(name);
        var previousOwner = existing.flatMap(LocalVolume::owner);
        var owner = previousOwner
                .filter(stack -> owners.contains(stack))
                .orElse(owners.isEmpty() ? EXTERNAL : owners.first());
        // Do not create a record for a volume whose name starts with the owning stack's name: the engine's label then
        // already shows the right owner.
        boolean impliedByName = existing.isEmpty() && !owners.isEmpty() && name.startsWith(owner + "_");
        boolean withinVolumeLimit =
                existing.isPresent() || draft.state().volumes().size() < Limits.VOLUMES;
        if (!impliedByName
                && withinVolumeLimit
                && previousOwner.filter(owner::equals).isEmpty()
                // Shared storage needs no new record, because deleting the volume leaves its data there.
                && (existing.isPresent() || !sharedStorage.isSharedEverywhere(name))) {
            draft.put(new Change.PutVolume(
                    existing.orElseGet(() -> LocalVolume.named(name)).ownedBy(owner)));
        }
    }
}
