package io.stackctl.simulation.engine;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The files on a simulated node, and the tasks' mounts of them. It imitates {@code AnonymousStorage}, and serves only {@linkplain Images#writes writing programs}. */
public final class AgentDisk {
    /** One file that a program has created. */
    public record Write(Task writer, ServiceSpec spec, NodeId node, Instant at) {
        @Override
        public String toString() {
            return "what %s (%s) wrote on %s at %s"
                    .formatted(writer.id().value(), spec.container().image(), node.value(), at);
        }
    }

    /** The files that tasks have added to a volume or a host path. */
    static final class Directory {
        final List<Write> writes = new ArrayList<>();

        boolean hasData() {
            return !writes.isEmpty();
        }
    }

    /** A volume's directory that was swapped for an empty one, because a running task had it. */
    private record Aside(String volume, Directory directory, TaskFiles former, TaskFiles successor) {}

    private final World world;
    private final Agent agent;
    private final Map<String, Directory> directories = new TreeMap<>();
    private final List<Aside> asides = new ArrayList<>();

    AgentDisk(World world, Agent agent) {
        this.world = world;
        this.agent = agent;
    }

    /** Empty unless the task mounts something at {@link Images#DATA}. */
    Optional<TaskFiles> mount(Task task, ServiceSpec spec, Container container) {
        String image = Images.behavior(spec);
        if (Images.writes(image).isEmpty()) {
            return Optional.empty();
        }
        return Mounts.of(spec, Images.hasVolume(image) ? Set.of(Images.DATA) : Set.of()).stream()
                .filter(mount -> mount.target().equals(Images.DATA))
                .findFirst()
                .map(mount -> new TaskFiles(world, agent, container, task, spec, mount, storage(task, spec, mount)));
    }

    private static String storage(Task task, ServiceSpec spec, Mount mount) {
        if (mount.place() != Mount.Place.ANONYMOUS) {
            return mount.source();
        }
        return AnonymousVolumes.keepsWrittenData(spec)
                ? names(task, spec).data(AnonymousVolumes.generationInNames(spec), Images.DATA)
                : "%064x".formatted(task.id().value().hashCode());
    }

    private static SlotVolumeNames names(Task task, ServiceSpec spec) {
        return SlotVolumeNames.ofReplica(spec.name(), ((Slot.Replica) task.slot()).number());
    }

    /** Empty while the task must wait, because a running task of its replica has data there. */
    Optional<Directory> open(TaskFiles files) {
        Directory directory = directories.computeIfAbsent(files.storage, _ -> new Directory());
        TaskFiles user = agent.containers.values().stream()
                .filter(other -> other.live() && other.slot.equals(files.task.slot()))
                .flatMap(other -> other.files.stream())
                .filter(other -> other.storage.equals(files.storage))
                .findFirst()
                .orElse(null);
        if (user == null || !files.avoidsOverlap()) {
            return Optional.of(directory);
        }
        if (directory.hasData()) {
            user.look();
            return Optional.empty();
        }
        if (!files.isAnonymous()) {
            return Optional.of(directory);
        }
        var empty = new Directory();
        asides.add(new Aside(files.storage, directory, user, files));
        directories.put(files.storage, empty);
        return Optional.of(empty);
    }

    /** Ends the overlaps of a task that has ended. Returns the volume to which its data has moved, if it has. */
    Optional<String> close(TaskFiles files) {
        for (Aside aside : List.copyOf(asides)) {
            boolean ofSuccessor = aside.successor().equals(files);
            if (ofSuccessor || aside.former().equals(files)) {
                asides.remove(aside);
                Directory left = ofSuccessor ? directories.put(aside.volume(), aside.directory()) : aside.directory();
                if (left != null && left.hasData()) {
                    return Optional.of(names(files.task, files.spec)
                            .leftBehind(files.task.id().value(), Images.DATA));
                }
            }
        }
        return Optional.empty();
    }
}
