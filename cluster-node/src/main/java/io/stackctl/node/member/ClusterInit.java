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
import io.stackctl.node.control.request.FoundCluster;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.MachineNetworks;
import io.stackctl.node.docker.Owner;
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

/** What a user asks of a new cluster, checked before anything is made of it. */
public final class ClusterInit {
    /** Six addresses for containers, beside those of the network itself and of its bridge. */
    private static final int LONGEST_POOL_PREFIX = 29;

    private static final Subnet DEFAULT_POOL = Subnet.parse("10.0.0.0/8").orElseThrow();

    /**
     * A Docker swarm gives its networks pieces of 10.0.0.0/8 from the beginning on. An engine refuses two networks with the same addresses, so
     * what either cluster made would fail in the other.
     */
    private static final Subnet BESIDE_SWARM = Subnet.parse("10.128.0.0/9").orElseThrow();

    /** For the addresses between nodes, the best first. None lies in the default pool, or where an engine makes networks by itself. */
    private static final List<Subnet> DATA_PATH_RANGES = List.of(
            ClusterSettings.DATA_PATH_RANGE,
            Subnet.parse("198.18.0.0/16").orElseThrow(),
            Subnet.parse("172.16.0.0/16").orElseThrow());

    private static final int DEFAULT_POOL_PREFIX = 24;
    private static final int DEFAULT_TASK_HISTORY = 5;

    private ClusterInit() {}

    /** Who this machine will be, as the first node of a new cluster. */
    public static NodeIdentity identity(NodeConfig config, InitClusterRequest request, Ids ids)
            throws StoreException, StatusException {
        if (NodeIdentity.read(config.dataDirectory()).isPresent()) {
            throw new IllegalStateException("there is a node's identity in " + config.dataDirectory() + " already");
        }
        try {
            var listen = HostAddresses.listening(request.getListenAddress());
            var address = HostAddresses.advertised(request.getAdvertiseAddress(), listen);
            NodeEndpoint.check(listen);
            return new NodeIdentity(
                    new ClusterId(ids.next()),
                    new NodeId(ids.next()),
                    1,
                    listen,
                    address,
                    HostAddresses.dataPath(request.getDataPathAddress()));
        } catch (HostAddresses.Unclear unclear) {
            throw invalid(String.valueOf(unclear.getMessage()));
        } catch (IOException taken) {
            throw Status.FAILED_PRECONDITION.withDescription(taken.getMessage()).asException();
        }
    }

    public static FoundCluster read(
            InitClusterRequest request, RequestId id, NodeIdentity identity, Function<Owner, ContainerRuntime> engines)
            throws StatusException {
        return read(request, id, identity, EngineStatus.isInDockerSwarm(engines));
    }

    /** {@code besideSwarm}: this machine is in a Docker swarm as well. */
    static FoundCluster read(InitClusterRequest request, RequestId id, NodeIdentity identity, boolean besideSwarm)
            throws StatusException {
        var down = request.getNodeDownAfterMillis() == 0
                ? ClusterSettings.INITIAL.nodeDownAfter()
                : Duration.ofMillis(request.getNodeDownAfterMillis());
        var life = request.getCertificateLifeSeconds() == 0
                ? Trust.CERTIFICATE_LIFE
                : Duration.ofSeconds(request.getCertificateLifeSeconds());
        int history = request.hasTaskHistory() ? request.getTaskHistory() : DEFAULT_TASK_HISTORY;
        var trouble = ClusterRequests.trouble(Optional.of(history), Optional.of(down), Optional.of(life));
        if (trouble.isPresent()) {
            throw invalid(trouble.get());
        }
        var pools = pools(request, besideSwarm);
        int dataPathPort = request.getDataPathPort() == 0 ? ClusterSettings.DATA_PATH_PORT : request.getDataPathPort();
        var samePort = DataPathCheck.ofPorts(dataPathPort, request.getWireguardPort());
        if (samePort.isPresent()) {
            throw invalid(samePort.get());
        }
        return new FoundCluster(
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
                down,
                trust(request, life),
                request.getAutolock() ? Optional.of(UnlockKey.create()) : Optional.empty(),
                dataPathPort,
                dataPathRange(request, pools, new MachineNetworks(Path.of("/")).besides(List.of())),
                request.getWireguardPort());
    }

