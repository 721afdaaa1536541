package io.stackctl.cli.client;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.call.StaleReads;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.client.state.Diagnosis;
import io.stackctl.cli.client.state.NetworkPaths;
import io.stackctl.cli.client.state.NodeHosts;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodesNamed;
import io.stackctl.cluster.Trust;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DescribeClusterRequest;
import io.stackctl.wire.proto.DiagnoseRequest;
import io.stackctl.wire.proto.ExternalAuthoritiesMessage;
import io.stackctl.wire.proto.JoinClusterRequest;
import io.stackctl.wire.proto.JoinTokenRequest;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.MoveNodeRequest;
import io.stackctl.wire.proto.NodeProbesGrpc;
import io.stackctl.wire.proto.ProbeHostsRequest;
import io.stackctl.wire.proto.ProbeNodesRequest;
import io.stackctl.wire.proto.ProblemKind;
import io.stackctl.wire.proto.RemoveNodeRequest;
import io.stackctl.wire.proto.RotateRootRequest;
import io.stackctl.wire.proto.UnlockClusterRequest;
import io.stackctl.wire.proto.UnlockKeyRequest;
import io.stackctl.wire.proto.UpdateClusterRequest;
import io.stackctl.wire.proto.UpdateNodeRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Manages the swarm and its nodes. Calls behave as in {@link ClusterClient}. */
public final class SwarmClient {
    private final Channel channel;

    SwarmClient(Channel channel) {
        this.channel = channel;
    }

    /** A request to join a swarm. Empty strings select the daemon's defaults. */
    public record Join(
            String token,
            List<String> managers,
            String advertiseAddress,
            String listenAddress,
            String availability,
            String dataPathAddress,
            List<String> accepted) {
        /** Omits the secret token. */
        @Override
        public String toString() {
            return "Join[" + managers + "]";
        }
    }

    /** The result of joining. {@code warnings} reports problems such as clock skew. */
    public record JoinResult(String node, boolean manager, List<String> warnings) {}

    /** A join token and the address of a manager to join. */
    public record Token(String token, String address) {
        /** Omits the secret token. */
        @Override
        public String toString() {
            return "Token[" + address + "]";
        }
    }

    /** Changes to a node. Empty values leave a setting unchanged. */
    public record NodeUpdate(
            Optional<Node.Availability> availability,
            Optional<Node.Role> role,
            SortedMap<String, String> addLabels,
            List<String> removeLabels,
            boolean force) {
        /**
         * Creates an update without {@code force}, so a demotion is refused if the cluster cannot spare the manager.
         */
        public NodeUpdate(
                Optional<Node.Availability> availability,
                Optional<Node.Role> role,
                SortedMap<String, String> addLabels,
                List<String> removeLabels) {
            this(availability, role, addLabels, removeLabels, false);
        }
    }

    /**
     * The non-secret details of a swarm.
     *
     * @param root the root certificate, in PEM format
     * @param desiredRoot the new root certificate during a rotation; otherwise the same as {@code root}
     * @param renewedNodes the number of nodes with a certificate from the desired root
     * @param waitingFor the names of some nodes that do not have such a certificate yet
     * @param addressPools the pools from which networks get their subnets
     */
    public record Cluster(
            String id,
            Duration certificateLifetime,
            String root,
            boolean rotating,
            String desiredRoot,
            int renewedNodes,
            int nodes,
            List<String> waitingFor,
            List<String> addressPools) {}

    /** The root certificate that replaces the current root. If the strings are empty, a new root is generated. */
    public record NextRoot(
            String root, String rootKey, List<Trust.External> externalCas, Optional<Duration> certificateLifetime) {
        /** Omits the secret key. */
        @Override
        public String toString() {
            return "NextRoot[" + externalCas + "]";
        }
    }

    /** Changes to the swarm. Empty values leave a setting unchanged. */
    public record Update(
            Optional<Integer> taskHistory,
            Optional<Duration> nodeDownAfter,
            Optional<Duration> certificateLifetime,
            Optional<Boolean> autolock,
            Optional<List<Trust.External>> externalCas,
            Optional<Integer> dataPathPort,
            String dataPathRange,
            Optional<Integer> wireguardPort,
            Optional<Boolean> volumeFailover,
            Optional<Boolean> logRotation,
            Optional<Boolean> imageCleanup) {}

    /**
     * Changes to the connected node: its addresses, a manager to contact, and how it routes published ports. Empty
     * values leave a setting unchanged.
     */
    public record LocalNodeUpdate(
            String advertiseAddress,
            String listenAddress,
            String manager,
            String publishedPorts,
            String dataPathAddress) {}

