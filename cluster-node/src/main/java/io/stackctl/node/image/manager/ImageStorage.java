package io.stackctl.node.image.manager;

import io.grpc.BindableService;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.leader.LeaderJobs;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.store.blob.BlobStore;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The part of a manager that stores images. Contains only wiring. */
public final class ImageStorage implements AutoCloseable {
    private final BlobFetcher fetcher;
    private final ReplicaService replicas;
    private final ImageService images;
    private final SourceService source;
    private final LastCopyGuard lastCopyGuard;
    private final ImageMaintenance maintenance;
    private final LeaderJobs background;

    /** Returns a state that includes every write acknowledged before the call. */
    public interface FreshState {
        ClusterState await() throws StatusException, InterruptedException;
    }

    public ImageStorage(
            Path directory,
            Peers peers,
            ControlLoop loop,
            Supplier<ClusterState> state,
            FreshState fresh,
            CommandBroker commands) {
        var store = BlobStore.in(directory);
        var managers = new Managers(peers, state);
        FreshState loadedState = () -> {
            var latest = fresh.await();
            // A single manager needs no quorum, but has no state until it has replayed its log and become the leader.
            if (latest.settings().id().isEmpty() || (managers.count() == 1 && !loop.isLeader())) {
                throw Replies.noLeader();
            }
            return state.get();
        };
        this.fetcher = new BlobFetcher(store, managers);
        this.replicas = new ReplicaService(store, managers, fetcher);
        var inventoryClient = new BlobInventoryClient(managers, replicas);
        this.lastCopyGuard = new LastCopyGuard(inventoryClient);
        this.images = new ImageService(store, inventoryClient, loop);
        this.source = new SourceService(store, inventoryClient, fetcher, loadedState, commands);
        this.maintenance = new ImageMaintenance(store, managers, fetcher, loop, loadedState);
        this.background = new LeaderJobs(loop, "maintain the stored images");
    }

    public void start() {
        maintenance.start(background);
    }

    /** Fails if an image would be lost without this manager. */
    public void requireCopiesElsewhere(NodeId manager) throws StatusException, InterruptedException {
        lastCopyGuard.requireCopiesElsewhere(manager);
    }

    /** Returns the gRPC service for the CLI's {@code image} commands, whose calls must be routed to the leader. */
    public BindableService forClients() {
        return images;
    }

    public BindableService forAgents() {
        return source;
    }

    public BindableService forManagers() {
        return replicas;
    }

    /** Waits for the maintenance to end, because the directory may be deleted next. */
    @Override
    public void close() {
        background.close();
        fetcher.close();
        background.closeWithin(Limits.CLOSE_TIMEOUT);
    }
}
