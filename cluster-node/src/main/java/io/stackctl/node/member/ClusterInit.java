package io.stackctl.node.member;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.request.ClusterRequests;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.dataplane.routes.HostRoutes;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.network.HostNetworkScanner;
import io.stackctl.node.io.Host;
import io.stackctl.node.member.host.EngineStatus;
import io.stackctl.node.member.host.HostAddresses;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.member.peer.NodeEndpoint;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.store.UnlockKey;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.ExternalAuthority;
import io.stackctl.node.trust.TrustException;
import io.stackctl.plan.DataPathCheck;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.proto.ExternalAuthorityMessage;
import io.stackctl.wire.proto.InitClusterRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Validates a request to initialize a cluster before anything is created. */
public final class ClusterInit {
    /** A /29 is the smallest subnet with room for a few containers besides the network's own addresses. */
    private static final int MAX_POOL_PREFIX = 29;

    private static final Subnet DEFAULT_POOL = Subnet.parse("10.0.0.0/8").orElseThrow();

    /**
     * The default pool if the engine is also in Docker's swarm mode, which allocates networks from the start of
     * 10.0.0.0/8. The engine rejects overlapping networks, so two clusters with the same pool would conflict.
     */
    private static final Subnet SWARM_MODE_SAFE_POOL =
            Subnet.parse("10.128.0.0/9").orElseThrow();

    /** Candidate data path ranges, in order of preference. None overlaps the default pool or the engine's own pools. */
    private static final List<Subnet> DATA_PATH_RANGES = List.of(
            ClusterSettings.DATA_PATH_RANGE,
            Subnet.parse("198.18.0.0/16").orElseThrow(),
            Subnet.parse("172.16.0.0/16").orElseThrow());

    private static final int DEFAULT_POOL_PREFIX = 24;
    private static final int DEFAULT_TASK_HISTORY = 5;

    private ClusterInit() {}

