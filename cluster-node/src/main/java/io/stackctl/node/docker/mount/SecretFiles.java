package io.stackctl.node.docker.mount;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.AssignedFile.Kind;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Stores the secret and config files of tasks on a tmpfs that the daemon mounts. Each task has a directory, and each
 * file is bind-mounted onto its target. The files survive a daemon restart, so a restart needs no manager. A reboot
 * clears them, and they are recreated for the next task.
 */
public final class SecretFiles {
    private static final String DNS_DIRECTORY = "dns";

    private final Path root;
    private final UnpackedArchives archives;
    private final MemoryMount memory;

    private SecretFiles(Path root, MemoryMount mount) {
        this.archives = new UnpackedArchives(mount);
        this.root = root;
        this.memory = mount;
    }

    /**
     * Opens the store at a directory, and mounts a tmpfs there unless one exists. Any other file system is rejected.
     */
    public static SecretFiles open(Path directory, MemoryMount mount) throws IOException {
        Files.createDirectories(directory);
        if (!mount.mounted(directory)) {
            mount.mount(directory);
        }
        if (!mount.mounted(directory)) {
            throw new IOException(
                    directory + " is not a dedicated tmpfs, so secrets stored there could be written to disk");
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        return new SecretFiles(directory, mount);
    }

    /** Supplies file contents. */
    public interface Source {
        /** Returns empty until the content has arrived. */
        Optional<Bytes> find(AssignedFile file) throws RuntimeFailure;
    }

    /** The result of placing a task's files. */
    public sealed interface PlacementResult {
        record Ready(List<FileBind> binds) implements PlacementResult {
            public Ready {
                binds = List.copyOf(binds);
            }
        }

        /** This file's content has not arrived yet. */
        record Missing(AssignedFile file) implements PlacementResult {}
    }

    /**
     * Creates the task's missing files.
     *
     * @param resolvConf the resolv.conf of a container that uses the node's DNS server
     * @throws RuntimeFailure if a user or group ID is not numeric, or the file system is full
     */
    public PlacementResult place(
            String task,
            List<AssignedFile> files,
            Optional<String> resolvConf,
            Source contents,
            StoredArchive.Layers layers)
            throws RuntimeFailure {
        try {
            return writeFiles(task, files, resolvConf, contents, layers);
        } catch (IOException failure) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "cannot write the task's files: " + failure);
        }
    }

    private PlacementResult writeFiles(
            String task,
            List<AssignedFile> files,
            Optional<String> resolvConf,
            Source contents,
            StoredArchive.Layers layers)
            throws IOException, RuntimeFailure {
        var directory = root.resolve(task);
        var binds = new ArrayList<FileBind>();
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        for (int i = 0; i < files.size(); i++) {
            var file = files.get(i);
            if (ArchiveConfigs.isSynced(file.reference())) {
                continue;
            }
            var location = directory.resolve(Integer.toString(i));
            boolean archive = ArchiveConfigs.isArchive(file.reference());
            var path = archive ? UnpackedArchives.content(location) : location;
            if (!Files.exists(path)) {
                var content = contents.find(file);
                if (content.isEmpty()) {
                    return new PlacementResult.Missing(file);
                }
                write(location, file.reference(), content.get().toArray(), layers);
            }
            binds.add(new FileBind(path, target(file), !(archive && ArchiveConfigs.isWritable(file.reference()))));
        }
        if (resolvConf.isPresent()) {
            binds.add(writeResolvConf(task, resolvConf.get()));
        }
        return new PlacementResult.Ready(binds);
    }

    /** The container can write to the file, so it gets a tmpfs of its own, and cannot use up the space for other tasks' secrets. */
    private FileBind writeResolvConf(String task, String text) throws IOException {
        if (resolvConf(task).isEmpty()) {
            Path directory = root.resolve(task).resolve(DNS_DIRECTORY);
            archives.remove(directory);
            memory.mount(Files.createDirectory(directory));
            write(
                    directory.resolve("resolv.conf"),
                    text.getBytes(StandardCharsets.UTF_8),
                    (int) Files.getAttribute(root, "unix:uid"),
                    (int) Files.getAttribute(root, "unix:gid"),
                    0644);
        }
        return resolvConf(task).orElseThrow();
    }

    public Optional<FileBind> resolvConf(String task) {
        return Optional.of(root.resolve(task).resolve(DNS_DIRECTORY).resolve("resolv.conf"))
                .filter(Files::exists)
                .map(path -> new FileBind(path, FileBind.RESOLV_CONF, false));
    }

    /** The file that says who has stopped the task's container. Like the others, it survives a restart of the daemon but not of the host. */
    public Path stopRecord(String task) {
        return root.resolve(task).resolve("stopped-by");
    }

    public SubpathMounts subpaths(String task) {
        return new SubpathMounts(root.resolve(task).resolve("subpaths"), memory);
    }

    /**
     * Finds the writable copies of uploads whose data should be imported into a volume. Among the tasks of one slot,
     * returns the last {@code matching} copy before each {@code successor} (a task that mounts the volume instead), and
     * the newest copy, oldest first. A copy that another copy replaced is omitted, because the slot has since run
     * without the data written to it.
     */
    public List<WritableCopy> replacedCopies(
            List<TaskAssignment> slot, Predicate<AssignedFile> matching, Predicate<TaskAssignment> successor) {
        // A task's directory last changes when its container is created.
        var modifiedAt = new HashMap<TaskAssignment, Long>();
        slot.forEach(task ->
                modifiedAt.put(task, root.resolve(task.containerTask()).toFile().lastModified()));
        var copies = new ArrayList<WritableCopy>();
        var last = Optional.<WritableCopy>empty();
        for (var task : slot.stream()
                .sorted(Comparator.comparing(task -> modifiedAt.getOrDefault(task, 0L)))
                .toList()) {
            if (successor.test(task)) {
                last.ifPresent(copies::add);
                last = Optional.empty();
            }
            for (int i = 0; i < task.files().size(); i++) {
                var content = UnpackedArchives.content(
                        root.resolve(task.containerTask()).resolve(Integer.toString(i)));
                if (matching.test(task.files().get(i)) && Files.exists(content)) {
                    last = Optional.of(new WritableCopy(task.key(), task.files().get(i), content));
                }
            }
        }
        last.ifPresent(copies::add);
        return copies;
    }

    /** Returns the file's path in the container. */
    public static String target(AssignedFile file) {
        var target = file.reference().target();
        if (target.startsWith("/")) {
            return target;
        }
        return (file.content().kind() == Kind.SECRET ? "/run/secrets/" : "/") + target;
    }

    private static int number(String field, String text) throws RuntimeFailure {
        try {
            return Integer.parseUnsignedInt(text);
        } catch (NumberFormatException _) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED, "the " + field + " of a secret or config must be a number: " + text);
        }
    }

    private void write(Path location, FileReference file, byte[] content, StoredArchive.Layers layers)
            throws IOException, RuntimeFailure {
        int uid = number("uid", file.uid());
        int gid = number("gid", file.gid());
        if (!ArchiveConfigs.isArchive(file)) {
            write(location, content, uid, gid, file.mode());
            return;
        }
        try {
            archives.unpack(content, layers, location, uid, gid);
        } catch (InvalidArchive invalid) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED, "cannot unpack config " + file.name() + ": " + invalid.getMessage());
        }
    }

    /** Writes to a temporary name and renames last, so that an existing file is always complete. */
    private static void write(Path path, byte[] content, int uid, int gid, int mode) throws IOException {
        var temporary = path.resolveSibling(path.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (var channel = FileChannel.open(
                temporary, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly)) {
            var buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
        }
        Files.setAttribute(temporary, "unix:uid", uid);
        Files.setAttribute(temporary, "unix:gid", gid);
        Files.setAttribute(temporary, "unix:mode", mode & 07777);
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Frees the memory of an ended task's large files. A writable directory stays, because the data written to it may
     * be imported into a volume.
     */
    public void releaseLargeFiles(TaskAssignment task) throws RuntimeFailure {
        for (int i = 0; i < task.files().size(); i++) {
            var file = task.files().get(i).reference();
            if (ArchiveConfigs.storedImage(file).isEmpty()) {
                continue;
            }
            var location = root.resolve(task.containerTask()).resolve(Integer.toString(i));
            try {
                if (!ArchiveConfigs.isWritable(file) || !Files.isDirectory(UnpackedArchives.content(location))) {
                    archives.remove(location);
                }
            } catch (IOException failure) {
                throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "cannot remove the task's files: " + failure);
            }
        }
    }

    /** Deletes a task's files. Call only after removing its container, which mounts them. */
    public void remove(String task) throws RuntimeFailure {
        var directory = root.resolve(task);
        try (var files = Files.list(directory)) {
            for (var file : files.toList()) {
                if (Files.isDirectory(file)) {
                    archives.remove(file);
                } else {
                    Files.deleteIfExists(file);
                }
            }
            Files.deleteIfExists(directory);
        } catch (NoSuchFileException _) {
            // The task has no files.
        } catch (IOException failure) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "cannot remove the task's files: " + failure);
        }
    }

    /** Returns the IDs of the tasks that have files. */
    public SortedSet<String> tasks() throws IOException {
        try (var directories = Files.list(root)) {
            var tasks = new TreeSet<String>();
            directories.forEach(directory -> tasks.add(directory.getFileName().toString()));
            return tasks;
        }
    }
}
