package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.AnonymousVolumeName;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which anonymous volumes a new spec gets. A deploy request only specifies that anonymous volumes should
 * persist across task replacements; which volumes exist is read from the cluster state. A generation numbers one set of
 * these volumes, and increases when they are recreated empty.
 */
final class AnonymousVolumePlanner {
    private AnonymousVolumePlanner() {}

    /**
     * A service that is deployed again after its removal gets its anonymous volumes back, just like its named volumes.
     */
    static ServiceSpec forNewService(PlanDraft draft, ServiceSpec wanted) {
        boolean plain = AnonymousVolumes.isPlain(wanted);
        if (AnonymousVolumes.generation(wanted) == 0 && !plain) {
            return wanted;
        }
        var recorded = recordedNames(draft, wanted);
        int latest = latestGeneration(recorded);
        if (latest == 0 || draft.options().renewAnonymousVolumes()) {
            return plain
                    ? AnonymousVolumes.withData(wanted, latest + 1, List.of())
                    : AnonymousVolumes.withGeneration(wanted, latest + 1, List.of());
        }
        var paths = recorded.stream()
                .filter(name -> name.generation() == latest)
                .flatMap(name -> name.path().stream())
                .toList();
        return plain
                ? AnonymousVolumes.withData(wanted, latest, paths)
                : AnonymousVolumes.withGeneration(wanted, latest, AnonymousVolumes.unmountedImagePaths(wanted, paths));
    }

    /**
     * Once a service's anonymous volumes are persistent, they stay persistent even if a request omits the label that
     * asks for this, as requests from older clients do.
     */
    static ServiceSpec forChangedService(PlanDraft draft, Service live, ServiceSpec running, ServiceSpec wanted) {
        int generation = AnonymousVolumes.generation(running);
        if (generation == 0 && AnonymousVolumes.generation(wanted) == 0) {
            return AnonymousVolumes.isPlain(wanted) ? forPlainService(draft, live, running, wanted) : wanted;
        }
        var paths = new ArrayList<>(AnonymousVolumes.imagePaths(running));
        if (generation <= AnonymousVolumes.FIRST_GENERATION) {
            tasksWithEngineNamedVolumes(draft, live)
                    .forEach(task -> paths.addAll(AnonymousVolumes.unmountedImagePaths(
                            draft.state().spec(task.spec()),
                            task.status().anonymousVolumes().keySet())));
        }
        var withPersistentVolumes = AnonymousVolumes.withGeneration(
                wanted,
                generation > 0 || hasNamedVolumes(draft, live, running)
                        ? AnonymousVolumes.generationInNames(running)
                        : latestGeneration(recordedNames(draft, wanted)) + 1,
                paths);
        var mounted = AnonymousVolumes.paths(withPersistentVolumes);
        if (draft.options().renewAnonymousVolumes() && !mounted.isEmpty()) {
            return AnonymousVolumes.withGeneration(
                    wanted, nextGeneration(draft, live, withPersistentVolumes), List.of());
        }
        // Volumes that the engine named get stackctl's names only when their tasks are replaced, so force an update.
        boolean needsForcedUpdate = generation == 0
                && withPersistentVolumes.keepsTasksOf(running)
                && tasksWithEngineNamedVolumes(draft, live).anyMatch(Task::occupiesSlot)
                && !mounted.isEmpty();
        return needsForcedUpdate
                ? withPersistentVolumes.withForceUpdate(withPersistentVolumes.forceUpdate() + 1)
                : withPersistentVolumes;
    }

    /** No request lists what the nodes have found, so the running spec supplies it. */
    private static ServiceSpec forPlainService(PlanDraft draft, Service live, ServiceSpec running, ServiceSpec wanted) {
        List<String> paths = AnonymousVolumes.imagePaths(running);
        boolean renews = draft.options().renewAnonymousVolumes()
                && (!paths.isEmpty()
                        || draft.state()
                                .tasks()
                                .of(live.id())
                                .values()
                                .anyMatch(task ->
                                        !task.status().anonymousVolumes().isEmpty()));
        return renews
                ? AnonymousVolumes.withData(wanted, nextGeneration(draft, live, running), List.of())
                : AnonymousVolumes.withData(wanted, AnonymousVolumes.generationInNames(running), paths);
    }

    /** Whether a plain stack's service already uses the volumes that it will have in a project. */
    private static boolean hasNamedVolumes(PlanDraft draft, Service live, ServiceSpec running) {
        return !AnonymousVolumes.imagePaths(running).isEmpty()
                || draft.state()
                        .tasks()
                        .of(live.id())
                        .values()
                        .flatMap(task -> task.status().anonymousVolumes().values().stream())
                        .anyMatch(name ->
                                AnonymousVolumeName.parse(running.name(), name).isPresent());
    }

    /** Also the tasks whose volumes 2.0.0 named for one release, because a project takes those over in the same way. */
    private static Stream<Task> tasksWithEngineNamedVolumes(PlanDraft draft, Service live) {
        return draft.state()
                .tasks()
                .of(live.id())
                .values()
                .filter(task ->
                        task.status().anonymousVolumes().values().stream().anyMatch(SlotVolumeNames::isFormer));
    }

    /** Returns an unused generation. After a rollback, generations newer than the current one still hold data. */
    private static int nextGeneration(PlanDraft draft, Service live, ServiceSpec spec) {
        int stored = draft.state()
                .specs()
                .keys()
                .filter(key -> key.service().equals(live.id()))
                .mapToInt(
                        key -> AnonymousVolumes.generationInNames(draft.state().spec(key)))
                .max()
                .orElse(0);
        return Math.max(
                        Math.max(stored, AnonymousVolumes.generationInNames(spec)),
                        latestGeneration(recordedNames(draft, spec)))
                + 1;
    }

    private static List<AnonymousVolumeName> recordedNames(PlanDraft draft, ServiceSpec spec) {
        return draft.state()
                .volumes()
                .keys()
                .flatMap(volume -> AnonymousVolumeName.parse(spec.name(), volume).stream())
                .toList();
    }

    private static int latestGeneration(List<AnonymousVolumeName> names) {
        return names.stream().mapToInt(AnonymousVolumeName::generation).max().orElse(0);
    }
}
