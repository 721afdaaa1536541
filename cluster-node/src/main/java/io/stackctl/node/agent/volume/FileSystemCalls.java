package io.stackctl.node.agent.volume;

import io.stackctl.node.io.ChildProcess;
import io.stackctl.node.io.Libc;
import io.stackctl.node.io.Libc.Function;
import io.stackctl.node.io.Libc.SystemCall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The file system operations that Java's API lacks. */
public final class FileSystemCalls {
    private static final int RENAME_EXCHANGE = 2;

    private FileSystemCalls() {}

    /** Flushes the whole file system that contains the path. One syncfs is much faster than an fsync for each file. */
    public static void syncFileSystem(Path path) throws IOException {
        try (var sync = ChildProcess.start(List.of("sync", "--file-system", "--", path.toString()))) {
            var writeback = new WritebackProgress(Path.of("/proc/vmstat"));
            var result = sync.join(ChildProcess.STALL_TIMEOUT, writeback::hasAdvanced);
            if (result.code() != 0) {
                throw new IOException("cannot write the data to disk: " + result.summary());
            }
        }
    }

    public static void delete(Path directory) throws IOException {
        try (var rm = ChildProcess.start(List.of("rm", "-rf", "--one-file-system", "--", directory.toString()))) {
            var result = rm.join();
            if (result.code() != 0) {
                throw new IOException("cannot delete " + directory + ": " + result.summary());
            }
        }
    }

    /** Swaps two directories atomically. */
    public static void exchange(Path first, Path second) throws IOException {
        try (var libc = new Libc()) {
            libc.call(
                    Function.SYSCALL,
                    SystemCall.RENAMEAT2.number,
                    Libc.AT_FDCWD,
                    libc.path(first),
                    Libc.AT_FDCWD,
                    libc.path(second),
                    RENAME_EXCHANGE);
        } catch (IOException failure) {
            throw new IOException(
                    "the file system cannot swap the volume's directory atomically (" + failure.getMessage()
                            + "); remove the volume on this node first",
                    failure);
        }
    }
}
