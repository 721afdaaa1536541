package io.stackctl.node.member;

import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.leader.LeaderLimits;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.control.request.SafeModeRequests;
import io.stackctl.node.member.identity.MemberLimits;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.member.peer.ManagerPeerChannels;
import io.stackctl.node.member.peer.NodeEndpoint;
import io.stackctl.node.member.peer.OwnCertificate;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.RaftStore;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.wire.proto.InitClusterReply;
import io.stackctl.wire.proto.RecoverClusterReply;
import io.stackctl.wire.proto.RestoreClusterReply;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The components that a manager runs in addition to its agent: the Raft log, the channels to other managers, the
 * control plane and autolock.
 */
final class ManagerRole implements AutoCloseable {
    private final NodeIdentity identity;
    private final ManagerPeerChannels peers;
    private final RaftStore store;
    private final ControlPlane control;
    private final AutolockKeeper autolock;

    /**
     * Creates the components without starting them.
     *
     * @param files where the certificate is stored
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
        this.peers = new ManagerPeerChannels(
                identity,
                certificate::dialer,
                this::address,
                config.dataDirectory().resolve(Membership.PEERS));
        var self = new Peer(identity.node(), identity.incarnation());
        var directory = config.dataDirectory().resolve(Membership.RAFT);
        // A node without a certificate is initializing a new cluster.
        this.store = certificate.credentials().isEmpty()
                ? RaftStore.forNewCluster(directory, keys, self, peers, fatal)
                : RaftStore.forJoiningManager(directory, keys, self, peers, fatal);
        this.control = new ControlPlane(
                store,
                new Peers(self, store::quorum, peers, Optional.of(store.service())),
                images,
                certificate::credentials,
                Optional.of(config.dataDirectory().resolve(Membership.IMAGES)),
                config.safeMode() ? Optional.of(new SafeModeRequests()) : Optional.empty(),
                fault -> fatal.exit("the control loop failed", fault));
        this.autolock = new AutolockKeeper(keys, files, control, AutolockKeeper.adapt(store), certificate::renewNow);
    }

    /** Returns a node's address according to the cluster state. */
    private Optional<String> address(NodeId node) {
        return control.state()
                .nodes()
                .get(node)
                .map(found -> found.status().address())
                .filter(address -> !address.isEmpty());
    }

    void start() throws StoreException {
        control.start();
        autolock.start();
    }

    ControlPlane control() {
        return control;
    }

    ClusterState state() {
        return control.state();
    }

    Optional<String> upgradeProblem() {
        return store.upgradeProblem();
    }

    /** The services for local callers. */
    List<BindableService> services() {
        return control.services();
    }

    /** Initializes a new cluster. Other nodes can join it once this returns. */
    InitClusterReply initCluster(InitializeCluster request, NodeEndpoint endpoint)
            throws StatusException, InterruptedException {
        control.initializeCluster(request, LeaderLimits.FIRST_ELECTION_TIMEOUT);
        // Apply autolock before returning the unlock key, so that the key is required from then on even after a crash.
        autolock.apply(control.state());
        if (!endpoint.awaitOpen(LeaderLimits.FIRST_ELECTION_TIMEOUT)) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("the swarm is initialized, but the daemon cannot listen on " + identity.listen()
                            + " yet; see the daemon's log for the cause")
                    .asException();
        }
        awaitOwnNode();
        return MembershipReplies.initialized(identity, control.state());
    }

    /** Waits until this node is ready, so that an immediate deploy can check whether its tasks fit. */
    private void awaitOwnNode() throws InterruptedException {
        var deadline = Deadline.after(MemberLimits.FIRST_NODE_TIMEOUT);
        var state = control.state();
        while (!isReady(state) && !deadline.hasExpired()) {
            state = control.awaitStateAfter(state.revision(), deadline.remaining());
        }
    }

    private boolean isReady(ClusterState state) {
        return state.nodes()
                .get(identity.node())
                .filter(node -> node.status().state() == Node.State.READY)
                .isPresent();
    }

    /** Returns the reply to a restore once this manager is the leader and other nodes can join. */
    RestoreClusterReply awaitRestored(ClusterRestore.RestoreResult restored, NodeEndpoint endpoint)
            throws StatusException, InterruptedException {
        if (!control.awaitLeading(LeaderLimits.FIRST_ELECTION_TIMEOUT)
                || !endpoint.awaitOpen(LeaderLimits.FIRST_ELECTION_TIMEOUT)) {
            throw Status.UNAVAILABLE
                    .withDescription(
                            "the cluster was restored, but its manager is not ready yet; see the daemon's log for the cause")
                    .asException();
        }
        return MembershipReplies.restored(identity, restored);
    }

    /** Continues the cluster with this node as the only manager. */
    RecoverClusterReply recover(RequestId id) throws StatusException, InterruptedException {
        var removedManagers = control.recover(id);
        // Save the state now. The managers that the recovery removed may come back before this daemon restarts, and it
        // must then know that they were removed.
        store.saveSnapshot();
        return MembershipReplies.recovered(identity, removedManagers, control.state());
    }

    /** Call before closing the node's endpoint, which the leadership transfer needs. */
    @Override
    public void close() {
        autolock.close();
        control.close();
        peers.close();
    }
}
