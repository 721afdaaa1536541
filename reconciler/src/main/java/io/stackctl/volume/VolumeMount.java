package io.stackctl.volume;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Platform;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.TemplateException;
import io.stackctl.view.TaskPlaceholders;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A named, node-local volume as one task mounts it.
 *
 * @param name with its placeholders expanded
 * @param pinsToNode whether the task has to run where the data is: false for a disposable volume and for a global
 *     service
 */
public record VolumeMount(String name, boolean readOnly, boolean pinsToNode, Files files) {
    /** Where the volume's first files come from. */
    public enum Files {
        /** From tasks or their image, so the volume is data from the start. */
        OWN,
        /** From the project, to one copy that all tasks share. */
        SHARED,
        /** From the project, to a copy on each node that runs a task. */
        SPREAD
    }

    /** Bounds the work of one template; a name needs a few steps. */
    private static final long TEMPLATE_BUDGET = 10_000;

    /** Whether the spec mounts any named, node-local volume or data directory. Cheaper than {@link #of}. */
    public static boolean any(ServiceSpec spec) {
        for (var mount : AnonymousVolumes.mounts(spec)) {
            if (mount instanceof MountSpec.Volume volume && volume.onNodeDisk()) {
                return true;
            }
        }
        return !DataDirectory.of(spec).isEmpty();
    }

    /**
     * Whether the spec is that of a job, a pre-deploy command or {@code stackctl run}. The slots of such a service own
     * no volume data.
     */
    public static boolean isOneOff(ServiceSpec spec) {
        return spec.mode().job() || RunOnce.source(spec).isPresent();
    }

    /** The volumes of the slot's tasks, each once and in the order of their names. */
    public static List<VolumeMount> of(ServiceSpec spec, Slot slot) {
        var mounts = new TreeMap<String, VolumeMount>();
        List<MountSpec> declared = AnonymousVolumes.mounts(spec);
        List<Mount> views = Mounts.of(spec);
        for (int i = 0; i < declared.size(); i++) {
            if (declared.get(i) instanceof MountSpec.Volume volume && volume.onNodeDisk()) {
                Mount mount = views.get(i);
                boolean pins = mount.isOnNodeDisk() && !spec.mode().onEachNode();
                Files files = mount.place() != Mount.Place.PROJECT
                        ? Files.OWN
                        : volume.spreads() ? Files.SPREAD : Files.SHARED;
                stableName(mount.source(), spec, slot)
                        .ifPresent(name -> mounts.merge(
                                name, new VolumeMount(name, mount.readOnly(), pins, files), VolumeMount::merge));
            }
        }
        for (var directory : DataDirectory.of(spec)) {
            mounts.put(
                    directory.volume(),
                    new VolumeMount(
                            directory.volume(),
                            directory.readOnly(),
                            !spec.mode().onEachNode(),
                            Files.OWN));
        }
        return List.copyOf(mounts.values());
    }

    /** The volumes of all slots of the service. */
    public static List<VolumeMount> of(ServiceSpec spec) {
        var mounts = new TreeMap<String, VolumeMount>();
        int slots = distinctSlots(spec);
        for (int slot = 1; slot <= slots; slot++) {
            of(spec, new Slot.Replica(slot)).forEach(mount -> mounts.put(mount.name(), mount));
        }
        return List.copyOf(mounts.values());
    }

    /** Whether the mount refers to the node-local volume {@code name} in any of the service's slots. */
    public static boolean refersTo(ServiceSpec spec, MountSpec.Volume mount, String name) {
        if (!mount.name().orElse("").contains("{{")) {
            return name.equals(mount.name().orElse(null)) && mount.onNodeDisk();
        }
        return mount.onNodeDisk()
                && IntStream.rangeClosed(1, distinctSlots(spec))
                        .mapToObj(slot -> stableName(mount.name().orElseThrow(), spec, new Slot.Replica(slot)))
                        .anyMatch(Optional.of(name)::equals);
    }

    /** The number of slots whose volumes can differ. */
    private static int distinctSlots(ServiceSpec spec) {
        return spec.mode() instanceof Mode.Replicated(int replicas) && hasPlaceholders(spec)
                ? Math.max(1, replicas)
                : 1;
    }

    private static VolumeMount merge(VolumeMount first, VolumeMount second) {
        return new VolumeMount(
                first.name,
                first.readOnly && second.readOnly,
                first.pinsToNode || second.pinsToNode,
                first.files == second.files ? first.files : Files.OWN);
    }

    private static boolean hasPlaceholders(ServiceSpec spec) {
        return AnonymousVolumes.mounts(spec).stream()
                .anyMatch(mount -> mount instanceof MountSpec.Volume volume
                        && volume.name().orElse("").contains("{{"));
    }

    /**
     * Expands the placeholders in a volume name. Returns empty if the name depends on the node or on an ID: placing a
     * later task on the volume's node would not reliably give it the same volume.
     */
    private static Optional<String> stableName(String name, ServiceSpec spec, Slot slot) {
        if (!name.contains("{{")) {
            return Optional.of(name);
        }
        try {
            var template = GoTemplate.parse(name, TaskPlaceholders.FUNCTIONS);
            var expanded = expand(template, spec, slot, "a");
            return Optional.of(expanded).filter(expand(template, spec, slot, "b")::equals);
        } catch (TemplateException _) {
            // The agent rejects the task with the template's error.
            return Optional.empty();
        }
    }

    private static String expand(GoTemplate template, ServiceSpec spec, Slot slot, String id) {
        var task = new TaskKey(new ServiceId(id), new TaskId(id));
        return template.applyStrictly(
                TaskPlaceholders.data(task, slot, spec, new NodeId(id), id, new Platform(id, id)), TEMPLATE_BUDGET);
    }
}