    /**
     * Applies the changes and returns the node's new HOST:PORT. The host is omitted if other nodes use the source
     * address of this node's connections.
     */
    public String updateLocalNode(LocalNodeUpdate localUpdate) throws ClusterException {
        var request = MoveNodeRequest.newBuilder()
                .setAdvertiseAddress(localUpdate.advertiseAddress())
                .setListenAddress(localUpdate.listenAddress())
                .setManager(localUpdate.manager())
                .setPublishedPorts(localUpdate.publishedPorts())
                .setDataPathAddress(localUpdate.dataPathAddress())
                .build();
        return Calls.once(() -> DaemonGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.NODE_START_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .moveNode(request)
                .getAddress());
    }

    public JoinResult join(Join join) throws ClusterException {
        var request = JoinClusterRequest.newBuilder()
                .setToken(join.token())
                .addAllManagers(join.managers())
                .setAdvertiseAddress(join.advertiseAddress())
                .setListenAddress(join.listenAddress())
                .setDataPathAddress(join.dataPathAddress())
                .setAvailability(join.availability())
                .addAllAccept(join.accepted())
                .build();
        return Calls.once(() -> {
            var reply = DaemonGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(Limits.NODE_START_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .joinCluster(request);
            return new JoinResult(reply.getNodeId(), reply.getManager(), List.copyOf(reply.getWarningsList()));
        });
    }

    public Token joinToken(Node.Role role, boolean rotate) throws ClusterException, InterruptedException {
        var request = JoinTokenRequest.newBuilder()
                .setRequestId(newRequestId())
                .setRole(NodeCodec.toMessage(role))
                .setRotate(rotate)
                .build();
        return Calls.withRetries(() -> {
            var reply = control().joinToken(request);
            return new Token(reply.getToken(), reply.getAddress());
        });
    }

    /** Updates a node and returns whether anything changed. */
    public boolean update(String node, NodeUpdate update) throws ClusterException, InterruptedException {
        var request = UpdateNodeRequest.newBuilder()
                .setRequestId(newRequestId())
                .setNode(node)
                .addAllAddLabels(Pairs.toMessages(update.addLabels()))
                .addAllRemoveLabels(update.removeLabels())
                .setForce(update.force());
        update.availability().map(NodeCodec::toMessage).ifPresent(request::setAvailability);
        update.role().map(NodeCodec::toMessage).ifPresent(request::setRole);
        boolean demotesItself = update.role().equals(Optional.of(Node.Role.WORKER)) && isConnectedManager(node);
        var attempts = new AtomicInteger();
        return Calls.withRetries(() -> {
            boolean isRetry = attempts.incrementAndGet() > 1;
            try {
                return control().updateNode(request.build()).getChanged();
            } catch (StatusRuntimeException refused) {
                // A demotion closes the node's connections, which can lose the reply. The retry is then refused because
                // the node is no longer a manager, which means that the demotion succeeded.
                if (demotesItself && isRetry && isNotManagerError(refused)) {
                    return true;
                }
                throw refused;
            }
        });
    }

    private static boolean isNotManagerError(StatusRuntimeException refused) {
        // Over TCP, a demoted node sends no trailer: it presents a worker's certificate, or no longer serves the call.
        ClusterException.Reason reason = Calls.toClusterException(refused).reason();
        return reason == ClusterException.Reason.NO_CLUSTER
                || reason == ClusterException.Reason.UNSUPPORTED
                || ProblemTrailer.kind(refused) == ProblemKind.PROBLEM_KIND_CALLER_NOT_A_MANAGER;
    }

    /** Whether the ID or hostname refers to the manager that this client is connected to. False if that cannot be determined. */
    public boolean isConnectedManager(String node) {
        try {
            var reply = control()
                    .withInterceptors(new StaleReads(_ -> {}))
                    .listNodes(ListNodesRequest.getDefaultInstance());
            return NodesNamed.of(ResponseMessages.nodes(reply.getNodesList()), node)
                    .only()
                    .filter(found -> found.role() == Node.Role.MANAGER
                            && found.id().value().equals(reply.getSelf()))
                    .isPresent();
        } catch (StatusRuntimeException | DecodeException reportedByTheUpdate) {
            return false;
        }
    }

    public void remove(String node, boolean force) throws ClusterException, InterruptedException {
        var request = RemoveNodeRequest.newBuilder()
                .setRequestId(newRequestId())
                .setNode(node)
                .setForce(force)
                .build();
        Calls.withRetries(() -> control().removeNode(request));
    }

    public Cluster cluster() throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> {
            var reply = control().describeCluster(DescribeClusterRequest.getDefaultInstance());
            return new Cluster(
                    reply.getId(),
                    Duration.ofSeconds(reply.getCertificateLifeSeconds()),
                    reply.getRoot(),
                    reply.getRotatingRoot(),
                    reply.getDesiredRoot(),
                    reply.getRenewed(),
                    reply.getNodes(),
                    List.copyOf(reply.getWaitingForList()),
                    List.copyOf(reply.getAddressPoolsList()));
        });
    }

    /** Returns the connected manager's view of the other managers, and each of their views. */
    public Diagnosis diagnose() throws ClusterException, InterruptedException {
        var request = DiagnoseRequest.newBuilder().setDepth(2).build();
        return Calls.withRetries(() -> Diagnosis.of(control().diagnose(request)));
    }

    /** Tests the network paths between all nodes, which takes several seconds. */
    public NetworkPaths probe() throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> NetworkPaths.of(NodeProbesGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .probeNodes(ProbeNodesRequest.getDefaultInstance())));
    }

    /** Checks the ports and firewalls of every node's host. */
    public NodeHosts probeHosts() throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> NodeHosts.of(NodeProbesGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .probeHosts(ProbeHostsRequest.getDefaultInstance())));
    }

    /** Updates the swarm. Returns the unlock key if this enables autolock. */
    public Optional<String> update(Update update) throws ClusterException, InterruptedException {
        var request = UpdateClusterRequest.newBuilder().setRequestId(newRequestId());
        update.taskHistory().ifPresent(request::setTaskHistory);
        update.nodeDownAfter().map(Duration::toMillis).ifPresent(request::setNodeDownAfterMillis);
        update.certificateLifetime().map(Duration::toSeconds).ifPresent(request::setCertificateLifeSeconds);
        update.autolock().ifPresent(request::setAutolock);
        update.volumeFailover().ifPresent(request::setVolumeFailover);
        update.logRotation().ifPresent(request::setLogRotation);
        update.imageCleanup().ifPresent(request::setImageCleanup);
        update.dataPathPort().ifPresent(request::setDataPathPort);
        update.wireguardPort().ifPresent(request::setWireguardPort);
        request.setDataPathRange(update.dataPathRange());
        update.externalCas()
                .ifPresent(externalCas -> request.setExternals(ExternalAuthoritiesMessage.newBuilder()
                        .addAllExternals(RequestMessages.externals(externalCas))));
        return Calls.withRetries(() -> {
            var key = control().updateCluster(request.build()).getUnlockKey();
            return key.isEmpty() ? Optional.empty() : Optional.of(key);
        });
    }

    /** Returns the unlock key, or an empty string if autolock is disabled. */
    public String unlockKey(boolean rotate) throws ClusterException, InterruptedException {
        var request = UnlockKeyRequest.newBuilder()
                .setRequestId(newRequestId())
                .setRotate(rotate)
                .build();
        return Calls.withRetries(() -> control().unlockKey(request).getUnlockKey());
    }

    /** Unlocks the manager on this host. */
    public void unlock(String key) throws ClusterException {
        var request = UnlockClusterRequest.newBuilder().setUnlockKey(key).build();
        Calls.once(() -> DaemonGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.NODE_START_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .unlockCluster(request));
    }

    /**
     * The result of starting a root certificate rotation.
     *
     * @param root the new root certificate in PEM format; empty if the daemon does not report it
     * @param certificate the caller's new client certificate; empty if none was requested
     */
    public record RotationStarted(String root, Optional<CertificateClient.IssuedCertificate> certificate) {}

    /**
     * Starts a rotation; {@link #cluster()} reports its progress. {@code clientRequest} requests a replacement for the caller's
     * client certificate, which becomes invalid together with the current root.
     */
    public RotationStarted rotateRoot(NextRoot next, Optional<CertificateClient.CertificateRequest> clientRequest)
            throws ClusterException, InterruptedException {
        var request = RotateRootRequest.newBuilder()
                .setRequestId(newRequestId())
                .setRoot(next.root())
                .setRootKey(next.rootKey())
                .addAllExternals(RequestMessages.externals(next.externalCas()));
        next.certificateLifetime().map(Duration::toSeconds).ifPresent(request::setCertificateLifeSeconds);
        clientRequest.map(CertificateClient.CertificateRequest::message).ifPresent(request::setClient);
        return Calls.withRetries(() -> {
            var reply = control().rotateRoot(request.build());
            return new RotationStarted(
                    reply.getRoot(),
                    reply.hasClient()
                            ? Optional.of(clientRequest.orElseThrow().issued(reply.getClient()))
                            : Optional.empty());
        });
    }

    private ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String newRequestId() {
        return UUID.randomUUID().toString();
    }
}
