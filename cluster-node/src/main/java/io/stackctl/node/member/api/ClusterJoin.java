package io.stackctl.node.member.api;

import static io.stackctl.node.member.ClusterInit.invalid;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.Ids;
import io.stackctl.node.dataplane.tunnel.Underlay;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.io.Host;
import io.stackctl.node.member.ClusterInit;
import io.stackctl.node.member.Membership;
import io.stackctl.node.member.host.HostAddresses;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.member.peer.KnownManagers;
import io.stackctl.node.member.peer.NodeEndpoint;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.JoinClient;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.TrustException;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.JoinClusterRequest;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import io.stackctl.wire.proto.ProblemKind;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Joins this host to an existing cluster, and saves everything that the node needs to disk. */
public final class ClusterJoin {
    private final NodeConfig config;
    private final EventLoops loops;
    private final Ids ids;

    public ClusterJoin(NodeConfig config, EventLoops loops, Ids ids) {
        this.config = config;
        this.loops = loops;
        this.ids = ids;
    }

    /** {@code warning} reports clock skew. */
    public record JoinResult(NodeIdentity identity, Optional<String> warning) {}

    public JoinResult run(JoinClusterRequest request) throws StatusException, StoreException {
        var token = JoinToken.parse(request.getToken()).orElseThrow(() -> invalid("invalid join token"));
        var managers = managers(request);
        var listen = listen(request);
        var address = address(request, listen);
        var dataPath = dataPath(request, address);
        var availability = NodeCodec.toMessage(ClusterInit.availability(request.getAvailability()));
        try {
            NodeEndpoint.checkAvailable(listen);
            var parameters = new JoinClient.JoinParameters(
                    ids.next(),
                    token,
                    availability,
                    Host.name(),
                    address.toString(),
                    Optional.empty(),
                    Underlay.address(dataPath),
                    request.getAcceptList());
            var joined = new JoinClient(loops, InstantSource.system()).join(parameters, managers);
            var certificate = joined.credentials().certificate();
            var identity = new NodeIdentity(certificate.cluster(), certificate.node(), 1, listen, address, dataPath);
            new CertificateFiles(config.dataDirectory().resolve(Membership.CERTIFICATES)).write(joined.credentials());
            saveManagers(managers, joined.managers());
            // Write the identity last, so that a directory with an identity is always complete.
            identity.write(config.dataDirectory());
            return new JoinResult(identity, joined.warning());
        } catch (TrustException refused) {
            throw refused(refused);
        } catch (IOException failure) {
            throw new StoreException("cannot join: " + failure.getMessage(), failure);
        }
    }

    /**
     * Obtains a new certificate for a node whose certificate has expired. Nothing else changes, including the node's
     * addresses.
     *
     * @param files where the certificate is stored
     */
    public Optional<String> rejoin(JoinClusterRequest request, NodeCertificate expired, CertificateFiles files)
            throws StatusException, StoreException {
        var token = JoinToken.parse(request.getToken()).orElseThrow(() -> invalid("invalid join token"));
        var managers = managers(request);
        try {
            var parameters = new JoinClient.JoinParameters(
                    ids.next(),
                    token,
                    NodeAvailabilityMessage.NODE_AVAILABILITY_UNSPECIFIED,
                    Host.name(),
                    "",
                    Optional.of(expired),
                    "",
                    List.of());
            var joined = new JoinClient(loops, InstantSource.system()).join(parameters, managers);
            saveManagers(managers, joined.managers());
            files.write(joined.credentials());
            return joined.warning();
        } catch (TrustException refused) {
            throw refused(refused);
        } catch (IOException failure) {
            throw new StoreException("cannot rejoin: " + failure.getMessage(), failure);
        }
    }

    /** Passes the manager's hazards on to the client, which can accept them. */
    private static StatusException refused(TrustException refused) {
        boolean hasHazards = refused.getCause() instanceof StatusRuntimeException failure
                && ProblemTrailer.kind(failure) == ProblemKind.PROBLEM_KIND_HAZARD;
        return Status.FAILED_PRECONDITION
                .withDescription(refused.getMessage())
                .withCause(refused)
                .asException(hasHazards ? Status.trailersFromThrowable(refused) : null);
    }

    /**
     * Saves the manager addresses that the cluster announced and also those that the user specified, because the
     * cluster state may not have a manager's changed address yet.
     */
    private void saveManagers(List<PeerAddress> specified, List<PeerAddress> announced) throws IOException {
        KnownManagers.write(
                config.dataDirectory().resolve(Membership.MANAGERS),
                Stream.concat(announced.stream(), specified.stream()).distinct().toList());
    }

    private static List<PeerAddress> managers(JoinClusterRequest request) throws StatusException {
        var managers = new ArrayList<PeerAddress>();
        for (var text : request.getManagersList()) {
            managers.add(PeerAddress.parse(text)
                    .filter(address -> !address.host().isEmpty())
                    .orElseThrow(() -> invalid("invalid manager address " + text + ": expected HOST:PORT")));
        }
        if (managers.isEmpty()) {
            throw invalid("specify the address of a swarm manager as HOST:PORT");
        }
        return managers;
    }

    private static PeerAddress listen(JoinClusterRequest request) throws StatusException {
        try {
            return HostAddresses.resolveListenAddress(request.getListenAddress());
        } catch (HostAddresses.InvalidAddressException failure) {
            throw invalid(String.valueOf(failure.getMessage()));
        }
    }

    private static String dataPath(JoinClusterRequest request, PeerAddress address) throws StatusException {
        try {
            return HostAddresses.dataPath(request.getDataPathAddress(), address);
        } catch (HostAddresses.InvalidAddressException failure) {
            throw invalid(String.valueOf(failure.getMessage()));
        }
    }

    /** Without an advertise address, the managers use the source address of the node's connection. */
    private static PeerAddress address(JoinClusterRequest request, PeerAddress listen) throws StatusException {
        if (request.getAdvertiseAddress().isEmpty()) {
            return new PeerAddress("", listen.port());
        }
        try {
            return HostAddresses.resolveAdvertiseAddress(request.getAdvertiseAddress(), listen);
        } catch (HostAddresses.InvalidAddressException failure) {
            throw invalid(String.valueOf(failure.getMessage()));
        }
    }
}
