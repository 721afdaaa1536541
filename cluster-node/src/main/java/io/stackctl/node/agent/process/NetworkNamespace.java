package io.stackctl.node.agent.process;

import io.stackctl.node.io.Libc;
import io.stackctl.node.io.Libc.Function;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs code in the network namespace of another process. Sockets that it opens stay in that namespace. */
public final class NetworkNamespace {
    private static final int CLONE_NEWNET = 0x40000000;

    private NetworkNamespace() {}

    /**
     * Runs {@code work} on a dedicated platform thread, which then exits. {@code work} must start no threads, which
     * would inherit the namespace.
     */
    public static <T> T call(long pid, Callable<T> work) throws IOException, InterruptedException {
        var result = new FutureTask<>(() -> {
            if (Files.isSameFile(file(Long.toString(pid)), file("self"))) {
                // Entering even this namespace would need privileges.
                return work.call();
            }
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
        try (var libc = new Libc()) {
            long file = libc.attempt(Function.OPENAT, Libc.AT_FDCWD, libc.path(file(pid)), Libc.O_CLOEXEC);
            if (file < 0) {
                return false;
            }
            long result = libc.attempt(Function.SETNS, file, CLONE_NEWNET);
            libc.attempt(Function.CLOSE, file);
            return result == 0;
        }
    }

    private static Path file(String pid) {
        return Path.of("/proc", pid, "ns", "net");
    }
}
