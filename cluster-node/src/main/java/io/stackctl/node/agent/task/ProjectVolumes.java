package io.stackctl.node.agent.task;

import io.stackctl.cluster.TaskKey;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.node.agent.volume.AccessList;
import io.stackctl.node.agent.volume.CopyImport;
import io.stackctl.node.agent.volume.FileSync;
import io.stackctl.node.agent.volume.MountContents;
import io.stackctl.node.agent.volume.PinnedFile;
import io.stackctl.node.agent.volume.ProjectFiles;
import io.stackctl.node.agent.volume.ProjectSync;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.agent.volume.VolumeWriter;
import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.spec.project.SourceLabel;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the project's files in the volumes that replace bind-mounted directories. A volume gets the files of a task's
 * revision just before that task starts, because its container is created while its predecessor still runs.
 */
final class ProjectVolumes {
    private static final int MAX_LISTED_FILES = 3;

    /** The tasks with uploads or project volumes that have started and not ended, oldest first. */
    private final Map<TaskKey, TaskAssignment> running = Collections.synchronizedMap(new LinkedHashMap<>());

    /** The archive that each volume last received from this process. Guarded by {@code this}. */
    private final Map<String, AssignedFile.ContentKey> appliedArchives = new HashMap<>();

    private volatile Optional<DesiredNodeState> desired = Optional.empty();

    private interface Change {
        void apply(VolumeWriter volume) throws IOException, InvalidArchive, RuntimeFailure;
    }

    void update(DesiredNodeState nodeState) {
        desired = Optional.of(nodeState);
    }

    /** Whether the archives that {@link #beforeStart} needs have arrived. */
    static boolean hasReceivedArchives(TaskRunnerContext context, TaskAssignment task) {
        return task.files().stream()
                .filter(file -> ArchiveConfigs.isSynced(file.reference()))
                .allMatch(file -> context.contents().find(file.content()).isPresent());
    }

    /**
     * Replaces volume subpath mounts with bind mounts if the engine does not support subpaths. {@link #beforeStart}
     * mounts their sources.
     */
    static ContainerDefinition withSubpaths(TaskRunnerContext context, ContainerDefinition container)
            throws RuntimeFailure {
        var mounts = new ArrayList<>(container.mounts());
        for (int i = 0; i < mounts.size(); i++) {
            if (mounts.get(i) instanceof MountSpec.Volume volume && needsBind(context, volume)) {
                var source = context.files().subpaths(container.task()).reserve(i);
                mounts.set(
                        i,
                        new MountSpec.Bind(
                                source.toString(), volume.target(), volume.readOnly(), Optional.empty(), false));
            }
        }
        return container.withMounts(mounts);
    }

    private static boolean needsBind(TaskRunnerContext context, MountSpec.Volume volume) throws RuntimeFailure {
        return ArchiveConfigs.isProjectVolume(volume)
                && volume.subpath().isPresent()
                && ApiVersion.parse(context.runtime().describe().engine().apiVersion())
                                .compareTo(ApiVersion.VOLUME_SUBPATH)
                        < 0;
    }

    /** Fills the task's volumes once, and returns warnings for its status. */
    List<String> beforeStart(TaskRunnerContext context, TaskAssignment task) throws RuntimeFailure {
        var warnings = new ArrayList<String>();
        if (!volumes(task).isEmpty() && !running.containsKey(task.key())) {
            synchronized (this) {
                for (var mount : volumes(task)) {
                    warnings.addAll(sync(context, task, mount));
                }
                warnings.addAll(importCopies(context, task));
                admitOwner(context, task);
                mountSubpaths(context, task);
                markRunning(task);
            }
        }
        return warnings;
    }

    /** Compares a volume with the project's files, while no task puts others there. */
    synchronized MountContents compare(Path volume, Set<String> mountPoints) throws IOException {
        return ProjectFiles.compare(volume, mountPoints);
    }

