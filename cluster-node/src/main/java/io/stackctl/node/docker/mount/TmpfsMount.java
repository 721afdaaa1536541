package io.stackctl.node.docker.mount;

import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.io.Libc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/*
 * Every task has a tmpfs, so the system calls are tried first: they cost far less than starting a program. If they
 * fail, the programs run, whose errors explain more.
 */
/** Mounts and unmounts a tmpfs. */
public final class TmpfsMount implements MemoryMount {
    /** The end of umount's error for a directory that is not a mount point. */
    private static final String NOT_MOUNTED = "not mounted.";

    private static final long NOSUID_NODEV = 0x2 | 0x4;

    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    @Override
    public boolean mounted(Path directory) throws IOException {
        return mountPoints("tmpfs"::equals).contains(directory.toRealPath().toString());
    }

    /** The mount points of the given file system types, in the order of mounting. */
    private static List<String> mountPoints(Predicate<String> types) throws IOException {
        return Files.readAllLines(MOUNTS).stream()
                .map(line -> line.split(" ", 4))
                .filter(fields -> fields.length == 4 && types.test(fields[2]))
                .map(fields -> unescaped(fields[1]))
                .toList();
    }

    /** The kernel escapes whitespace and backslashes in paths as octal. */
    private static String unescaped(String path) {
        return path.replace("\\040", " ").replace("\\011", "\t").replace("\\134", "\\");
    }

    /**
     * Disables swapping where the kernel supports it (6.4 and later). Does not use noexec, because configs often hold
     * entrypoint scripts.
     */
    @Override
    public void mount(Path directory) throws IOException {
        var options = "mode=0700,size=" + EngineLimits.SECRET_FILES_BYTES;
        if (tryMount(directory, options + ",noswap") || tryMount(directory, options)) {
            return;
        }
        var error = MountCommand.run(
                "mount", "-t", "tmpfs", "-o", "nosuid,nodev," + options, "stackctl", directory.toString());
        if (!error.isEmpty()) {
            throw new IOException("cannot mount a tmpfs at " + directory + ": " + error);
        }
    }

    private static boolean tryMount(Path directory, String options) {
        try (var libc = new Libc()) {
            return libc.attempt(
                            Libc.Function.MOUNT,
                            libc.constant("stackctl"),
                            libc.path(directory),
                            libc.constant("tmpfs"),
                            NOSUID_NODEV,
                            libc.constant(options))
                    == 0;
        }
    }

    private static boolean tryUnmount(Path directory) {
        try (var libc = new Libc()) {
            return libc.attempt(Libc.Function.UMOUNT2, libc.path(directory), 0) == 0;
        }
    }

    @Override
    public void unmount(Path directory) throws IOException {
        // Unpacked archives and subpaths of volumes are mounted within the tmpfs of the secrets. A failure here is
        // reported later, when unmounting the parent fails because it is busy.
        var prefix = (Files.exists(directory) ? directory.toRealPath() : directory) + "/";
        for (var nested : mountPoints(_ -> true).reversed()) {
            if (nested.startsWith(prefix)) {
                var _ = MountCommand.run("umount", "-l", nested);
            }
        }
        if (tryUnmount(directory)) {
            return;
        }
        var problem = MountCommand.run("umount", directory.toString());
        // The kernel also lists mounts that a later mount hides, which cannot be unmounted, so "not mounted" is not an
        // error.
        if (!problem.isEmpty() && !problem.endsWith(NOT_MOUNTED)) {
            throw new IOException("cannot unmount " + directory + ": " + problem);
        }
    }

    /** Makes the file system at {@code from} visible at {@code to} as well. */
    public void bind(Path from, Path to) throws IOException {
        MountCommand.require("mount", "--bind", from.toString(), to.toString());
    }

    /** Unmounts lazily. The memory is freed when the last process stops using it. */
    public void detach(Path directory) throws IOException {
        var problem = MountCommand.run("umount", "-l", directory.toString());
        if (!problem.isEmpty()) {
            throw new IOException("cannot unmount " + directory + ": " + problem);
        }
    }
}
