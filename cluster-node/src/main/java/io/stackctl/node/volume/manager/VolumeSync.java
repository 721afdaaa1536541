package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.SyncCommand;
import io.stackctl.wire.proto.SyncReceive;
import io.stackctl.wire.proto.SyncSend;
import io.stackctl.wire.proto.VolumeCommand;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings a node's synced copy of some volumes up to date, once or repeatedly. Relays the data if the nodes cannot connect. */
final class VolumeSync {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeSync.class);

    private final VolumeNodes nodes;
    private final ClientProgress client;
    private final List<String> volumes;
    private final NodeId from;
    private final NodeId to;

    private final SyncReceive.Builder receive = SyncReceive.newBuilder();

    /** Later passes do not wait for a connection that has already failed. */
    private volatile boolean relayed;

    private boolean withoutEngine;
    private boolean checksWriters;
    private volatile boolean noWriters;

    /** The caller has reserved the volumes, and {@code state} includes a write made since then, so it has the standby to keep. */
    VolumeSync(
            ClusterState state,
            VolumeNodes nodes,
            ClientProgress client,
            List<String> volumes,
            NodeId from,
            NodeId to) {
        this.nodes = nodes;
        this.client = client;
        this.volumes = volumes;
        this.from = from;
        this.to = to;

        for (String name : volumes) {
            receive.addKeep(
                    standbyOn(state, name, to).map(StandbyState.Copy::id).orElse(""));
        }
        receive.setSameSource(standbysOn(state, volumes, to).stream().noneMatch(StandbyState.Copy::outdated));
    }

    /** Whether the source reads its volumes without asking its engine. Their writers must have exited. */
    VolumeSync withoutEngine(boolean engineIsDown) {
        withoutEngine = engineIsDown;
        return this;
    }

    VolumeSync checkingWriters(boolean check) {
        checksWriters = check;
        return this;
    }

    /** Whether the source has confirmed that no container could write the volumes during the last pass. */
    boolean hadNoWriters() {
        return noWriters;
    }

    static List<StandbyState.Copy> standbysOn(ClusterState state, List<String> volumes, NodeId node) {
        return volumes.stream()
                .flatMap(name -> standbyOn(state, name, node).stream())
                .toList();
    }

    private static Optional<StandbyState.Copy> standbyOn(ClusterState state, String volume, NodeId node) {
        return state.volumes()
                .get(volume)
                .flatMap(LocalVolume::standby)
                .flatMap(StandbyState::copy)
                .filter(copy -> copy.node().equals(node.value()));
    }

    /** Returns when the target has the verified copy on disk under the ID {@code copy}. {@code expectedBytes} is 0 if unknown. */
    void run(String copy, SyncSend.Pass pass, long expectedBytes, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        noWriters = false;
        String token = UUID.randomUUID().toString();
        receive.setCopy(copy).setBackground(pass == SyncSend.Pass.CONSISTENT).setSender(nodes.peer(from, token));
        var send = SyncSend.newBuilder()
                .setPass(pass)
                .setPagedFiles(true)
                .setWithoutEngine(withoutEngine)
                .setCheckWriters(checksWriters)
                .setReceiver(nodes.peer(to, token).setAddress(relayed ? "" : nodes.address(to)));
        try (NodeCall target = open(to, SyncCommand.newBuilder().setReceive(receive), abortCheck)) {
            // The first report means that the target is ready for the source's connection.
            var _ = target.next();
            try (NodeCall source = open(from, SyncCommand.newBuilder().setSend(send), abortCheck)) {
                awaitBoth(source, target, expectedBytes);
            }
        }
    }

    private NodeCall open(NodeId node, SyncCommand.Builder command, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        return nodes.open(node, VolumeCommand.newBuilder().setSync(command.addAllVolumes(volumes)), abortCheck);
    }

    private void awaitBoth(NodeCall source, NodeCall target, long expectedBytes)
            throws StatusException, InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var ended = new ExecutorCompletionService<Boolean>(threads);
            Future<Boolean> sending = ended.submit(() -> {
                forward(source, target, expectedBytes);
                return true;
            });
            Future<Boolean> receiving = ended.submit(() -> {
                forward(target, source, expectedBytes);
                return true;
            });
            try {
                Future<Boolean> first = ended.take();
                // A target that fails takes its source with it, and has the better explanation.
                if (receiving.isDone()
                        || first.state() == Future.State.SUCCESS
                        || ended.poll(VolumeLimits.CAUSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) != null) {
                    receiving.get();
                }
                sending.get();
            } catch (ExecutionException failure) {
                if (failure.getCause() instanceof StatusException cause) {
                    throw cause;
                }
                throw new IllegalStateException(failure);
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private void forward(NodeCall call, NodeCall other, long expectedBytes)
            throws StatusException, InterruptedException {
        for (var output = call.receive(); output.isPresent(); output = call.receive()) {
            if (output.get().hasOutput()) {
                noteRelayed();
                // If the other command has ended, its own thread reports why.
                var _ = other.offer(ExecInput.newBuilder().setInput(output.get().getOutput()));
            } else if (output.get().getNoWriters()) {
                noWriters = true;
            } else if (output.get().getCopied() > 0) {
                client.reportCopied(output.get().getCopied(), expectedBytes);
            }
        }
    }

    private void noteRelayed() throws StatusException, InterruptedException {
        if (!relayed) {
            relayed = true;
            // A standby's copy has no client to tell.
            LOG.warn(
                    "relaying {} from node {} to node {}, because the source cannot connect to {}; its log has the cause",
                    String.join(", ", volumes),
                    nodes.hostname(from),
                    nodes.hostname(to),
                    nodes.address(to));
            for (String name : volumes) {
                client.reportStep(
                        "Sending " + name + " through the leader, because the nodes cannot connect to each other");
            }
        }
    }
}
