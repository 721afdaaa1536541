package io.stackctl.node.member;

import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.ControlPlane;
import io.stackctl.node.control.api.ImageDigests;
import io.stackctl.node.control.leader.LeaderLimits;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.request.FoundCluster;
import io.stackctl.node.control.request.SafeModeRequests;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.RaftStore;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.wire.proto.InitClusterReply;
import io.stackctl.wire.proto.RecoverClusterReply;
import io.stackctl.wire.proto.RestoreClusterReply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a manager has beside its agent: the log, the ways to the other managers, what decides over it all, and the lock of its
 * disk.
 */
final class ManagerRole implements AutoCloseable {
    private final NodeIdentity identity;
    private final NodeChannels peers;
    private final RaftStore store;
    private final ControlPlane control;
    private final LockKeeper locks;

    /**
     * Opens nothing yet.
     *
     * @param files where the certificate lies on the disk
     */
    ManagerRole(
            NodeConfig config,
            NodeIdentity identity,
            DataKeys keys,
            CertificateFiles files,
            OwnCertificate certificate,
            ImageDigests images,
            FatalExit fatal)
            throws IOException {
        this.identity = identity;
        this.peers = new NodeChannels(
                identity,
                certificate::dialer,
                this::address,
                config.dataDirectory().resolve(Membership.PEERS));
        var self = new Peer(identity.node(), identity.incarnation());
        var folder = config.dataDirectory().resolve(Membership.RAFT);
        // A node that has no certificate yet is founding its cluster.
        this.store = certificate.credentials().isEmpty()
                ? RaftStore.ofFounder(folder, keys, self, peers, fatal)
                : RaftStore.ofJoiner(folder, keys, self, peers, fatal);
        this.control = new ControlPlane(
                store,
                new Peers(self, store::quorum, peers, Optional.of(store.service())),
                images,
                certificate::credentials,
                config.safeMode() ? Optional.of(new SafeModeRequests()) : Optional.empty(),
                fault -> fatal.exit("the control loop failed", fault));
        this.locks = new LockKeeper(keys, files, control, LockKeeper.over(store), certificate::renewNow);
    }

    /** Where a node is reached, by the state. */
    private Optional<String> address(NodeId node) {
        return control.state()
                .nodes()
                .get(node)
                .map(found -> found.status().address())
                .filter(address -> !address.isEmpty());
    }

    void start() throws StoreException {
        control.start();
        locks.start();
    }

    ControlPlane control() {
        return control;
    }

    ClusterState state() {
        return control.state();
    }

    /** For callers on this machine. */
    List<BindableService> services() {
        return control.services();
    }

    /** Makes a new cluster; when this returns, other machines can join it. */
    InitClusterReply found(FoundCluster request, NodeEndpoint endpoint) throws StatusException, InterruptedException {
        control.found(request, LeaderLimits.FIRST_ELECTION);
        // Before the key is handed out: from then on it is needed, however this daemon ends.
        locks.follow(control.state());
        if (!endpoint.awaitOpen(LeaderLimits.FIRST_ELECTION)) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("the swarm is initialized, but cannot listen on " + identity.listen()
                            + " yet; the daemon's log says why")
                    .asException();
        }
        awaitOwnNode();
        return ReturnReplies.founded(identity, control.state());
    }

    /** So that a deploy that follows at once knows a node, and is refused if its tasks fit none. */
    private void awaitOwnNode() throws InterruptedException {
        long end = System.nanoTime() + MemberLimits.OWN_NODE.toNanos();
        var state = control.state();
        while (!isReady(state) && System.nanoTime() < end) {
            state = control.after(state.revision(), Duration.ofNanos(end - System.nanoTime()));
        }
    }

    private boolean isReady(ClusterState state) {
        return state.nodes()
                .get(identity.node())
                .filter(node -> node.status().state() == Node.State.READY)
                .isPresent();
    }

    /** The answer to a restore, once this manager leads its cluster and other machines can join it. */
    RestoreClusterReply restored(ClusterRestore.Restored restored, NodeEndpoint endpoint)
            throws StatusException, InterruptedException {
        if (!control.awaitLeading(LeaderLimits.FIRST_ELECTION) || !endpoint.awaitOpen(LeaderLimits.FIRST_ELECTION)) {
            throw Status.UNAVAILABLE
                    .withDescription(
                            "the cluster is restored, and its manager is not up yet; the daemon's log says why")
                    .asException();
        }
        return ReturnReplies.restored(identity, restored);
    }

    /** Goes on as the only manager. */
    RecoverClusterReply recover(RequestId id) throws StatusException, InterruptedException {
        var gone = control.recover(id);
        // Those that are gone may be back before this daemon starts again: it has to know then that they are.
        store.keepState();
        return ReturnReplies.recovered(identity, gone, control.state());
    }

    /** To be closed before the node's endpoint: handing over the lead needs it. */
    @Override
    public void close() {
        locks.close();
        control.close();
        peers.close();
    }
}
