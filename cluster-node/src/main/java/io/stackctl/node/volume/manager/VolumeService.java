package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.backup.VolumeLines;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.leader.LeaderJobs;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.rpc.StreamingCalls;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.trust.Principal;
import io.stackctl.standby.OldCopies;
import io.stackctl.storage.KeptNames;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.ExportVolumeRequest;
import io.stackctl.wire.proto.ImportVolumePart;
import io.stackctl.wire.proto.ListVolumesReply;
import io.stackctl.wire.proto.ListVolumesRequest;
import io.stackctl.wire.proto.MoveVolumeRequest;
import io.stackctl.wire.proto.PromoteVolumeRequest;
import io.stackctl.wire.proto.VolumeArchivePart;
import io.stackctl.wire.proto.VolumeChangedReply;
import io.stackctl.wire.proto.VolumeCommand;
import io.stackctl.wire.proto.VolumeCopyRequest;
import io.stackctl.wire.proto.VolumeProgress;
import io.stackctl.wire.proto.VolumeQuery;
import io.stackctl.wire.proto.VolumeRead;
import io.stackctl.wire.proto.VolumesGrpc;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the {@code volume} commands. */
public final class VolumeService extends VolumesGrpc.VolumesImplBase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeService.class);

    private final Publisher publisher;
    private final ControlLoop loop;
    private final VolumeNodes nodes;
    private final SyncReservations reservations = new SyncReservations();
    private final SyncCleanup cleanup;
    private final LeaderJobs background;
    private final StreamingCalls streams = new StreamingCalls(
            VolumeLimits.MAX_STREAMS, "the cluster is already transferring " + VolumeLimits.MAX_STREAMS + " volumes");

    public VolumeService(Publisher publisher, ControlLoop loop, AgentService agents, CommandBroker broker) {
        this.publisher = publisher;
        this.loop = loop;
        this.nodes = new VolumeNodes(publisher, agents, broker);
        this.cleanup = new SyncCleanup(publisher, loop, nodes, reservations);
        this.background = new LeaderJobs(loop, "maintain standbys");
    }

    /** Starts to maintain the standbys whenever this manager is the leader. */
    public void start() {
        new StandbyScheduler(background, publisher, loop, nodes, reservations, cleanup).start();
    }

    @Override
    public void close() {
        background.close();
    }

    @Override
    public void listVolumes(ListVolumesRequest request, StreamObserver<ListVolumesReply> observer) {
        Replies.respond(observer, () -> {
            var results = nodes.queryAllNodes(VolumeQuery.newBuilder()
                    .addAllNames(VolumeListing.namesToQuery(request.getNamesList()))
                    .setSizes(request.getSizes())
                    .build());
            var state = publisher.state();
            return VolumeListing.filterVisible(
                    VolumeListing.of(state, results, request.getNamesList()), state, Principal.current());
        });
    }

    @Override
    public void removeVolume(VolumeCopyRequest request, StreamObserver<VolumeChangedReply> observer) {
        Replies.respond(observer, () -> {
            var name = Refusals.requireValidName(request.getName());
            var node = new NodeId(request.getNodeId());
            if (!Principal.current().grant().isAdmin() && !new DeletionAccess(publisher, nodes).require(name)) {
                return VolumeChangedReply.getDefaultInstance();
            }
            var reason = "remove volume " + name;
            // Run the in-use check on the control loop, so that a deposed leader deletes nothing.
            var _ = new ChangeVolumes(
                            reason,
                            (state, _) -> VolumeOperations.inUse(state, name, node)
                                    .<VolumeOperations.Outcome>map(VolumeOperations.Outcome.Refused::new)
                                    .orElseGet(() -> new VolumeOperations.Outcome.Accepted(List.of())))
                    .apply(loop);
            // The volume's record in the cluster state is removed last, so that it remains if deleting the data fails.
            if (publisher.state().nodes().contains(node) && !isUnreachableStandby(name, node)) {
                try (var call = nodes.open(node, VolumeCommand.newBuilder().setRemove(name), () -> {})) {
                    call.finish();
                }
                LOG.info("removed volume {} on node {}", name, VolumeReasons.name(publisher.state(), node));
            }
            if (name.contains(KeptNames.REPLACED_INFIX)) {
                new ChangeVolumes(reason, (state, _) -> OldCopies.recordRemoval(state, node, name))
                        .applyAndAwait(loop, publisher);
            }
            var id = new RequestId(request.getRequestId());
            boolean untracked = mayHaveUntrackedCopies(name, node);
            var _ = new ChangeVolumes(
                            id,
                            reason,
                            (state, _) -> VolumeLines.end(
                                    state,
                                    new VolumeCopy(name, node),
                                    VolumeOperations.remove(state, name, node, untracked)))
                    .apply(loop);
            return VolumeChangedReply.getDefaultInstance();
        });
    }

    /** Such a standby can be given up, because the cleanup deletes its files when its node returns. */
    private boolean isUnreachableStandby(String name, NodeId node) {
        var state = publisher.state();
        return !nodes.isConnected(node)
                && !VolumeSync.standbysOn(state, List.of(name), node).isEmpty()
                && !state.volumes().get(name).orElseThrow().copies().containsKey(node);
    }

    /**
     * Returns whether a node may have a copy that the cluster has not recorded. This matters only if removing the last
     * recorded copy would also delete the record of which stack owns the volume; otherwise it returns false without
     * querying the nodes.
     */
    private boolean mayHaveUntrackedCopies(String name, NodeId removed) {
        if (publisher
                .state()
                .volumes()
                .get(name)
                .filter(known -> known.owner().isPresent()
                        && known.without(removed).copies().isEmpty())
                .isEmpty()) {
            return false;
        }
        var results =
                nodes.queryAllNodes(VolumeQuery.newBuilder().addNames(name).build(), VolumeLimits.DISCOVERY_TIMEOUT);
        return !results.failures().isEmpty()
                || results.volumes().values().stream().anyMatch(found -> !found.isEmpty());
    }

    @Override
    public void forgetVolume(VolumeCopyRequest request, StreamObserver<VolumeChangedReply> observer) {
        Replies.respond(observer, () -> {
            var name = Refusals.requireValidName(request.getName());
            var node = new NodeId(request.getNodeId());
            var _ = new ChangeVolumes(
                            new RequestId(request.getRequestId()),
                            "forget volume " + name,
                            (state, _) -> VolumeLines.end(
                                    state, new VolumeCopy(name, node), VolumeOperations.forget(state, name, node)))
                    .apply(loop);
            if (nodes.isConnected(node)
                    || VolumeOperations.nodesWaitingFor(publisher.state(), name).contains(node)) {
                try {
                    nodes.acceptCurrentData(node, name);
                } catch (StatusException failure) {
                    // This can fail, for example if the engine is down. Unless tasks wait on this node, that is
                    // harmless: with the location forgotten, they can start elsewhere.
                    if (VolumeOperations.nodesWaitingFor(publisher.state(), name)
                            .contains(node)) {
                        throw failure;
                    }
                }
            }
            return VolumeChangedReply.getDefaultInstance();
        });
    }

    @Override
    public void exportVolume(ExportVolumeRequest request, StreamObserver<VolumeArchivePart> observer) {
        var client = new Outbox<>((ServerCallStreamObserver<VolumeArchivePart>) observer);
        streams.start(client, () -> export(request, client));
    }

    private void export(ExportVolumeRequest request, Outbox<VolumeArchivePart> client)
            throws StatusException, InterruptedException {
        var name = Refusals.requireValidName(request.getName());
        var node = new VolumeLookup(publisher.state(), nodes, name).require(request.getNode(), "--node");
        AbortCheck abortCheck = () -> {
            if (client.isClosed()) {
                throw ClientProgress.disconnected();
            }
        };
        var found = nodes.list(
                        node,
                        VolumeQuery.newBuilder()
                                .addNames(name)
                                .setSizes(true)
                                .setIntact(true)
                                .build(),
                        abortCheck)
                .get(name);
        send(client, VolumeArchivePart.newBuilder().setExpected(found == null ? 0 : found.getSize()));
        LOG.info("exporting volume {} from node {}", name, VolumeReasons.name(publisher.state(), node));
        var read = VolumeRead.newBuilder().setName(name).setLive(request.getLive());
        try (var reader = nodes.open(node, VolumeCommand.newBuilder().setRead(read), abortCheck)) {
            var output = reader.next();
            for (; !output.hasDigest(); output = reader.next()) {
                send(client, VolumeArchivePart.newBuilder().setData(output.getOutput()));
            }
            reader.finish();
            send(client, VolumeArchivePart.newBuilder().setDigest(output.getDigest()));
        }
    }

    private static void send(Outbox<VolumeArchivePart> client, VolumeArchivePart.Builder part)
            throws StatusException, InterruptedException {
        if (!client.send(part.build(), VolumeLimits.CLIENT_STALL_TIMEOUT)) {
            throw ClientProgress.disconnected();
        }
    }

    @Override
    public StreamObserver<ImportVolumePart> importVolume(StreamObserver<VolumeProgress> observer) {
        var call = (ServerCallStreamObserver<VolumeProgress>) observer;
        var parts = new ImportParts(call);
        var client = new Outbox<>(call);
        streams.start(client, () -> transfer(client).importArchive(parts));
        return parts;
    }

    @Override
    public void moveVolume(MoveVolumeRequest request, StreamObserver<VolumeProgress> observer) {
        var client = new Outbox<>((ServerCallStreamObserver<VolumeProgress>) observer);
        streams.start(client, () -> transfer(client).move(request));
    }

    @Override
    public void promoteVolume(PromoteVolumeRequest request, StreamObserver<VolumeProgress> observer) {
        var client = new Outbox<>((ServerCallStreamObserver<VolumeProgress>) observer);
        streams.start(client, () -> new ManualPromotion(publisher, loop, new ClientProgress(client)).run(request));
    }

    private VolumeTransfer transfer(Outbox<VolumeProgress> client) {
        return new VolumeTransfer(
                publisher, loop, nodes.toleratingOutages(), reservations, cleanup, new ClientProgress(client));
    }
}
