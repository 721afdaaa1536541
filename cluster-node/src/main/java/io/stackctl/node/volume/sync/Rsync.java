package io.stackctl.node.volume.sync;

import com.google.protobuf.ByteString;
import io.stackctl.node.io.ChildProcess;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.CopyPacer;
import io.stackctl.node.volume.mirror.SyncTunnel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Runs one end of rsync on a tunnel. Each node chooses its own arguments. The target is the client, so the filters are its own too. */
final class Rsync {
    private static final Pattern SUPPORTED_VERSION = Pattern.compile("version v?(3\\.([2-9]|\\d\\d)|[4-9])\\.");

    /** Database pages, logs and holes compress well, and the lowest level costs little for other data. */
    private static final List<String> COMMON_OPTIONS = List.of(
            "--archive",
            "--hard-links",
            "--acls",
            "--xattrs",
            "--numeric-ids",
            "--inplace",
            "--compress",
            "--compress-level=1",
            "--timeout=1800");

    /** What a client of version 3.2 announces to its server. Later clients accept it. */
    private static final String CLIENT_CAPABILITIES = "-e.LsfxCIv";

    /** A client talks only to a remote shell, so it passes its stdin and stdout on as descriptors 3 and 4. */
    private static final String CLIENT = "exec rsync \"$@\" 3<&0 4>&1 >&2 </dev/null";

    /** The {@code cat} of uutils, as in Ubuntu 26.04, would keep the pipe locked while it waits for input. */
    private static final String REMOTE_SHELL =
            "sh -c 'exec 5<&0 2>/dev/null; dd bs=64K <&5 >&4 & exec dd bs=64K <&3 4>&- 5<&-'";

    /** A database page. By default, rsync would send 32 KiB for each changed page of a 1 GiB file. */
    private static final long MIN_BLOCK_BYTES = 8 << 10;

    private static final long MAX_BLOCK_BYTES = 128 << 10;

    /** The sender keeps a file's block checksums in memory. */
    private static final long BLOCKS_PER_FILE = 1 << 19;

    private interface EndOfOutput {
        void run() throws IOException, InterruptedException;
    }

    private static final Duration VERSION_TIMEOUT = Duration.ofMinutes(1);

    private Rsync() {}

    static void requireInstalled() throws CopyFailure, InterruptedException {
        if (!isInstalled()) {
            throw new CopyFailure("rsync 3.2 or later is not installed; install it on that node");
        }
    }

    private static boolean isInstalled() throws CopyFailure, InterruptedException {
        try {
            var result = ChildProcess.probe(List.of("rsync", "--version"), VERSION_TIMEOUT);
            return SUPPORTED_VERSION.matcher(result.messages()).find();
        } catch (TimeoutException _) {
            throw new CopyFailure(
                    "`rsync --version` did not finish in time; check the load and the disks of that node");
        } catch (IOException _) {
            return false;
        }
    }

    /** Runs {@code onSent} when rsync has finished, and then waits for the target to accept the files. */
    static void send(Path directory, SyncTunnel tunnel, Runnable onSent) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("rsync", "--server", "--sender", CLIENT_CAPABILITIES));
        command.addAll(COMMON_OPTIONS);
        command.addAll(List.of(".", "./"));
        run(command, directory, tunnel, () -> {
            onSent.run();
            tunnel.send(SyncTunnel.END_OF_SECTION);
        });
    }

    /** Leaves the section open, for the caller to end once it has accepted the files. */
    static void receive(Path directory, long largestFile, boolean sparse, SyncTunnel tunnel)
            throws IOException, InterruptedException {
        long blockBytes =
                Math.clamp(Long.highestOneBit(largestFile / BLOCKS_PER_FILE), MIN_BLOCK_BYTES, MAX_BLOCK_BYTES);
        var command = new ArrayList<>(List.of("sh", "-c", CLIENT, "rsync"));
        command.addAll(COMMON_OPTIONS);
        if (sparse) {
            command.add("--sparse");
        }
        command.addAll(List.of(
                "--no-inc-recursive",
                "--delete-before",
                "--modify-window=-1",
                "--block-size=" + blockBytes,
                "--filter=-x security.selinux",
                "--filter=-x system.*",
                "--blocking-io",
                "--rsh=" + REMOTE_SHELL,
                "source:./",
                "./"));
        run(command, directory, tunnel, () -> {});
    }

    private static void run(List<String> command, Path directory, SyncTunnel tunnel, EndOfOutput endOfOutput)
            throws IOException, InterruptedException {
        try (var pumps = Executors.newThreadPerTaskExecutor(
                        Thread.ofPlatform().daemon().name("rsync").factory());
                var rsync = ChildProcess.startTiedToThread(command, directory, Map.of())) {
            var ended = new ExecutorCompletionService<Boolean>(pumps);
            boolean background = CopyPacer.isActive();
            try {
                var _ = ended.submit(() -> CopyPacer.run(background, () -> {
                    feed(rsync, tunnel);
                    return true;
                }));
                var _ = ended.submit(() -> {
                    tunnel.sendAll(rsync.output());
                    endOfOutput.run();
                    requireSuccess(rsync.await());
                    return true;
                });
                ended.take().get();
                ended.take().get();
            } catch (ExecutionException failure) {
                if (failure.getCause() instanceof IOException cause) {
                    throw cause;
                }
                throw new IllegalStateException(failure);
            } finally {
                // The process that writes the files is a child of the client.
                if (rsync.process().isAlive()) {
                    rsync.process().descendants().forEach(ProcessHandle::destroyForcibly);
                }
                pumps.shutdownNow();
            }
        }
    }

    private static void feed(ChildProcess rsync, SyncTunnel tunnel) throws IOException, InterruptedException {
        ByteString data;
        do {
            CopyPacer.beforeRead();
            data = tunnel.receive();
            try {
                data.writeTo(rsync.input());
                rsync.input().flush();
                if (data.isEmpty()) {
                    rsync.input().close();
                }
            } catch (IOException _) {
                // Rsync has exited, and its result has the cause.
            }
        } while (!data.isEmpty());
    }

    private static void requireSuccess(ChildProcess.Result result) throws CopyFailure {
        if (result.code() != 0) {
            throw new CopyFailure("cannot copy the files: " + result.summary());
        }
    }
}
