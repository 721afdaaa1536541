package io.stackctl.node.agent.task;

import io.stackctl.cluster.Slot;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.EngineVolumes.Volume;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.spec.project.Colocation;
import io.stackctl.storage.WrittenStorage;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the anonymous volumes and host directories in which a task outside a project has data. Used by one runner thread. */
final class WrittenStorageWatch {
    /** Short, because a drain that comes sooner does not know of the data. A check only lists an empty directory. */
    static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(WrittenStorageWatch.class);

    private record Candidate(String path, String storage, VolumeDirectory files) {}

    private final TaskRunnerContext context;
    private final List<Candidate> empty = new ArrayList<>();

    /** Those of the volumes that a release may renew. */
    private final List<ServedMark> marks = new ArrayList<>();

    private boolean marked;
    private final SortedMap<String, String> written = new TreeMap<>();
    private Optional<ContainerState> container = Optional.empty();

    WrittenStorageWatch(TaskRunnerContext context) {
        this.context = context;
    }

    /** The volume or host directory by path. */
    SortedMap<String, String> written() {
        return written;
    }

    boolean isWatching() {
        return !empty.isEmpty();
    }

    /** Begins to watch the task's container, once it has run. Later calls do nothing. */
    void begin(TaskAssignment task, ContainerState started) {
        try {
            if (AnonymousVolumes.isOneOffStandalone(task.spec())) {
                findTemporaryVolumes(started);
            } else {
                findCandidates(task, started);
            }
        } catch (RuntimeFailure failure) {
            // This must not fail a running task. The next inspection tries again.
            LOG.warn("cannot check the anonymous volumes of {} yet: {}", started.name(), failure.text());
        }
    }

    /** A one-off standalone service's volumes are deleted with its task, so the managers must know which of them have data. */
    private void findTemporaryVolumes(ContainerState started) throws RuntimeFailure {
        if (container.isPresent() || started.anonymousVolumes().isEmpty()) {
            return;
        }
        Optional<EngineVolumes> engine = context.runtime().volumes();
        if (engine.isEmpty()) {
            return;
        }
        empty.clear();
        for (var mount : started.anonymousVolumes().entrySet()) {
            String path = mount.getKey();
            String name = mount.getValue();
            Optional<Volume> volume = engine.get().find(name).filter(Volume::onNodeDisk);
            if (volume.isEmpty() || AnonymousVolumes.isTemporary(path)) {
                continue;
            }
            boolean filledByImage = SlotVolumes.hasFiles(volume.get(), false)
                    && engine.get().testImageContent(started.image(), path, copy -> SlotVolumes.hasFiles(copy, false));
            if (!filledByImage) {
                watch(path, name, volume.get());
            }
        }
        container = Optional.of(started);
    }

    /** A volume that cannot be read counts as written. */
    private void watch(String path, String name, Volume volume) {
        SlotVolumes.directory(volume)
                .ifPresentOrElse(files -> empty.add(new Candidate(path, name, files)), () -> written.put(path, name));
    }

    private void findCandidates(TaskAssignment task, ContainerState started) throws RuntimeFailure {
        Optional<SlotVolumes> slot = container.isPresent() ? Optional.empty() : SlotVolumes.of(context, task);
        if (slot.isEmpty()) {
            return;
        }
        empty.clear();
        marks.clear();
        for (var mount : started.anonymousVolumes().entrySet()) {
            String name = mount.getValue();
            Optional<Volume> volume = slot.get().engine().find(name).filter(Volume::onNodeDisk);
            boolean unnamed = AnonymousVolumes.isEngineName(name);
            if (volume.isEmpty()
                    || SlotVolumeNames.isRenewed(name)
                    || (unnamed && slot.get().isRenewed(started.image(), mount.getKey()))) {
                volume.flatMap(SlotVolumes::directory).map(ServedMark::of).ifPresent(marks::add);
                continue;
            }
            watch(mount.getKey(), name, volume.get());
        }
        if (task.slot() instanceof Slot.Replica) {
            task.spec()
                    .container()
                    .mounts()
                    .forEach(mount -> hostDirectory(task, mount).ifPresent(empty::add));
        }
        container = Optional.of(started);
    }

    /** Empty for single files such as sockets, for settings and logs, and for storage that other nodes have too. */
    private static Optional<Candidate> hostDirectory(TaskAssignment task, MountSpec mount) {
        String path = AnonymousVolumes.normalizePath(mount.target());
        Optional<String> source = Colocation.hostPath(mount)
                .filter(directory -> mount instanceof MountSpec.Bind
                        && WrittenStorage.of(task.spec(), mount, task.slot()).isPresent()
                        && !AnonymousVolumes.isTemporary(directory)
                        && !AnonymousVolumes.isTemporary(path));
        try {
            if (source.isPresent()) {
                Path directory = VolumeDirectory.locate(source.get());
                if (!SharedFileSystems.contain(directory)) {
                    return Optional.of(new Candidate(path, source.get(), new VolumeDirectory(directory)));
                }
            }
        } catch (IOException failure) {
            LOG.debug("not watching {}: {}", source.orElseThrow(), failure.getMessage());
        }
        return Optional.empty();
    }

    /** Returns whether more data was found. */
    boolean poll() {
        return empty.removeIf(candidate -> {
            try {
                if (!candidate.files().hasEntry(entry -> entry.isRegularFile())) {
                    return false;
                }
                written.put(candidate.path(), candidate.storage());
                return true;
            } catch (IOException _) {
                return false; // The task has deleted a directory just now.
            }
        });
    }

    /** Records beside the renewed volumes that the task serves, so that failed releases do not displace them. */
    void markServed(boolean healthy) {
        if (marked || marks.isEmpty()) {
            return;
        }
        try {
            for (ServedMark mark : marks) {
                mark.set(healthy, context.clock().instant());
            }
            marked = true;
        } catch (IOException failure) {
            LOG.warn("cannot mark an anonymous volume as in service yet: {}", failure.getMessage());
        }
    }

    /** A task that fails while an update would still monitor it has not served, unless it was healthy. */
    void markFailed(TaskAssignment task) {
        if (!marked) {
            return;
        }
        marked = false;
        try {
            for (ServedMark mark : marks) {
                mark.withdrawIfSetAfter(
                        context.clock().instant().minus(task.spec().update().monitor()));
            }
        } catch (IOException failure) {
            LOG.warn("cannot mark an anonymous volume as out of service: {}", failure.getMessage());
        }
    }

    /** Takes a last look, and gives the data a lasting name. If that fails, the next start or the removal does it. */
    void end(TaskAssignment task) {
        poll();
        empty.clear();
        Map<String, String> volumes = container
                .<Map<String, String>>map(ContainerState::anonymousVolumes)
                .orElse(Map.of());
        Optional<SlotVolumes> slot = SlotVolumes.of(context, task);
        if (slot.isEmpty()) {
            return;
        }
        try {
            for (var mount : volumes.entrySet()) {
                if (SlotVolumeNames.isRenewed(mount.getValue())
                        && slot.get()
                                .engine()
                                .find(mount.getValue())
                                .filter(RenewedVolumes::isWritten)
                                .isPresent()) {
                    written.put(mount.getKey(), mount.getValue());
                }
            }
            if (volumes.values().stream().anyMatch(AnonymousVolumes::isEngineName)) {
                written.putAll(slot.get().settle(Optional.of(task)));
            }
        } catch (RuntimeFailure failure) {
            LOG.warn("cannot check the anonymous volumes of {} yet: {}", Labels.containerName(task), failure.text());
        }
    }
}
