package io.stackctl.node.agent.task;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Unwritten;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.node.agent.volume.MountContents;
import io.stackctl.node.agent.volume.PinnedFile;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.agent.volume.VolumeOrigin;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.EngineVolumes.Volume;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.view.TaskAssignment;
import io.stackctl.volume.VolumeMount;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes what a task writes to its mounts. While the task runs, each look examines a fixed number of entries, so the cost does not
 * depend on the number of files. When it has ended, a complete look precedes its last report. Used by one runner thread.
 */
final class StorageWatch {
    private static final Logger LOG = LoggerFactory.getLogger(StorageWatch.class);

    /** Programs usually write their first files as they start. */
    private static final Duration EARLY = Duration.ofSeconds(30);

    private static final Duration EARLY_INTERVAL = Duration.ofMillis(500);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int ENTRIES_PER_LOOK = 200;

    /** Only a failed release asks whether a task has changed anything, so an older task spares its successor the complete look. */
    private static final Duration CHANGES_MATTER = Duration.ofMinutes(30);

    private static final Duration LAST_LOOK_FOR_CHANGES = Duration.ofSeconds(5);

    /** A change is dated by the wall clock, so it can be missed once that has gone back by more than a container needs to start. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMillis(10);

    private final TaskRunnerContext context;
    private final AnonymousStorage anonymous;
    private final SortedMap<String, WatchedMount> watched = new TreeMap<>();
    private final SortedMap<String, String> written = new TreeMap<>();
    private final SortedMap<String, Unwritten> unwritten = new TreeMap<>();

    /** Empty unless this daemon has started the container. */
    private Optional<Instant> start = Optional.empty();

    private long startNanos = System.nanoTime();
    private long suspicions;
    private boolean begun;
    private boolean ended;

    /** Whether {@link #begin} has found what no report may have carried yet. */
    private boolean news;

    StorageWatch(TaskRunnerContext context, AnonymousStorage anonymous) {
        this.context = context;
        this.anonymous = anonymous;
    }

    /** Returns the status with what has been observed. */
    Status describe(TaskAssignment task, Status status) {
        if (!begun && !ended && status.phase() == Phase.STARTING && start.isEmpty()) {
            // Nothing has run yet. The managers must tell that from a change.
            Mounts.of(task.spec()).stream()
                    .filter(StorageWatch::changesMatter)
                    .forEach(mount -> unwritten.put(mount.target(), Unwritten.SO_FAR));
        }
        // An earlier run of the daemon may have found these.
        status.writtenStorage().forEach((path, storage) -> written.putIfAbsent(path, storage));
        return status.withWrittenStorage(written).withUnwritten(unwritten);
    }

    /** Empty if there is nothing to look for. */
    Optional<Duration> interval() {
        return watched.values().stream().anyMatch(WatchedMount::isOpen)
                ? Optional.of(age().compareTo(EARLY) < 0 ? EARLY_INTERVAL : INTERVAL)
                : Optional.empty();
    }

    /** Call this before anything of the task runs, including its hooks. Later calls do nothing. */
    void beforeStart() {
        if (start.isEmpty()) {
            start = Optional.of(Instant.now());
            startNanos = System.nanoTime();
        }
    }

    /** Begins to watch the task's container, once it has run. Later calls do nothing. */
    void begin(TaskAssignment task, ContainerState started) {
        if (begun || ended) {
            return;
        }
        try {
            var before = new TreeMap<>(unwritten);
            unwritten.clear();
            for (Mount mount : Mounts.of(task.spec(), started.anonymousVolumes().keySet())) {
                watch(task, started, mount);
            }
            begun = true;
            suspicions = context.volumes().suspicions();
            var _ = poll();
            news = !written.isEmpty() || !unwritten.equals(before);
        } catch (RuntimeFailure failure) {
            // This must not fail a running task. The next inspection tries again.
            close();
            LOG.warn("cannot check the storage of {} yet: {}", started.name(), failure.text());
        }
    }

    private static boolean changesMatter(Mount mount) {
        return mount.writesData() && !mount.concurrent() && mount.place() != Mount.Place.REMOTE;
    }

    private static boolean isHostPath(Mount mount) {
        return mount.place() == Mount.Place.HOST
                && mount.writesData()
                && mount.source().startsWith("/");
    }

