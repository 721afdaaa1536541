package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/*
 * This stage modifies stored specs in place, without a new spec version. It changes only service labels, and it amends
 * every stored spec of the service in the same way, so that a rollback finds the same volumes and no drift appears.
 */
/**
 * Records the {@code VOLUME}s that nodes find in a service's image, so that their locations are tracked like those of
 * named volumes.
 */
final class AnonymousVolumeRecorder implements Stage {
    @Override
    public void run(TickDraft draft) {
        for (var service : draft.services()) {
            if (!service.removing() && AnonymousVolumes.generation(draft.spec(service)) > 0) {
                record(draft, service);
            }
        }
    }

    private static void record(TickDraft draft, Service service) {
        var current = draft.spec(service);
        int generation = AnonymousVolumes.generation(current);
        var specs = new TreeSet<>(List.of(service.spec()));
        service.previous().ifPresent(version -> specs.add(new SpecKey(service.id(), version)));
        var paths = new TreeSet<String>();
        for (var task : draft.state().tasks().of(service.id())) {
            specs.add(task.spec());
            var reported = task.status().anonymousVolumes().keySet();
            if (!reported.isEmpty() && AnonymousVolumes.generationInNames(draft.spec(task)) == generation) {
                paths.addAll(AnonymousVolumes.unmountedImagePaths(draft.spec(task), reported));
            }
        }
        if (specs.stream()
                .flatMap(key -> draft.state().specs().get(key).stream())
                .allMatch(spec -> amended(spec, generation, paths).equals(spec))) {
            return;
        }
        var changes = new ArrayList<Change>();
        draft.state().specs().forEach((key, spec) -> {
            if (key.service().equals(service.id())) {
                var amended = amended(spec, generation, paths);
                if (!amended.equals(spec)) {
                    changes.add(new Change.PutSpec(key, amended));
                }
            }
        });
        draft.put(changes);
    }

    private static ServiceSpec amended(ServiceSpec spec, int generation, Set<String> paths) {
        var withPersistentVolumes = AnonymousVolumes.generation(spec) > 0
                ? spec
                : AnonymousVolumes.withGeneration(
                        spec, AnonymousVolumes.generationInNames(spec), AnonymousVolumes.imagePaths(spec));
        return AnonymousVolumes.generationInNames(spec) == generation && !paths.isEmpty()
                ? AnonymousVolumes.withImagePaths(withPersistentVolumes, paths)
                : withPersistentVolumes;
    }
}
