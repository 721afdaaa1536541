package io.stackctl.node.volume.agent;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.node.volume.mirror.SyncTunnel;
import io.stackctl.node.volume.sync.CopyInstallation;
import io.stackctl.node.volume.sync.SyncSource;
import io.stackctl.node.volume.sync.SyncStore;
import io.stackctl.node.volume.sync.SyncTarget;
import io.stackctl.node.volume.sync.UnusableCopy;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.SyncCommand;
import io.stackctl.wire.proto.SyncSend;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Connects the commands on synced copies to their streams. A command is aborted when its stream closes. */
public record SyncCommands(
        NodeId node, ContainerRuntime runtime, UsedVolumes used, DirectTransfers direct, MirrorCache cache) {
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofHours(24);

    private interface Work {
        void run() throws IOException, RuntimeFailure, InterruptedException;
    }

    /** The names that the command must lock, in the order in which to lock them. */
    static List<String> locks(SyncCommand command) {
        var names = new TreeSet<String>();
        if (!command.hasSend() && !command.hasCheck()) {
            command.getVolumesList().forEach(name -> names.add(name + " (synced copy)"));
        }
        if (command.hasInstall()) {
            names.addAll(command.getVolumesList());
        }
        return List.copyOf(names);
    }

    void run(SyncCommand command, EngineVolumes engine, ManagerLink.CommandStream stream, Predicate<String> isBeingRead)
            throws IOException, RuntimeFailure, InterruptedException {
        List<String> volumes = command.getVolumesList();
        for (String name : volumes) {
            SyncStore.requireValidName(name);
        }
        var leader = new RelayTunnel(stream);
        var source = new SyncSource(runtime, engine, used, cache);
        if (command.getSend().getWithoutEngine()) {
            send(source.withoutEngine(), volumes, command.getSend(), leader);
            return;
        }
        SyncStore store = SyncStore.of(engine, node).inLine(command.getLine());
        switch (command.getKindCase()) {
            case SEND -> send(source, volumes, command.getSend(), leader);
            case RECEIVE -> receive(new SyncTarget(store, cache, volumes, command.getReceive()), leader);
            case INSTALL ->
                supervise(
                        leader,
                        () -> 0,
                        () -> reportNames(
                                new CopyInstallation(
                                                store, used, command.getInstall(), InstantSource.system(), isBeingRead)
                                        .run(volumes),
                                leader));
            case LIST -> reportNames(store.volumes(), leader);
            case DISCARD -> {
                for (String name : volumes) {
                    store.discard(name);
                }
            }
            case CHECK -> UnusableCopy.throwIfMissing(store, volumes, command.getCheck());
            case KIND_NOT_SET -> throw new IOException("the daemon is too old for this operation; upgrade it");
        }
    }

    private void send(SyncSource source, List<String> volumes, SyncSend command, RelayTunnel leader)
            throws IOException, InterruptedException {
        Optional<VolumeSender> sender = direct.connect(command.getReceiver());
        try {
            var noWriters = new AtomicBoolean();
            SyncTunnel tunnel = sender.isPresent() ? sender.get() : leader;
            supervise(leader, () -> 0, () -> noWriters.set(source.send(volumes, command, tunnel)));
            if (noWriters.get()) {
                leader.report(ExecOutput.newBuilder().setCopied(0).setNoWriters(true));
            }
        } finally {
            sender.ifPresent(VolumeSender::close);
        }
    }

    private void receive(SyncTarget target, RelayTunnel leader)
            throws IOException, RuntimeFailure, InterruptedException {
        target.requirePossible();
        try (var tunnel = new IncomingTunnel(direct.receiver(), target.command().getSender(), leader)) {
            leader.report(ExecOutput.newBuilder().setCopied(0));
            supervise(leader, tunnel::receivedBytes, () -> target.receive(tunnel));
        }
    }

    /** A progress report that cannot be sent ends the work. */
    private static void supervise(RelayTunnel leader, LongSupplier bytes, Work work)
            throws IOException, InterruptedException {
        SupervisedWork.Check deadline =
                SupervisedWork.deadline(TIMEOUT, "the copy did not finish in " + TIMEOUT.toHours() + " hours");
        var reportedAt = new AtomicLong(System.nanoTime());
        var _ = SupervisedWork.call(
                () -> {
                    work.run();
                    return true;
                },
                () -> {
                    deadline.run();
                    if (System.nanoTime() - reportedAt.get() > REPORT_INTERVAL.toNanos()) {
                        leader.report(ExecOutput.newBuilder().setCopied(bytes.getAsLong()));
                        reportedAt.set(System.nanoTime());
                    }
                });
    }

    private static void reportNames(List<String> names, RelayTunnel leader) throws IOException, InterruptedException {
        for (String name : names) {
            leader.report(ExecOutput.newBuilder()
                    .setVolume(EngineVolumeMessage.newBuilder().setName(name)));
        }
    }
}
