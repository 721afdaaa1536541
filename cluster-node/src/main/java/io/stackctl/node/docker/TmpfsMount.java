package io.stackctl.node.docker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Mounts a tmpfs with the {@code mount} command. */
public final class TmpfsMount implements MemoryMount {
    /** The end of umount's error for a directory that is not a mount point. */
    private static final String NOT_THERE = "not mounted.";

    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    @Override
    public boolean mounted(Path folder) throws IOException {
        var wanted = folder.toRealPath().toString();
        for (var line : Files.readAllLines(MOUNTS)) {
            var fields = line.split(" ", 4);
            if (fields.length == 4
                    && fields[2].equals("tmpfs")
                    && unescaped(fields[1]).equals(wanted)) {
                return true;
            }
        }
        return false;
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
    public void mount(Path folder) throws IOException {
        var options = "mode=0700,nosuid,nodev,size=" + EngineLimits.SECRET_FILES_BYTES;
        var first = run("mount", "-t", "tmpfs", "-o", options + ",noswap", "stackctl", folder.toString());
        if (first.isEmpty()) {
            return;
        }
        var second = run("mount", "-t", "tmpfs", "-o", options, "stackctl", folder.toString());
        if (!second.isEmpty()) {
            throw new IOException("cannot mount a tmpfs at " + folder + ": " + second);
        }
    }

    @Override
    public void unmount(Path folder) throws IOException {
        var complaint = run("umount", folder.toString());
        // The kernel also lists mounts that a later mount hides, which cannot be reached.
        if (!complaint.isEmpty() && !complaint.endsWith(NOT_THERE)) {
            throw new IOException("cannot unmount " + folder + ": " + complaint);
        }
    }

    /** Unmounts lazily. The memory is freed when the last process stops using it. */
    public void detach(Path folder) throws IOException {
        var complaint = run("umount", "-l", folder.toString());
        if (!complaint.isEmpty()) {
            throw new IOException("cannot unmount " + folder + ": " + complaint);
        }
    }

    /** Runs a command and returns its error output, or an empty string on success. */
    private static String run(String... command) throws IOException {
        var process =
                new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
        process.getOutputStream().close();
        try {
            if (!process.waitFor(EngineLimits.MOUNT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                return command[0] + " timed out";
            }
            var output = new String(process.getInputStream().readNBytes(4096), StandardCharsets.UTF_8).strip();
            return process.exitValue() == 0
                    ? ""
                    : output.isEmpty() ? "exited with code " + process.exitValue() : output;
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            return command[0] + " was interrupted";
        }
    }
}