    /** Also counts a file as written if the task's revision has no content for it, because no other node could get it. */
    MountContents compare(TaskRunnerContext context, TaskAssignment task, String target, Path volume)
            throws IOException {
        MountContents contents = compare(volume, MountPoints.below(task, target));
        Optional<AssignedFile> archive = volumes(task).stream()
                .filter(mount -> mount.labels().containsKey(SourceLabel.FILE_LABEL)
                        && AnonymousVolumes.normalizePath(mount.target()).equals(target))
                .flatMap(mount -> archive(task, mount).stream())
                .findFirst();
        if (contents != MountContents.ORIGINAL || archive.isEmpty()) {
            return contents;
        }
        try {
            var content = context.contents().find(archive.get().content());
            return content.isPresent()
                            && Manifest.read(content.get().toArray()).entries().getLast()
                                    instanceof ArchiveEntry.Regular file
                            && file.size() == 0
                    ? MountContents.WRITTEN
                    : contents;
        } catch (InvalidArchive _) {
            return MountContents.WRITTEN;
        }
    }

    /**
     * The path at which a running task of the replica has written the project's files, if this task starts beside it only because
     * the managers took them for unwritten.
     */
    Optional<String> pathInUse(TaskRunnerContext context, TaskAssignment task) throws RuntimeFailure {
        ServiceSpec spec = task.spec();
        List<TaskAssignment> others;
        synchronized (running) {
            others = running.values().stream()
                    .filter(other -> isSameSlot(task, other) && !other.key().equals(task.key()))
                    .toList();
        }
        if (others.isEmpty()
                || running.containsKey(task.key())
                || !spec.update().orderUnset()
                || !spec.rollback().orderUnset()) {
            return Optional.empty();
        }
        for (Mount mount : Mounts.of(spec)) {
            boolean exclusive = mount.place() == Mount.Place.PROJECT
                    && mount.writesData()
                    && !mount.concurrent()
                    && others.stream()
                            .flatMap(other -> Mounts.of(other.spec()).stream())
                            .anyMatch(own -> own.place() == Mount.Place.PROJECT && own.hasSameFilesAs(mount));
            Optional<EngineVolumes.Volume> volume =
                    exclusive ? context.runtime().volumes().orElseThrow().find(mount.source()) : Optional.empty();
            try {
                if (volume.isPresent()
                        && compare(VolumeDirectory.of(volume.get()).path(), MountPoints.below(task, mount.target()))
                                == MountContents.WRITTEN) {
                    return Optional.of(mount.target());
                }
            } catch (IOException _) {
                return Optional.of(mount.target());
            }
        }
        return Optional.empty();
    }

    void markRunning(TaskAssignment task) {
        if (!volumes(task).isEmpty() || task.files().stream().anyMatch(ProjectVolumes::isWritableCopy)) {
            running.putIfAbsent(task.key(), task);
        }
    }

    /**
     * A rollback leaves old tasks running, so their files are restored in the volume when the last task of the other
     * revision ends.
     */
    void taskEnded(TaskRunnerContext context, TaskKey key) throws RuntimeFailure {
        var assigned = desired.map(nodeState -> nodeState.tasks().get(key));
        if (assigned.isPresent()) {
            context.runs().releaseLargeFiles(assigned.get(), context.files());
        }
        var task = running.get(key);
        if (task == null) {
            return;
        }
        synchronized (this) {
            running.remove(key);
            List<TaskAssignment> others;
            synchronized (running) {
                others = List.copyOf(running.values()).reversed();
            }
            for (var mount : volumes(task)) {
                restore(context, task, mount, others);
            }
            for (var other : others) {
                // Import again: a writable copy is not marked as imported while its task still counts as running.
                if (isSameSlot(task, other)) {
                    var _ = importCopies(context, other);
                }
            }
        }
    }

