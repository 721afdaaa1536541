package io.stackctl.node.agent;

import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.ArchiveReader;
import io.stackctl.node.volume.StagedCopy;
import io.stackctl.node.volume.TreeDigest;
import io.stackctl.node.volume.UsedVolumes;
import io.stackctl.node.volume.VolumeDirectory;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.wire.ArchiveChecksum;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.VolumeQuery;
import io.stackctl.wire.proto.VolumeRead;
import io.stackctl.wire.proto.VolumeWrite;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Predicate;

/** Carries out one volume order on a command stream. */
record VolumeAccess(EngineVolumes engine, UsedVolumes used, CommandStream stream) {
    /** The time for measuring all volumes of a listing. Those that are not reached have no size. */
    private static final Duration MEASURING = Duration.ofSeconds(8);

    void list(VolumeQuery query) throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        long end = System.nanoTime() + MEASURING.toNanos();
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
            // The options of network storage can contain passwords.
            if (volume.onNodeDisk()) {
                message.addAllOptions(Pairs.toMessages(volume.options()));
            }
            if (query.getContents()) {
                message.setEmpty(VolumeDirectory.of(volume).isEmpty());
                engine.users(volume.name()).stream()
                        .filter(user -> user.running() && !user.task())
                        .forEach(user -> message.addContainers(user.name()));
            }
            if (query.getDiscover()) {
                message.setShared(!volume.onNodeDisk()).setEmpty(isKnownEmpty(volume));
            }
            if (query.getSizes()) {
                try {
                    VolumeDirectory.of(volume)
                            .size(Duration.ofNanos(end - System.nanoTime()))
                            .ifPresent(message::setSize);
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

    void read(VolumeRead order) throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        var name = order.getName();
        var directory =
                VolumeDirectory.of(engine.find(name).orElseThrow(() -> new IOException("no such volume: " + name)));
        Predicate<EngineVolumes.User> writers = user -> user.writes() && !order.getLive();
        var remedy = order.getTree()
                ? "stop it first"
                : "stop it first, or use --live to accept an archive that may be inconsistent";
        requireNone(name, writers, remedy);
        var checksum = new ArchiveChecksum();
        try (var archive = new ArchiveReader(directory)) {
            var buffer = new byte[ArchiveChecksum.PART_BYTES];
            for (int length = archive.read(buffer); length > 0; length = archive.read(buffer)) {
                send(ExecOutput.newBuilder().setOutput(checksum.add(buffer, length)));
            }
            archive.finish(order.getLive());
        }
        var tree = order.getTree() ? TreeDigest.of(directory.path()) : "";
        requireNone(name, writers, remedy);
        send(ExecOutput.newBuilder().setDigest(checksum.digest(tree)));
    }

    void write(VolumeWrite order) throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        var directory = VolumeDirectory.of(engine.ensure(
                order.getName(),
                Pairs.fromMessages(order.getLabelsList()),
                Pairs.fromMessages(order.getOptionsList())));
        requireWritable(order, directory);
        try (var staged = new StagedCopy(directory)) {
            var checksum = new ArchiveChecksum();
            for (var input = receive(); !input.hasEnd(); input = receive()) {
                staged.write(checksum.add(input.getInput()));
            }
            var data = staged.finish();
            send(ExecOutput.newBuilder().setDigest(checksum.digest(order.getTree() ? TreeDigest.of(data) : "")));
            if (!receive().getActivate()) {
                throw new LinkBroken("the manager did not confirm the copy");
            }
            requireWritable(order, directory);
            staged.activate();
        }
        used.accept(order.getName());
    }

    void remove(String name) throws RuntimeFailure, IOException {
        var volume = engine.find(name);
        // Containers on other nodes may be using the same data, which no check here would notice.
        if (volume.isPresent() && !volume.get().local()) {
            throw new IOException("volume " + name + " belongs to driver "
                    + volume.get().driver() + "; remove it with `docker volume rm`");
        }
        engine.remove(name);
        used.forget(name);
    }

    private void requireWritable(VolumeWrite order, VolumeDirectory directory) throws RuntimeFailure, IOException {
        requireNone(order.getName(), _ -> true, "stop it first");
        if (!order.getReplace() && !directory.isEmpty()) {
            throw new IOException("volume " + order.getName() + " is not empty; use --replace to overwrite its data");
        }
    }

    private void requireNone(String volume, Predicate<EngineVolumes.User> disturbs, String remedy)
            throws RuntimeFailure, IOException {
        for (var user : engine.users(volume)) {
            if (user.running() && disturbs.test(user)) {
                throw new IOException("volume " + volume + " is in use by " + (user.task() ? "task " : "container ")
                        + user.name() + "; " + remedy);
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
