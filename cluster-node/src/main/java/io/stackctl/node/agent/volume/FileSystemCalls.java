package io.stackctl.node.agent.volume;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.stackctl.node.io.ChildProcess;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.nio.file.Path;
import java.util.List;

/** The file system operations that Java's API lacks. */
public final class FileSystemCalls {
    private static final int AT_FDCWD = -100;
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
    @SuppressWarnings("restricted") // The daemon is started with native access.
    public static void exchange(Path first, Path second) throws IOException {
        var linker = Linker.nativeLinker();
        var rename = linker.downcallHandle(
                linker.defaultLookup().find("renameat2").orElseThrow(() -> cannotExchange("no renameat2")),
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT),
                Linker.Option.captureCallState("errno"));
        var layout = Linker.Option.captureStateLayout();
        int errno;
        try (var arena = Arena.ofConfined()) {
            var state = arena.allocate(layout);
            int result = (int) rename.invokeExact(
                    state,
                    AT_FDCWD,
                    arena.allocateFrom(first.toString()),
                    AT_FDCWD,
                    arena.allocateFrom(second.toString()),
                    RENAME_EXCHANGE);
            errno = result == 0 ? 0 : state.get(JAVA_INT, layout.byteOffset(PathElement.groupElement("errno")));
        } catch (Throwable bug) {
            throw new IllegalStateException(bug);
        }
        if (errno != 0) {
            throw cannotExchange("errno " + errno);
        }
    }

    private static IOException cannotExchange(String cause) {
        return new IOException("the file system cannot swap the volume's directory atomically (" + cause
                + "); remove the volume on this node first");
    }
}