    /** Creates the identity of the first node of a new cluster. */
    public static NodeIdentity identity(NodeConfig config, InitClusterRequest request, Ids ids)
            throws StoreException, StatusException {
        if (NodeIdentity.read(config.dataDirectory()).isPresent()) {
            throw new IllegalStateException(config.dataDirectory() + " already contains a node identity");
        }
        try {
            var listen = HostAddresses.resolveListenAddress(request.getListenAddress());
            var address = HostAddresses.resolveAdvertiseAddress(request.getAdvertiseAddress(), listen);
            NodeEndpoint.checkAvailable(listen);
            return new NodeIdentity(
                    new ClusterId(ids.next()),
                    new NodeId(ids.next()),
                    1,
                    listen,
                    address,
                    HostAddresses.dataPath(request.getDataPathAddress(), address));
        } catch (HostAddresses.InvalidAddressException failure) {
            throw invalid(String.valueOf(failure.getMessage()));
        } catch (IOException bindFailure) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(bindFailure.getMessage())
                    .asException();
        }
    }

    public static InitializeCluster read(
            InitClusterRequest request, RequestId id, NodeIdentity identity, Function<Owner, ContainerRuntime> engines)
            throws StatusException {
        return read(request, id, identity, EngineStatus.isInDockerSwarm(engines));
    }

    /** {@code engineInSwarm} means that this host's engine is also in swarm mode. */
    static InitializeCluster read(
            InitClusterRequest request, RequestId id, NodeIdentity identity, boolean engineInSwarm)
            throws StatusException {
        var nodeDownAfter = request.getNodeDownAfterMillis() == 0
                ? ClusterSettings.INITIAL.nodeDownAfter()
                : Duration.ofMillis(request.getNodeDownAfterMillis());
        var lifetime = request.getCertificateLifeSeconds() == 0
                ? Trust.CERTIFICATE_LIFE
                : Duration.ofSeconds(request.getCertificateLifeSeconds());
        int history = request.hasTaskHistory() ? request.getTaskHistory() : DEFAULT_TASK_HISTORY;
        var problem = ClusterRequests.problem(Optional.of(history), Optional.of(nodeDownAfter), Optional.of(lifetime));
        if (problem.isPresent()) {
            throw invalid(problem.get());
        }
        var pools = pools(request, engineInSwarm);
        int dataPathPort = request.getDataPathPort() == 0 ? ClusterSettings.DATA_PATH_PORT : request.getDataPathPort();
        var portConflict = DataPathCheck.ofPorts(dataPathPort, request.getWireguardPort());
        if (portConflict.isPresent()) {
            throw invalid(portConflict.get());
        }
        return new InitializeCluster(
                id,
                identity.cluster(),
                identity.node(),
                identity.incarnation(),
                Host.name(),
                identity.address().toString(),
                availability(request.getAvailability()),
                pools,
                poolPrefix(request, pools),
                history,
                nodeDownAfter,
                trust(request, lifetime),
                request.getAutolock() ? Optional.of(UnlockKey.create()) : Optional.empty(),
                dataPathPort,
                dataPathRange(
                        request,
                        pools,
                        new HostNetworkScanner(Path.of("/"))
                                .scanExcluding(List.of())
                                .withRoutes(new HostRoutes().outsideMainTable(List.of()))),
                request.getWireguardPort());
    }

    private static Trust trust(InitClusterRequest request, Duration lifetime) throws StatusException {
        checkRoots(request);
        var urls = request.getExternalsList().stream()
                .map(ExternalAuthorityMessage::getUrl)
                .toList();
        if (request.getRoot().isEmpty() && request.getRootKey().isEmpty()) {
            if (!urls.isEmpty()) {
                throw invalid("an external CA requires its root certificate: specify it with --ca-cert");
            }
            return Authority.create(Instant.now()).trust(lifetime);
        }
        try {
            if (request.getRootKey().isEmpty()) {
                return Authority.externalTrust(request.getRoot(), urls, lifetime, Instant.now());
            }
            return Authority.of(request.getRoot(), request.getRootKey(), Instant.now())
                    .trust(lifetime, urls);
        } catch (TrustException refused) {
            throw invalid(String.valueOf(refused.getMessage()));
        }
    }

    private static void checkRoots(InitClusterRequest request) throws StatusException {
        try {
            for (var external : request.getExternalsList()) {
                ExternalAuthority.check(external.getUrl(), external.getRoot(), request.getRoot());
            }
        } catch (TrustException refused) {
            throw invalid(String.valueOf(refused.getMessage()));
        }
    }

    private static List<Subnet> pools(InitClusterRequest request, boolean engineInSwarm) throws StatusException {
        if (request.getAddressPoolsCount() == 0) {
            boolean fits = request.getPoolPrefix() == 0 || request.getPoolPrefix() >= SWARM_MODE_SAFE_POOL.prefix();
            return List.of(engineInSwarm && fits ? SWARM_MODE_SAFE_POOL : DEFAULT_POOL);
        }
        var pools = new ArrayList<Subnet>();
        for (var text : request.getAddressPoolsList()) {
            pools.add(Subnet.parse(text)
                    .orElseThrow(() ->
                            invalid("invalid address pool " + text + ": use CIDR notation, such as 10.20.0.0/16")));
        }
        return List.copyOf(pools);
    }

    /**
     * Returns the data path range. Never fails if the request specifies no range: if no candidate is free, the default
     * is used and {@code doctor} reports the conflict.
     */
    static Subnet dataPathRange(InitClusterRequest request, List<Subnet> pools, HostNetworks hostNetworks)
            throws StatusException {
        if (request.getDataPathRange().isEmpty()) {
            return DATA_PATH_RANGES.stream()
                    .filter(range ->
                            DataPathCheck.ofNew(pools, hostNetworks, range).isEmpty())
                    .findFirst()
                    .orElse(ClusterSettings.DATA_PATH_RANGE);
        }
        var range = Subnet.parse(request.getDataPathRange())
                .orElseThrow(() -> invalid(
                        "invalid range " + request.getDataPathRange() + ": use CIDR notation, such as 198.19.0.0/16"));
        var problem = DataPathCheck.ofNew(pools, hostNetworks, range);
        if (problem.isPresent()) {
            throw invalid(problem.get());
        }
        return range;
    }

    /**
     * Returns the prefix length of networks. Each pool must fit at least one network, and each network a few
     * containers.
     */
    private static int poolPrefix(InitClusterRequest request, List<Subnet> pools) throws StatusException {
        int prefix = request.getPoolPrefix() == 0 ? DEFAULT_POOL_PREFIX : request.getPoolPrefix();
        if (prefix < 0 || prefix > MAX_POOL_PREFIX) {
            throw invalid("--default-addr-pool-mask-length " + prefix
                    + " leaves no room for containers: the maximum is " + MAX_POOL_PREFIX);
        }
        for (var pool : pools) {
            if (prefix < pool.prefix()) {
                throw invalid("--default-addr-pool-mask-length " + prefix + " gives networks larger than address pool "
                        + pool + ": use a length from " + pool.prefix() + " to " + MAX_POOL_PREFIX
                        + ", or a larger pool");
            }
        }
        return prefix;
    }

    public static Node.Availability availability(String text) throws StatusException {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "", "active" -> Node.Availability.ACTIVE;
            case "pause" -> Node.Availability.PAUSE;
            case "drain" -> Node.Availability.DRAIN;
            default -> throw invalid("invalid availability \"" + text + "\": choose active, pause or drain");
        };
    }

    public static StatusException invalid(String message) {
        return Status.INVALID_ARGUMENT.withDescription(message).asException();
    }
}
