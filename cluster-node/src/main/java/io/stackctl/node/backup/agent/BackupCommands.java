package io.stackctl.node.backup.agent;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.backup.restic.ResticFailure;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.agent.VolumeBackups;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.wire.proto.BackupResult;
import io.stackctl.wire.proto.DumpBackup;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ResticAccess;
import io.stackctl.wire.proto.VolumeBackup;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the backup commands that a manager sends to this node. A command is aborted when its stream closes. */
public final class BackupCommands implements VolumeBackups {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCommands.class);

    private final ContainerRuntime runtime;
    private final UsedVolumes usedVolumes;
    private final Processes processes;
    private final MirrorCache cache;
    private final MirrorQueue mirrorQueue = new MirrorQueue();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final RestoreSpace restoreSpace;

    public BackupCommands(ContainerRuntime runtime, UsedVolumes usedVolumes, Processes processes, MirrorCache cache) {
        this.runtime = runtime;
        this.usedVolumes = usedVolumes;
        this.processes = processes;
        this.cache = cache;
        this.restoreSpace = new RestoreSpace(cache);
    }

    /**
     * Deletes the temporary data and mirrors of an earlier daemon. It waits for the engine, because those mirrors do not
     * give way when the disk fills. If it fails, the next command deletes them.
     */
    @Override
    public void cleanUp() {
        try {
            for (int attempt = 1; !deleteLeftovers() && attempt < BackupLimits.MAX_CLEANUP_ATTEMPTS; attempt++) {
                if (closed.await(BackupLimits.CLEANUP_RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        } catch (IOException | RuntimeFailure failure) {
            LOG.debug("cannot look for temporary backup data: {}", failure.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if the engine is unreachable. */
    private boolean deleteLeftovers() throws IOException, RuntimeFailure {
        try {
            Scratch.deleteLeftovers(engine());
            return true;
        } catch (RuntimeFailure failure) {
            if (failure.unreachable()) {
                return false;
            }
            throw failure;
        }
    }

    @Override
    public void discardMirror(String volume) {
        cache.discard(volume);
    }

    @Override
    public void discardAllMirrors() {
        cache.discardIf(_ -> true);
    }

    @Override
    public void close() {
        closed.countDown();
        cache.close();
    }

    @Override
    public void checkRepository(ResticAccess repository, CommandStream stream)
            throws IOException, InterruptedException {
        runAndSendResult(
                stream,
                () -> BackupResult.newBuilder()
                        .setRepositoryId(new Restic(repository).repositoryId())
                        .build());
    }

    @Override
    public void backup(VolumeBackup command, CommandStream stream) throws IOException, InterruptedException {
        var progress = new ProgressMeter();
        runAndSendResult(
                stream,
                progress,
                new FileBackup(
                        runtime,
                        HostDirectoryVolumes.of(engine(), command),
                        usedVolumes,
                        cache,
                        mirrorQueue,
                        progress,
                        command)::run);
    }

    @Override
    public void dump(DumpBackup command, CommandStream stream) throws IOException, InterruptedException {
        var progress = new ProgressMeter();
        runAndSendResult(
                stream, progress, new Dump(runtime, engine(), processes, cache.pauseLock(), progress, command)::run);
    }

    @Override
    public void restore(VolumeRestore command, CommandStream stream)
            throws IOException, RuntimeFailure, InterruptedException {
        try (var scratch = Scratch.create(engine());
                var restore = new StagedRestore(target(command, scratch), scratch, command)) {
            var staged =
                    BackupResult.newBuilder().setSnapshot(command.getSnapshot()).build();
            var progress = new ProgressMeter();
            runAndSendResult(stream, progress, () -> {
                restore.stage(new Restic(command.getRepository()).withProgress(progress::set), restoreSpace);
                return staged;
            });
            runAndSendResult(stream, () -> {
                var unconfirmed = "the manager did not confirm the restore";
                if (!SupervisedWork.call(
                        () -> awaitConfirmation(stream),
                        SupervisedWork.deadline(BackupLimits.ACTIVATION_TIMEOUT, unconfirmed))) {
                    throw new IOException(unconfirmed);
                }
                // Activate without interruption, because an interrupt could leave a new volume without its data.
                return staged.toBuilder()
                        .setKept(SupervisedWork.callUninterruptibly(restore::activate)
                                .orElse(""))
                        .build();
            });
        } catch (ResticFailure failure) {
            if (failure.isDamage() && command.getReportDamage()) {
                send(
                        stream,
                        ExecOutput.newBuilder()
                                .setBackup(BackupResult.newBuilder().setDamage(String.valueOf(failure.getMessage()))));
            }
            throw failure;
        }
    }

    private RestoreTarget target(VolumeRestore command, Scratch scratch) throws IOException, RuntimeFailure {
        return command.getHostPath().isEmpty()
                ? new VolumeTarget(engine(), usedVolumes, scratch, command)
                : DirectoryTarget.of(engine(), scratch, command.getHostPath());
    }

    private static boolean awaitConfirmation(CommandStream stream) throws InterruptedException {
        try {
            return stream.receive().filter(ExecInput::getActivate).isPresent();
        } catch (LinkBroken _) {
            return false;
        }
    }

    /** Sends heartbeats, and then the work's result. A heartbeat that cannot be sent ends the work. */
    private static void runAndSendResult(CommandStream stream, SupervisedWork.Work<BackupResult> work)
            throws IOException, InterruptedException {
        runAndSendResult(stream, new ProgressMeter(), work);
    }

    private static void runAndSendResult(
            CommandStream stream, ProgressMeter progress, SupervisedWork.Work<BackupResult> work)
            throws IOException, InterruptedException {
        var sentAt = new AtomicLong(System.nanoTime());
        var result = SupervisedWork.call(work, () -> {
            if (System.nanoTime() - sentAt.get() > BackupLimits.HEARTBEAT_INTERVAL.toNanos()) {
                send(stream, progress.heartbeat());
                sentAt.set(System.nanoTime());
            }
        });
        send(stream, ExecOutput.newBuilder().setBackup(result));
    }

    private static void send(CommandStream stream, ExecOutput.Builder output) throws IOException, InterruptedException {
        try {
            if (!stream.send(output.build())) {
                throw new IOException("the manager closed the stream");
            }
        } catch (LinkBroken broken) {
            throw new IOException(broken.getMessage(), broken);
        }
    }

    private EngineVolumes engine() throws IOException {
        return runtime.volumes().orElseThrow(() -> new IOException("the node's runtime has no volumes"));
    }

    static String requireValidFileName(String name) throws IOException {
        if (!name.matches("[a-zA-Z0-9][\\w.-]{0,254}")) {
            throw new IOException("invalid name of a volume or dump: " + name);
        }
        return name;
    }

    static List<String> tags(List<String> baseTags, Instant time, long size) {
        return Stream.concat(
                        baseTags.stream(),
                        Stream.of(
                                BackupSnapshot.tag(BackupSnapshot.TIME, time),
                                BackupSnapshot.tag(BackupSnapshot.SIZE, size)))
                .toList();
    }
}