    private void restore(
            TaskRunnerContext context, TaskAssignment ended, MountSpec.Volume mount, List<TaskAssignment> others)
            throws RuntimeFailure {
        var endedArchive = archive(ended, mount).map(AssignedFile::content);
        if (endedArchive.isEmpty()
                || !endedArchive.get().equals(appliedArchives.getOrDefault(name(mount), endedArchive.get()))) {
            return;
        }
        var users = others.stream()
                .flatMap(other -> volumes(other).stream()
                        .filter(otherMount -> otherMount.name().equals(mount.name())
                                && archive(other, otherMount).isPresent())
                        .map(otherMount -> Map.entry(other, otherMount)))
                .toList();
        boolean needed = users.stream()
                .anyMatch(user -> archive(user.getKey(), user.getValue())
                        .map(AssignedFile::content)
                        .equals(endedArchive));
        if (!needed
                && !users.isEmpty()
                && hasReceivedArchives(context, users.getFirst().getKey())) {
            var _ = sync(context, users.getFirst().getKey(), users.getFirst().getValue());
        }
    }

    private List<String> sync(TaskRunnerContext context, TaskAssignment task, MountSpec.Volume mount)
            throws RuntimeFailure {
        var archive = archive(task, mount);
        if (archive.isEmpty()) {
            return List.of();
        }
        var file = Preparation.fileOwners(context, task)
                .remap(List.of(archive.get()))
                .getFirst();
        var content = context.contents()
                .find(file.content())
                .orElseThrow(() -> new RuntimeFailure(
                        Kind.BROKEN, "config " + file.reference().name() + " is missing"));
        appliedArchives.put(name(mount), file.content());
        return change(context, mount, volume -> {
            if (mount.labels().containsKey(SourceLabel.FILE_LABEL)
                    && ProjectSync.wouldEmptyFile(volume, content.toArray())) {
                return;
            }
            var reference = file.reference();
            var declared = new PinnedFile.Owner(
                    Integer.parseUnsignedInt(reference.uid()), Integer.parseUnsignedInt(reference.gid()));
            PinnedFile.Owner owner = new ProjectAccess(context, task).settleOwner(mount, volume, declared);
            if (mount.labels().containsKey(SourceLabel.FILE_LABEL)) {
                FileSync.apply(
                        volume,
                        content.toArray(),
                        mountedArchives(context, mount),
                        context.contents().layers(),
                        owner);
            } else {
                ProjectSync.apply(volume, content.toArray(), context.contents().layers(), owner);
            }
        });
    }

    /** The archives with which the running tasks that mount the volume started. */
    private List<byte[]> mountedArchives(TaskRunnerContext context, MountSpec.Volume mount) {
        List<TaskAssignment> tasks;
        synchronized (running) {
            tasks = List.copyOf(running.values());
        }
        return tasks.stream()
                .flatMap(task -> volumes(task).stream()
                        .filter(other -> other.name().equals(mount.name()))
                        .flatMap(other -> archive(task, other).stream()))
                .map(AssignedFile::content)
                .distinct()
                .flatMap(content -> context.contents().find(content).stream())
                .map(content -> content.toArray())
                .toList();
    }

    /**
     * Earlier tasks of this slot on this node may have had writable copies of uploaded files where this task mounts a
     * volume. Imports those copies into the volume. There can be several copies after a failed attempt.
     */
    private List<String> importCopies(TaskRunnerContext context, TaskAssignment task) throws RuntimeFailure {
        var warnings = new ArrayList<String>();
        var slotTasks = desired.stream()
                .flatMap(nodeState -> nodeState.tasks().values().stream())
                .filter(other -> isSameSlot(task, other))
                .toList();
        for (var mount : volumes(task)) {
            var copies = context.files()
                    .replacedCopies(
                            slotTasks,
                            file -> isWritableCopy(file) && hasTarget(file, mount),
                            other -> volumes(other).stream()
                                    .anyMatch(otherMount -> otherMount.target().equals(mount.target())));
            for (var copy : copies) {
                if (copy.isImported()) {
                    continue;
                }
                warnings.addAll(change(context, mount, volume -> {
                    var archive = context.contents().find(copy.file().content());
                    var uploaded = archive.isPresent()
                            ? Optional.of(Manifest.read(archive.get().toArray()))
                            : Optional.<Manifest>empty();
                    CopyImport.apply(volume, copy.content(), uploaded, mount.subpath());
                    if (!running.containsKey(copy.task())) {
                        copy.markImported();
                    }
                }));
            }
        }
        return warnings;
    }