    private static Trust trust(InitClusterRequest request, Duration life) throws StatusException {
        checkRoots(request);
        var urls = request.getExternalsList().stream()
                .map(ExternalAuthorityMessage::getUrl)
                .toList();
        if (request.getRoot().isEmpty() && request.getRootKey().isEmpty()) {
            if (!urls.isEmpty()) {
                throw invalid("an external CA signs for a root of its own: give its certificate with --ca-cert");
            }
            return Authority.create(Instant.now()).trust(life);
        }
        try {
            if (request.getRootKey().isEmpty()) {
                return Authority.trustOutside(request.getRoot(), urls, life, Instant.now());
            }
            return Authority.of(request.getRoot(), request.getRootKey(), Instant.now())
                    .trust(life, urls);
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

    private static List<Subnet> pools(InitClusterRequest request, boolean besideSwarm) throws StatusException {
        if (request.getAddressPoolsCount() == 0) {
            boolean fits = request.getPoolPrefix() == 0 || request.getPoolPrefix() >= BESIDE_SWARM.prefix();
            return List.of(besideSwarm && fits ? BESIDE_SWARM : DEFAULT_POOL);
        }
        var pools = new ArrayList<Subnet>();
        for (var text : request.getAddressPoolsList()) {
            pools.add(Subnet.parse(text)
                    .orElseThrow(() -> invalid("invalid address pool " + text + ": give it as 10.20.0.0/16")));
        }
        return pools;
    }

    /** Whoever names no range is never refused: where none is free the usual one stays, and {@code doctor} says so. */
    static Subnet dataPathRange(InitClusterRequest request, List<Subnet> pools, HostNetworks machine)
            throws StatusException {
        if (request.getDataPathRange().isEmpty()) {
            return DATA_PATH_RANGES.stream()
                    .filter(range -> DataPathCheck.ofNew(pools, machine, range).isEmpty())
                    .findFirst()
                    .orElse(ClusterSettings.DATA_PATH_RANGE);
        }
        var range = Subnet.parse(request.getDataPathRange())
                .orElseThrow(
                        () -> invalid("invalid range " + request.getDataPathRange() + ": give it as 198.19.0.0/16"));
        var trouble = DataPathCheck.ofNew(pools, machine, range);
        if (trouble.isPresent()) {
            throw invalid(trouble.get());
        }
        return range;
    }

    /** How networks are cut out of the pools; each pool must hold one, and each network a few containers. */
    private static int poolPrefix(InitClusterRequest request, List<Subnet> pools) throws StatusException {
        int prefix = request.getPoolPrefix() == 0 ? DEFAULT_POOL_PREFIX : request.getPoolPrefix();
        if (prefix < 0 || prefix > LONGEST_POOL_PREFIX) {
            throw invalid("--default-addr-pool-mask-length " + prefix
                    + ": a network needs room for its containers, so at" + " most " + LONGEST_POOL_PREFIX);
        }
        for (var pool : pools) {
            if (prefix < pool.prefix()) {
                throw invalid("networks of --default-addr-pool-mask-length " + prefix
                        + " do not fit into the address pool " + pool + ": choose " + pool.prefix() + " to "
                        + LONGEST_POOL_PREFIX + ", or a larger pool");
            }
        }
        return prefix;
    }

    static Node.Availability availability(String word) throws StatusException {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "", "active" -> Node.Availability.ACTIVE;
            case "pause" -> Node.Availability.PAUSE;
            case "drain" -> Node.Availability.DRAIN;
            default -> throw invalid("invalid availability \"" + word + "\": choose active, pause or drain");
        };
    }

    static StatusException invalid(String sentence) {
        return Status.INVALID_ARGUMENT.withDescription(sentence).asException();
    }
}
