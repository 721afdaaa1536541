package io.stackctl.node.agent.process;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs code in the network namespace of another process. Sockets that it opens stay in that namespace. */
public final class NetworkNamespace {
    private static final int O_CLOEXEC = 0x80000;
    private static final int CLONE_NEWNET = 0x40000000;

    private static final MethodHandle OPEN = function("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
    private static final MethodHandle SETNS = function("setns", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
    private static final MethodHandle CLOSE = function("close", ValueLayout.JAVA_INT);

    private NetworkNamespace() {}

    /**
     * Runs {@code work} on a dedicated platform thread, which then exits. {@code work} must start no threads, which
     * would inherit the namespace.
     */
    public static <T> T call(long pid, Callable<T> work) throws IOException, InterruptedException {
        var result = new FutureTask<>(() -> {
            if (!enter(Long.toString(pid))) {
                throw new IOException("cannot enter the network namespace of process " + pid);
            }
            try {
                return work.call();
            } finally {
                // Waking a virtual thread can start a carrier thread, which would stay in this namespace.
                var _ = enter("self");
            }
        });
        Thread.ofPlatform().daemon().name("network-namespace").start(result);
        try {
            return result.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException("unexpected failure in a network namespace", failure);
        }
    }

    private static boolean enter(String pid) {
        try (var arena = Arena.ofConfined()) {
            int file = (int) OPEN.invokeExact(arena.allocateFrom("/proc/" + pid + "/ns/net"), O_CLOEXEC);
            if (file < 0) {
                return false;
            }
            int result = (int) SETNS.invokeExact(file, CLONE_NEWNET);
            var _ = (int) CLOSE.invokeExact(file);
            return result == 0;
        } catch (Throwable impossible) {
            throw new IllegalStateException("unexpected exception from a native call", impossible);
        }
    }

    @SuppressWarnings("restricted") // The daemon is started with native access.
    private static MethodHandle function(String name, MemoryLayout... arguments) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(ValueLayout.JAVA_INT, arguments));
    }
}