    /** A file has one owner, but its services may run as several users. */
    private static void admitOwner(TaskRunnerContext context, TaskAssignment task) throws RuntimeFailure {
        for (MountSpec.Volume mount : volumes(task)) {
            Optional<PinnedFile.Owner> user = mount.labels().containsKey(SourceLabel.FILE_LABEL)
                    ? new ProjectAccess(context, task).declaredOwner(mount)
                    : Optional.empty();
            if (user.isPresent() && mount.subpath().isPresent()) {
                var _ = change(context, mount, volume -> {
                    try (var file = volume.mountSource(mount.subpath().orElseThrow())) {
                        AccessList.admit(file, user.get().uid(), !mount.readOnly());
                    }
                });
            }
        }
    }

    private static void mountSubpaths(TaskRunnerContext context, TaskAssignment task) throws RuntimeFailure {
        var mounts = task.spec().container().mounts();
        for (int i = 0; i < mounts.size(); i++) {
            if (mounts.get(i) instanceof MountSpec.Volume mount
                    && ArchiveConfigs.isProjectVolume(mount)
                    && mount.subpath().isPresent()) {
                int index = i;
                var _ = change(context, mount, volume -> {
                    try (var source = volume.mountSource(mount.subpath().orElseThrow())) {
                        context.files().subpaths(task.containerTask()).mountIfReserved(index, source.path());
                    }
                });
            }
        }
    }

    private static List<String> change(TaskRunnerContext context, MountSpec.Volume mount, Change change)
            throws RuntimeFailure {
        var engine = context.runtime()
                .volumes()
                .orElseThrow(() -> new RuntimeFailure(Kind.REFUSED, "this node's engine has no volumes"));
        var found = engine.ensure(name(mount), mount.labels(), Map.of());
        try (var root = PinnedFile.of(VolumeDirectory.of(found).path())) {
            var volume = new VolumeWriter(root);
            change.apply(volume);
            var saved = volume.savedPaths();
            return saved.isEmpty()
                    ? List.of()
                    : List.of("files in volume " + name(mount)
                            + " had conflicting changes; the tasks' versions are kept as "
                            + String.join(", ", saved.subList(0, Math.min(saved.size(), MAX_LISTED_FILES)))
                            + (saved.size() > MAX_LISTED_FILES
                                    ? " and " + (saved.size() - MAX_LISTED_FILES) + " more"
                                    : ""));
        } catch (IOException
                | UncheckedIOException
                | InvalidArchive
                | InvalidPathException
                | NumberFormatException
                | ArithmeticException failure) {
            throw new RuntimeFailure(
                    failure instanceof IOException ? Kind.BROKEN : Kind.REFUSED,
                    "cannot update the project's files in volume " + name(mount) + ": " + failure.getMessage());
        }
    }

    private static List<MountSpec.Volume> volumes(TaskAssignment task) {
        return ArchiveConfigs.projectVolumes(task.spec().container());
    }

    private static Optional<AssignedFile> archive(TaskAssignment task, MountSpec.Volume mount) {
        return task.files().stream()
                .filter(file -> ArchiveConfigs.isSynced(file.reference()) && hasTarget(file, mount))
                .findFirst();
    }

    private static boolean hasTarget(AssignedFile file, MountSpec mount) {
        return file.reference().target().equals(mount.target());
    }

    private static boolean isWritableCopy(AssignedFile file) {
        return ArchiveConfigs.isArchive(file.reference()) && ArchiveConfigs.isWritable(file.reference());
    }

    private static boolean isSameSlot(TaskAssignment task, TaskAssignment other) {
        return task.key().service().equals(other.key().service()) && task.slot().equals(other.slot());
    }

    private static String name(MountSpec.Volume mount) {
        return mount.name().orElseThrow();
    }
}
