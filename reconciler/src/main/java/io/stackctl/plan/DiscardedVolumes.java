package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeReasons;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the anonymous volumes that are deleted with the tasks that a plan stops. Only {@link #withData} omits those that
 * seem empty.
 */
final class DiscardedVolumes {
    private DiscardedVolumes() {}

    static List<DataLoss> ofChangedService(ClusterState state, Service live, ServiceSpec wanted) {
        return ofChangedService(state, live, wanted, (_, _) -> true);
    }

    /**
     * Returns the volumes of a one-off standalone service in which a node has found data. This omits those of outdated tasks,
     * because an earlier change gave them up.
     */
    static List<DataLoss> withData(ClusterState state, Service live, ServiceSpec wanted) {
        if (!AnonymousVolumes.isOneOffStandalone(state.spec(live)) || AnonymousVolumes.isDisposable(wanted)) {
            return List.of();
        }
        return ofChangedService(
                state,
                live,
                wanted,
                (task, path) -> task.status().writtenStorage().containsKey(path)
                        && state.spec(live).keepsTasksOf(state.spec(task.spec()))
                        && !Mounts.disposableTargets(wanted).contains(path));
    }

    private static List<DataLoss> ofChangedService(
            ClusterState state, Service live, ServiceSpec wanted, BiPredicate<Task, String> included) {
        if (state.tasks()
                .of(live.id())
                .values()
                .allMatch(task -> task.status().anonymousVolumes().isEmpty())) {
            return List.of();
        }
        var surplus = new TreeSet<>(
                Slots.of(wanted, SlotTasks.all(state.tasks().of(live.id())), state.nodes()).surplus().stream()
                        .map(SlotTasks::slot)
                        .toList());
        int generation = AnonymousVolumes.generation(wanted);
        var persistentPaths = AnonymousVolumes.paths(wanted);
        var cause = generation == 0
                ? "an anonymous volume is not passed on to the next task"
                : "the anonymous volume is not kept";
        return losses(
                state,
                live,
                cause,
                included.and((task, path) -> surplus.contains(task.slot())
                        || (!wanted.keepsTasksOf(state.spec(task.spec()))
                                && !(generation == AnonymousVolumes.FIRST_GENERATION
                                        && persistentPaths.contains(path)))));
    }

    static List<DataLoss> ofRemovedService(ClusterState state, Service live) {
        return losses(state, live, "the service is removed with its anonymous volume", (_, _) -> true);
    }

    private static List<DataLoss> losses(
            ClusterState state, Service live, String cause, BiPredicate<Task, String> discarded) {
        boolean keptByNodes = AnonymousVolumes.keepsWrittenData(state.spec(live));
        if (state.spec(live).mode().job()) {
            return List.of();
        }
        var nodes = new TreeMap<String, SortedSet<String>>();
        SlotTasks.all(state.tasks().of(live.id())).stream()
                .flatMap(slotTasks -> Stream.concat(slotTasks.occupants().stream(), slotTasks.finalAttempt().stream()))
                .forEach(task -> task.status().anonymousVolumes().forEach((path, name) -> {
                    if (AnonymousVolumes.isEngineName(name) && !keptByNodes && discarded.test(task, path)) {
                        nodes.computeIfAbsent(path, _ -> new TreeSet<>())
                                .add(VolumeReasons.name(state, task.node().orElseThrow()));
                    }
                }));
        return nodes.entrySet().stream()
                .map(path -> new DataLoss(
                        DataLoss.Kind.DISCARDED,
                        live.name(),
                        path.getKey(),
                        "",
                        List.copyOf(path.getValue()),
                        cause,
                        copyCommand(live.name(), path.getKey())))
                .toList();
    }

    /** The command that saves the files of a service or a replica in the current directory. */
    static String copyCommand(String source, String path) {
        return "stackctl cp " + quoted(source + ":" + path) + " .";
    }

    /**
     * Quotes an argument for the shell, because the path may come from an untrusted image and the user will paste the
     * suggested command.
     */
    static String quoted(String argument) {
        return argument.matches("[A-Za-z0-9_./:-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
