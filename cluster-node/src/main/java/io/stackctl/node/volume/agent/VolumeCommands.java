package io.stackctl.node.volume.agent;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.agent.AgentFeatures;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.agent.task.ImagePrefetch;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.sync.KeptExpiry;
import io.stackctl.node.volume.sync.KeptVolumes;
import io.stackctl.node.volume.sync.TargetFull;
import io.stackctl.node.volume.sync.UnusableCopy;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ExecRequest;
import io.stackctl.wire.proto.VolumeCommand;
import io.stackctl.wire.proto.VolumeRestore;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the volume commands that a manager sends to this node, each on its own stream and thread. */
public final class VolumeCommands implements AgentFeatures.VolumeRequests {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeCommands.class);

    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final ManagerLink link;
    private final ContainerRuntime runtime;
    private final UsedVolumes used;
    private final VolumeBackups backups;
    private final SyncCommands syncs;
    private final ImagePrefetch prefetch;
    private final DirectTransfers direct;
    private final Map<String, Thread> running = new ConcurrentHashMap<>();
    private final Map<String, Thread> lockedVolumes = new HashMap<>();
    private final Map<Thread, String> readVolumes = new ConcurrentHashMap<>();

    /** The commands that outlive a session, and whether theirs has ended. */
    private final Map<Thread, Boolean> sessionEnded = new ConcurrentHashMap<>();

    public VolumeCommands(
            ManagerLink link,
            ContainerRuntime runtime,
            UsedVolumes used,
            DirectTransfers direct,
            VolumeBackups backups,
            SyncCommands syncs,
            ImagePrefetch prefetch) {
        this.link = link;
        this.runtime = runtime;
        this.used = used;
        this.direct = direct;
        this.backups = backups;
        this.syncs = syncs;
        this.prefetch = prefetch;
    }

    /**
     * Starts the command without blocking. Uses a platform thread, because a virtual thread would occupy its carrier
     * while it waits for a pipe.
     */
    @Override
    public void start(ExecRequest request) {
        var thread =
                Thread.ofPlatform().daemon().name("volume-" + request.getId()).unstarted(() -> run(request));
        running.put(request.getId(), thread);
        if (request.getStart().getVolume().getOutlivesSession()) {
            sessionEnded.put(thread, false);
        }
        thread.start();
    }

    @Override
    public void cleanUp() {
        Thread.ofVirtual().name("backup-cleanup").start(backups::cleanUp);
    }

    @Override
    public void sessionEnded() {
        sessionEnded.replaceAll((_, _) -> true);
        running.values().stream()
                .filter(thread -> !sessionEnded.containsKey(thread))
                .forEach(Thread::interrupt);
    }

    /** If the daemon exits before the mirrors are deleted, its next start deletes the rest. */
    @Override
    public void close() {
        var threads = new ArrayList<>(running.values());
        threads.forEach(Thread::interrupt);
        threads.add(Thread.ofPlatform().daemon().name("backup-cleanup").start(backups::close));
        Threads.await(threads, CLOSE_TIMEOUT);
    }

    private void run(ExecRequest request) {
        try (var stream = link.openCommand()) {
            if (stream.send(ExecOutput.newBuilder()
                            .setRequestId(request.getId())
                            .build())
                    && stream.send(execute(request.getStart().getVolume(), stream))) {
                stream.finish();
                while (stream.receive().isPresent()) {
                    // The manager closes the stream after it has received everything.
                }
            }
        } catch (LinkBroken broken) {
            LOG.debug("the stream of a volume operation has ended: {}", broken.getMessage());
        } catch (InterruptedException _) {
            // The session has ended, and with it the manager's side of the operation.
        } finally {
            running.remove(request.getId());
            sessionEnded.remove(Thread.currentThread());
            readVolumes.remove(Thread.currentThread());
        }
    }

    private ExecOutput execute(VolumeCommand command, ManagerLink.CommandStream stream)
            throws LinkBroken, InterruptedException {
        try {
            if (running.size() > AgentLimits.MAX_COMMANDS) {
                throw new IOException("the node is already running " + AgentLimits.MAX_COMMANDS + " volume operations");
            }
            var engine = runtime.volumes().orElseThrow(() -> new IOException("the node's runtime has no volumes"));
            var access = new VolumeAccess(engine, used, direct, stream);
            discardMirrors(command);
            switch (command.getKindCase()) {
                case LIST -> {
                    if (command.getList().getIntact()) {
                        requireIntact(command.getList().getNamesList());
                    }
                    requireOnHost(command.getList().getHostDirectoriesList());
                    access.list(command.getList());
                }
                case READ -> {
                    readVolumes.put(Thread.currentThread(), command.getRead().getName());
                    access.read(command.getRead());
                }
                case WRITE ->
                    withVolumeLock(
                            command.getWrite().getName(),
                            () -> access.write(command.getWrite(), readVolumes::containsValue));
                case REMOVE -> withVolumeLock(command.getRemove(), () -> access.remove(command.getRemove()));
                case ACCEPT -> withVolumeLock(command.getAccept(), () -> used.recordAsOriginal(command.getAccept()));
                case CONFIRM_HANDOVER -> access.confirmHandover(command.getConfirmHandover());
                case BACKUP -> backups.backup(command.getBackup(), stream);
                case CHECK_REPOSITORY -> backups.checkRepository(command.getCheckRepository(), stream);
                case DUMP -> backups.dump(command.getDump(), stream);
                case RESTORE ->
                    withVolumeLock(command.getRestore().getName(), () -> restore(command.getRestore(), engine, stream));
                case SYNC ->
                    withVolumeLocks(
                            SyncCommands.locks(command.getSync()),
                            () -> syncs.run(command.getSync(), engine, stream, readVolumes::containsValue));
                case PREFETCH ->
                    prefetch.run(
                            command.getPrefetch(),
                            () -> stream.send(
                                    ExecOutput.newBuilder().setCopied(0).build()));
                case KIND_NOT_SET -> throw new IOException("the daemon is too old for this operation; upgrade it");
            }
            return ExecOutput.newBuilder().setExitCode(0).build();
        } catch (RuntimeFailure | IOException failure) {
            return ExecOutput.newBuilder()
                    .setRefused(String.valueOf(failure.getMessage()))
                    .setSyncImpossible(command.hasSync() && failure instanceof CopyFailure)
                    .setTargetFull(failure instanceof TargetFull)
                    .setCopyUnusable(failure instanceof UnusableCopy)
                    .setImageMissing(
                            command.hasPrefetch() && failure instanceof RuntimeFailure cause && !cause.unreachable())
                    .build();
        }
    }

    /** A restore deletes no kept copy, but it continues a burst of replacements. */
    private void restore(VolumeRestore command, EngineVolumes engine, ManagerLink.CommandStream stream)
            throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        try (var _ = KeptExpiry.begin(new KeptVolumes(engine, command.getName()), InstantSource.system())) {
            backups.restore(command, stream);
        }
    }

    /** Incoming data may need the mirrors' space. A volume that is removed or moved away needs no mirror. */
    private void discardMirrors(VolumeCommand command) {
        if (command.hasWrite()) {
            backups.discardAllMirrors();
        } else if (command.hasRemove()) {
            backups.discardMirror(command.getRemove());
        } else if (command.getRead().getTree()) {
            // The volume's services are stopped, so the move does not wait for this.
            Thread.ofPlatform()
                    .daemon()
                    .name("backup-cleanup")
                    .start(() -> backups.discardMirror(command.getRead().getName()));
        }
    }

    /**
     * Fails if the data of one of the volumes was lost. This prevents an empty volume that replaced a lost one from
     * being moved or backed up as if it held the data.
     */
    private void requireIntact(List<String> names) throws RuntimeFailure, IOException {
        for (var name : names) {
            var blockingReason = used.condition(name)
                    .blockingReason(name, runtime.describe().hostname())
                    .map(Advice::text);
            if (blockingReason.isPresent()) {
                throw new IOException(blockingReason.get());
            }
        }
    }

    private static void requireOnHost(List<String> directories) throws IOException {
        for (String directory : directories) {
            if (Files.notExists(Path.of(directory))) {
                throw new IOException("the host has no directory " + directory + "; copy the data there first");
            }
        }
    }

    private interface Change {
        void run() throws RuntimeFailure, IOException, LinkBroken, InterruptedException;
    }

    private void withVolumeLocks(List<String> volumes, Change change)
            throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        if (volumes.isEmpty()) {
            change.run();
        } else {
            withVolumeLock(volumes.getFirst(), () -> withVolumeLocks(volumes.subList(1, volumes.size()), change));
        }
    }

    /**
     * Runs the change under the volume's lock. An abandoned transfer may hold the lock until it has deleted its staging
     * directory.
     */
    private void withVolumeLock(String volume, Change change)
            throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        synchronized (lockedVolumes) {
            Thread holder = lockedVolumes.get(volume);
            if (holder != null && sessionEnded.getOrDefault(holder, false)) {
                holder.interrupt();
            }
            if (!Deadline.after(CLEANUP_TIMEOUT)
                    .await(lockedVolumes, () -> lockedVolumes.putIfAbsent(volume, Thread.currentThread()) == null)) {
                throw new IOException("an earlier operation on volume " + volume + " is still running; try again");
            }
        }
        try {
            change.run();
        } finally {
            synchronized (lockedVolumes) {
                lockedVolumes.remove(volume);
                lockedVolumes.notifyAll();
            }
        }
    }
}
