package io.stackctl.node.volume.agent;

import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.ArchiveReader;
import io.stackctl.node.volume.files.ArchiveWriter;
import io.stackctl.node.volume.files.ComparisonProgress;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.files.TreeDigest;
import io.stackctl.node.volume.sync.HandoverMarker;
import io.stackctl.node.volume.sync.KeptExpiry;
import io.stackctl.node.volume.sync.KeptVolumes;
import io.stackctl.node.volume.sync.Lineage;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.wire.ArchiveChecksum;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.VolumeQuery;
import io.stackctl.wire.proto.VolumeRead;
import io.stackctl.wire.proto.VolumeWrite;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Carries out one volume command on a command stream. */
record VolumeAccess(EngineVolumes engine, UsedVolumes used, DirectTransfers direct, CommandStream stream) {
    /** The number of chunks between progress reports, when data is sent directly to another node. */
    private static final int CHUNKS_PER_REPORT = 8;

    /**
     * The timeout for measuring all volumes of a listing. Volumes that are not measured in time are listed without a
     * size.
     */
    private static final Duration SIZE_TIMEOUT = Duration.ofSeconds(8);

    private void listWriters(List<String> names) throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        for (String name : names) {
            var users = name.startsWith("/") ? engine.bindingContainers(name) : engine.mountingContainers(name);
            var message = EngineVolumeMessage.newBuilder().setName(name);
            users.stream()
                    .filter(EngineVolumes.MountingContainer::isForeignWriter)
                    .forEach(user -> message.addContainers(user.name()));
            send(ExecOutput.newBuilder().setVolume(message));
        }
    }

    void list(VolumeQuery query) throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        if (query.getWriters()) {
            listWriters(query.getNamesList());
            return;
        }
        var deadline = Deadline.after(SIZE_TIMEOUT);
        var volumes = new ArrayList<>(engine.list());
        for (var name : query.getNamesList()) {
            if (query.getDiscover() && AnonymousVolumes.isEngineName(name)) {
                engine.find(name).ifPresent(volumes::add);
            }
        }
        for (var volume : volumes) {
            if (query.getNamesCount() > 0 && !query.getNamesList().contains(volume.name())) {
                continue;
            }
            var message = EngineVolumeMessage.newBuilder()
                    .setName(volume.name())
                    .setDriver(volume.driver())
                    .setMountpoint(volume.mountpoint())
                    .setCreatedAt(volume.createdAt())
                    .addAllLabels(Pairs.toMessages(volume.labels()));
            // Omit the options of network storage, because they can contain passwords.
            if (volume.onNodeDisk()) {
                message.addAllOptions(Pairs.toMessages(volume.options()));
            }
            if (query.getContents()) {
                message.setEmpty(VolumeDirectory.of(volume).isEmpty());
                engine.mountingContainers(volume.name()).stream()
                        .filter(container -> container.running() && !container.isTask())
                        .forEach(container -> message.addContainers(container.name()));
            }
            if (query.getDiscover()) {
                message.setShared(!volume.onNodeDisk()).setEmpty(isKnownEmpty(volume));
            }
            if (query.getSizes()) {
                try {
                    var directory = VolumeDirectory.of(volume);
                    directory
                            .usage(deadline.remaining())
                            .ifPresent(usage -> message.setSize(usage.bytes())
                                    .setLastWriteSeconds(usage.lastWrite().getEpochSecond()));
                    if (message.hasSize() && !deadline.hasExpired() && HandoverMarker.hasSameFiles(directory.path())) {
                        message.setUnchanged(true).setHandoverConfirmed(HandoverMarker.isConfirmed(directory.path()));
                        HandoverMarker.fingerprint(directory.path()).ifPresent(message::setHandover);
                    }
                    message.addAllLineage(Lineage.of(directory.path()).sources())
                            .setEmpty(directory.isEmpty());
                } catch (IOException _) {
                    // The volume is listed without a size.
                }
            }
            send(ExecOutput.newBuilder().setVolume(message));
        }
    }

    private static boolean isKnownEmpty(EngineVolumes.Volume volume) {
        try {
            return VolumeDirectory.of(volume).isEmpty();
        } catch (IOException _) {
            return false;
        }
    }

    void read(VolumeRead command) throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        var name = command.getName();
        var directory =
                VolumeDirectory.of(engine.find(name).orElseThrow(() -> new IOException("no such volume: " + name)));
        Predicate<EngineVolumes.MountingContainer> writers = container -> container.readWrite() && !command.getLive();
        var remedy = command.getTree()
                ? "stop it first"
                : "stop it first, or use --live to accept an archive that may be inconsistent";
        requireUnused(name, writers, remedy);
        if (command.getTree()) {
            HandoverMarker.write(directory.path());
        }
        var checksum = new ArchiveChecksum();
        var sender = command.hasReceiver() ? direct.connect(command.getReceiver()) : Optional.<VolumeSender>empty();
        // The leader adds the bytes that it has relayed to this count.
        var heartbeat = new ComparisonHeartbeat(
                stream, () -> ExecOutput.newBuilder().setCopied(sender.isPresent() ? checksum.bytes() : 0));
        try (var archive = new ArchiveReader(directory, command.getLive(), heartbeat)) {
            var buffer = new byte[ArchiveChecksum.PART_BYTES];
            long chunks = 0;
            for (int length = archive.read(buffer); length > 0; length = archive.read(buffer)) {
                var data = checksum.add(buffer, length);
                if (sender.isEmpty()) {
                    send(ExecOutput.newBuilder().setOutput(data));
                    continue;
                }
                sender.get().send(data);
                if (chunks++ % CHUNKS_PER_REPORT == 0) {
                    send(ExecOutput.newBuilder().setCopied(checksum.bytes()));
                }
            }
            archive.finish();
            if (sender.isPresent()) {
                sender.get().finish();
            }
        } finally {
            sender.ifPresent(VolumeSender::close);
        }
        var tree = command.getTree() ? TreeDigest.of(directory.path()) : "";
        requireUnused(name, writers, remedy);
        Lineage lineage = command.getTree() ? Lineage.ofSuccessor(directory.path()) : Lineage.UNKNOWN;
        send(ExecOutput.newBuilder().setDigest(checksum.digest(tree)).addAllLineage(lineage.sources()));
    }

    void write(VolumeWrite command, Predicate<String> isBeingRead)
            throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        var directory = VolumeDirectory.of(engine.ensure(
                command.getName(),
                Pairs.fromMessages(command.getLabelsList()),
                Pairs.fromMessages(command.getOptionsList())));
        requireWritable(command, directory);
        try (var expiry = KeptExpiry.begin(new KeptVolumes(engine, command.getName()), InstantSource.system())) {
            var unreported = new ArrayList<String>(command.getKeep() ? expiry.expire(isBeingRead) : List.of());
            if (command.getReportsRoom()) {
                sendNames(unreported);
                unreported.clear();
                send(ExecOutput.newBuilder().setCopied(0));
            }
            Optional<String> kept = replaceData(command, directory, expiry);
            used.recordAsOriginal(command.getName());
            if (kept.isPresent()) {
                sendNames(List.of(kept.get()));
                sendNames(unreported);
                sendNames(expiry.expire(isBeingRead.or(kept.get()::equals)));
            }
        }
    }

    /** Returns the volume that keeps the previous data. */
    private Optional<String> replaceData(VolumeWrite command, VolumeDirectory directory, KeptExpiry expiry)
            throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        try (var staged = StagedCopy.beside(directory);
                var archive = new ArchiveWriter(staged, directory)) {
            var checksum = new ArchiveChecksum();
            ExecInput end = receiveArchive(command, data -> archive.write(checksum.add(data)));
            archive.finish(
                    command.getHeartbeats()
                            ? new ComparisonHeartbeat(
                                    stream, () -> ExecOutput.newBuilder().setCopied(0))
                            : ComparisonProgress.IGNORED);
            var tree = staged.seal();
            send(ExecOutput.newBuilder().setDigest(checksum.digest(command.getTree() ? tree.summary() : "")));
            if (!receive().getActivate()) {
                throw new LinkBroken("the manager did not confirm the copy");
            }
            requireWritable(command, directory);
            Lineage lineage = command.getTree()
                    ? new Lineage(end.getEnd().getLineageList())
                    : Lineage.ofArchive(checksum.digest(""));
            // An interrupt between the steps of the swap would leave the new data under the name of the kept volume.
            return SupervisedWork.callUninterruptibly(() -> {
                Optional<String> kept = Optional.empty();
                if (command.getKeep() && !directory.isEmpty()) {
                    kept = Optional.of(expiry.replace(staged, command.getReplacesCurrent(), lineage));
                } else {
                    staged.activate(directory);
                }
                lineage.recordFor(directory.path());
                return kept;
            });
        }
    }

    private void sendNames(List<String> volumes) throws LinkBroken, InterruptedException {
        for (String volume : volumes) {
            send(ExecOutput.newBuilder()
                    .setVolume(EngineVolumeMessage.newBuilder().setName(volume)));
        }
    }

    void confirmHandover(String name) throws RuntimeFailure, IOException {
        Optional<EngineVolumes.Volume> volume = engine.find(name);
        if (volume.isPresent()) {
            HandoverMarker.confirm(VolumeDirectory.of(volume.get()).path());
        }
    }

    /** The data comes from the source node or from the leader. In both cases, the leader signals its end, with the message that this returns. */
    private ExecInput receiveArchive(VolumeWrite command, VolumeReceiver.Sink sink)
            throws IOException, LinkBroken, InterruptedException {
        var transfer = Optional.of(command)
                .filter(VolumeWrite::hasSender)
                .map(_ -> direct.receiver().expect(command.getSender(), sink));
        try {
            if (transfer.isPresent()) {
                send(ExecOutput.newBuilder().setCopied(0));
            }
            ExecInput input = receive();
            for (; !input.hasEnd(); input = receive()) {
                sink.write(input.getInput());
            }
            return input;
        } finally {
            transfer.ifPresent(VolumeReceiver.Transfer::close);
        }
    }

    void remove(String name) throws RuntimeFailure, IOException {
        var volume = engine.find(name);
        // Refuse to remove a volume of another driver: containers on other nodes may be using the same data, and this
        // node cannot detect that.
        if (volume.isPresent() && !volume.get().local()) {
            throw new IOException("volume " + name + " belongs to driver "
                    + volume.get().driver() + "; remove it with `docker volume rm`");
        }
        engine.remove(name);
        used.forget(name);
    }

    private void requireWritable(VolumeWrite command, VolumeDirectory directory) throws RuntimeFailure, IOException {
        requireUnused(command.getName(), _ -> true, "stop it first");
        if (!command.getReplace() && !directory.isEmpty()) {
            throw new IOException("volume " + command.getName() + " is not empty; use --replace to overwrite its data");
        }
    }

    private void requireUnused(String volume, Predicate<EngineVolumes.MountingContainer> conflicts, String remedy)
            throws RuntimeFailure, IOException {
        for (var container : engine.mountingContainers(volume)) {
            if (container.running() && conflicts.test(container)) {
                throw new IOException("volume " + volume + " is in use by "
                        + (container.isTask() ? "task " : "container ") + container.name() + "; " + remedy);
            }
        }
    }

    private ExecInput receive() throws LinkBroken, InterruptedException {
        return stream.receive().orElseThrow(() -> new LinkBroken("the manager closed the stream"));
    }

    private void send(ExecOutput.Builder output) throws LinkBroken, InterruptedException {
        if (!stream.send(output.build())) {
            throw new LinkBroken("the manager closed the stream");
        }
    }
}
