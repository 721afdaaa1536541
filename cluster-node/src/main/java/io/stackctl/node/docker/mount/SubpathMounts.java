package io.stackctl.node.docker.mount;

import io.stackctl.node.docker.RuntimeFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The bind mount sources for one task's volume subpaths, on an engine that does not support subpaths. The engine must
 * not get a path inside a volume, because a container could replace it with a link to the host's files. The mounts are
 * on a tmpfs of their own, which is unmounted before anything is deleted, so removing the task's files cannot reach a
 * volume.
 */
public final class SubpathMounts {
    private final Path directory;
    private final MemoryMount memory;

    SubpathMounts(Path directory, MemoryMount memory) {
        this.directory = directory;
        this.memory = memory;
    }

    /** Returns the source for a mount. It must exist when the container is created, and is resolved again when it starts. */
    public Path reserve(int index) throws RuntimeFailure {
        try {
            Files.createDirectories(directory);
            if (!memory.mounted(directory)) {
                memory.mount(directory);
            }
            return Files.exists(source(index)) ? source(index) : Files.createDirectory(source(index));
        } catch (IOException failure) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "cannot write the task's files: " + failure);
        }
    }

    /**
     * Bind-mounts the subpath onto its reserved source. {@code descriptorPath} is the path of an open file descriptor for the
     * subpath.
     */
    public void mountIfReserved(int index, Path descriptorPath) throws IOException {
        var source = source(index);
        if (!Files.exists(source)) {
            return;
        }
        // An earlier attempt may have mounted it.
        var _ = MountCommand.run("umount", "-l", source.toString());
        Files.delete(source);
        if (Files.isDirectory(descriptorPath)) {
            Files.createDirectory(source);
        } else {
            Files.createFile(source);
        }
        MountCommand.require("mount", "--no-canonicalize", "--bind", descriptorPath.toString(), source.toString());
    }

    private Path source(int index) {
        return directory.resolve(Integer.toString(index));
    }
}