    private void watch(TaskAssignment task, ContainerState started, Mount mount) throws RuntimeFailure {
        if (isHostPath(mount)) {
            watchHostPath(task, started.startedAt(), mount);
        } else if (mount.place() == Mount.Place.PROJECT
                || (mount.writesData()
                        && (mount.place() == Mount.Place.ANONYMOUS || mount.place() == Mount.Place.VOLUME))) {
            Optional<EngineVolumes> engine = context.runtime().volumes();
            String name = started.anonymousVolumes().get(mount.target());
            name = name == null ? expand(task, mount.source()) : name;
            Optional<Volume> volume = engine.isPresent() && !name.isEmpty()
                    ? engine.get().find(name).filter(Volume::onNodeDisk)
                    : Optional.empty();
            if (volume.isPresent()) {
                watchVolume(task, started, mount, volume.get());
            }
        }
    }

    private void watchVolume(TaskAssignment task, ContainerState started, Mount mount, Volume volume)
            throws RuntimeFailure {
        boolean isAnonymous = mount.place() == Mount.Place.ANONYMOUS;
        // A named volume, and every volume of a project but those with its files, is data from the start.
        boolean compares = isAnonymous
                ? AnonymousVolumes.keepsWrittenData(task.spec()) || AnonymousVolumes.isOneOffStandalone(task.spec())
                : mount.place() == Mount.Place.PROJECT;
        try {
            VolumeDirectory files = VolumeDirectory.of(volume);
            Set<String> mountPoints = MountPoints.below(task, mount.target());
            WatchedMount.Comparison comparison =
                    directory -> context.contents().volumes().compare(context, task, mount.target(), directory);
            if (isAnonymous && !VolumeMount.isOneOff(task.spec())) {
                VolumeOrigin origin = anonymous.recordImage(task, started, mount.target(), files);
                comparison = directory -> contents(origin, directory);
            }
            PinnedFile root = PinnedFile.of(
                    isAnonymous ? SlotVolumes.mountedBy(task.key().task().value(), files) : files.path());
            watched.put(
                    mount.target(),
                    new WatchedMount(
                            volume.name(),
                            root,
                            mountPoints,
                            Optional.of(comparison).filter(_ -> compares),
                            start.filter(_ -> changesMatter(mount))));
        } catch (IOException _) {
            if (compares) {
                written.put(mount.target(), volume.name());
            }
        }
    }

    /** A directory is data once it has a file. A single file is there before any task, so it is data once it changes. */
    private void watchHostPath(TaskAssignment task, Optional<Instant> startedAt, Mount mount) throws RuntimeFailure {
        boolean compares = mount.isHostData()
                && !VolumeMount.isOneOff(task.spec())
                && !AnonymousVolumes.isOneOffStandalone(task.spec());
        try {
            Path path = VolumeDirectory.locate(expand(task, mount.source()), Files::exists);
            boolean isFile = Files.isRegularFile(path);
            if (SharedFileSystems.contain(path) || !(isFile || Files.isDirectory(path))) {
                return;
            }
            Set<String> mountPoints = MountPoints.below(task, mount.target());
            Instant first = start.or(() -> startedAt).orElse(Instant.MIN);
            WatchedMount.Comparison comparison = isFile
                    ? file -> ((FileTime) Files.getAttribute(file, "unix:ctime"))
                                    .toInstant()
                                    .isAfter(first)
                            ? MountContents.WRITTEN
                            : MountContents.EMPTY
                    : directory -> contents(new VolumeOrigin(Optional.empty(), List.of(), mountPoints), directory);
            watched.put(
                    mount.target(),
                    new WatchedMount(
                            mount.source(),
                            PinnedFile.of(isFile ? path.toRealPath() : path),
                            mountPoints,
                            Optional.of(comparison).filter(_ -> compares),
                            start.filter(_ -> changesMatter(mount))));
        } catch (IOException _) {
            if (compares) {
                written.put(mount.target(), mount.source());
            }
        }
    }

    private static MountContents contents(VolumeOrigin origin, Path directory) throws IOException {
        return origin.unwrittenFiles(directory)
                .map(files -> files.files() == 0 ? MountContents.EMPTY : MountContents.ORIGINAL)
                .orElse(MountContents.WRITTEN);
    }

    private String expand(TaskAssignment task, String source) throws RuntimeFailure {
        return new TaskTemplate(task, context.owner().node(), context.runtime()::describe).expand(source);
    }

    /** Takes one look. Returns whether it has found anything new. */
    boolean poll() {
        long suspected = context.volumes().suspicions();
        for (WatchedMount mount : watched.values()) {
            if (!changesAreDated()) {
                mount.stopWatchingChanges();
            }
            if (suspected != suspicions) {
                lookCompletely(mount);
            } else if (mount.isOpen()) {
                var _ = mount.look(ENTRIES_PER_LOOK);
            }
        }
        suspicions = suspected;
        boolean found = collect(Unwritten.SO_FAR) || (news && !ended);
        news = false;
        return found;
    }

    private static void lookCompletely(WatchedMount mount) {
        Deadline deadline = Deadline.after(LAST_LOOK_FOR_CHANGES);
        mount.restart();
        while (mount.isOpen() && !mount.look(ENTRIES_PER_LOOK)) {
            if (deadline.hasExpired()) {
                mount.stopWatchingChanges();
            }
        }
    }

    private boolean changesAreDated() {
        Duration age = age();
        return age.compareTo(CHANGES_MATTER) < 0
                && start.filter(time -> Instant.now().plus(CLOCK_TOLERANCE).isAfter(time.plus(age)))
                        .isPresent();
    }

    private Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private boolean collect(Unwritten ifUnchanged) {
        boolean changed = false;
        for (var entry : watched.entrySet()) {
            WatchedMount mount = entry.getValue();
            if (mount.contents().equals(Optional.of(MountContents.WRITTEN))) {
                changed |= written.put(entry.getKey(), mount.storage()) == null;
            }
            Unwritten seen = mount.isUnchanged() ? ifUnchanged : null;
            if (mount.contents().equals(Optional.of(MountContents.ORIGINAL))) {
                seen = Unwritten.ORIGINAL;
            }
            changed |= seen != (seen == null ? unwritten.remove(entry.getKey()) : unwritten.put(entry.getKey(), seen));
        }
        return changed;
    }

    /** Takes the last look, and gives the data its lasting name. If that fails, the next start or the removal does the latter. */
    void end(TaskAssignment task, Status status) {
        if (ended) {
            return;
        }
        try {
            boolean hasStorage = !status.anonymousVolumes().isEmpty()
                    || Mounts.of(task.spec()).stream().anyMatch(Mount::isStorage);
            Optional<ContainerState> container =
                    hasStorage && status.container().isPresent()
                            ? context.runtime().inspect(status.container().get())
                            : Optional.empty();
            boolean stopped = container
                    .filter(state -> state.condition() == ContainerState.Condition.RUNNING)
                    .isEmpty();
            if (start.isPresent() && container.isPresent()) {
                // A container that the engine could not start may have had hooks.
                begin(task, container.get());
            }
            if (!begun && status.runningSince().isPresent()) {
                examineUnwatched(task, status);
            }
            for (WatchedMount mount : watched.values()) {
                if (!changesAreDated() || !stopped) {
                    mount.stopWatchingChanges();
                }
                lookCompletely(mount);
            }
            var _ = collect(Unwritten.BY_TASK);
            if (stopped) {
                written.putAll(anonymous.afterEnd(task, status.anonymousVolumes(), container));
            }
        } catch (RuntimeFailure failure) {
            // The files can be read without the engine, but only the engine can tell that the task no longer writes.
            watched.values().forEach(mount -> {
                mount.stopWatchingChanges();
                lookCompletely(mount);
            });
            var _ = collect(Unwritten.SO_FAR);
            LOG.warn("cannot check the storage of {} completely: {}", Labels.containerName(task), failure.text());
        } finally {
            ended = true;
            close();
        }
    }

    /** For a task that ran under an earlier run of the daemon, and whose container may be gone. */
    private void examineUnwatched(TaskAssignment task, Status status) throws RuntimeFailure {
        for (Mount mount : Mounts.of(task.spec())) {
            if (isHostPath(mount)) {
                watchHostPath(task, status.runningSince(), mount);
            }
        }
        written.putAll(anonymous.withData(task, status.anonymousVolumes()));
    }

    void close() {
        watched.values().forEach(WatchedMount::close);
        watched.clear();
    }
}
