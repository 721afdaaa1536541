package io.stackctl.node.control.request;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.ManagerAddresses;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.DockerApiServerSubject;
import io.stackctl.node.trust.ExternalAuthority;
import io.stackctl.node.trust.Issuer;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.Operator;
import io.stackctl.node.trust.RootRotationStart;
import io.stackctl.node.trust.Subject;
import io.stackctl.node.trust.TrustException;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.IssuedCertificate;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues certificates to clients, and to nodes with the role that the cluster state gives them. Any manager can issue
 * certificates.
 */
public final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private final Supplier<ClusterState> state;
    private final Function<NodeId, Optional<Integer>> voterIncarnation;
    private final InstantSource clock;
    private final Supplier<Optional<NodeCredentials>> credentials;

    /**
     * Creates the issuer.
     *
     * @param voterIncarnation returns a node's incarnation as a Raft voter, or empty if it is not a voter
     * @param credentials the credentials that this manager presents to external CAs; empty while it has no certificate
     */
    public Certificates(
            Supplier<ClusterState> state,
            Function<NodeId, Optional<Integer>> voterIncarnation,
            InstantSource clock,
            Supplier<Optional<NodeCredentials>> credentials) {
        this.state = state;
        this.voterIncarnation = voterIncarnation;
        this.clock = clock;
        this.credentials = credentials;
    }

    /** Prepares a root certificate rotation. */
    public RootRotationStart prepareRotation(Trust trust) {
        return new RootRotationStart(trust, credentials.get(), clock.instant());
    }

    public IssuedCertificate issue(NodeId id, byte[] signingRequest) throws StatusException {
        var current = state.get();
        var trust = trust(current);
        var cluster = current.settings().id().orElseThrow();
        var node = current.nodes()
                .get(id)
                .orElseThrow(() -> Status.PERMISSION_DENIED
                        .withDescription("Permission denied: node " + id + " was removed from swarm")
                        .asException());
        // A node deletes its Raft log if its certificate names a worker or a different incarnation. A voter must keep
        // its log, so its certificate always names it as a manager with its current incarnation.
        var subject = voterIncarnation
                .apply(id)
                .map(voter -> new Subject(id, Node.Role.MANAGER, voter, cluster))
                .orElseGet(() -> new Subject(id, node.role(), node.incarnation(), cluster));
        try {
            var chain = sign(
                    trust, issuer -> issuer.issue(signingRequest, subject, trust.certificateLife(), clock.instant()));
            return IssuedCertificate.newBuilder()
                    .setCertificates(chain)
                    .setRoot(trust.root())
                    .setNodeId(id.value())
                    .setClusterId(cluster.value())
                    .setRole(NodeCodec.toMessage(subject.role()))
                    .addAllManagers(ManagerAddresses.of(current))
                    .build();
        } catch (TrustException refused) {
            throw Status.INVALID_ARGUMENT.withDescription(refused.getMessage()).asException();
        }
    }

    /**
     * Issues a client certificate. It grants no access until it is added to the cluster state.
     *
     * @param trust provides the signing CA
     * @param lifetime the lifetime from now; a certificate from an external CA may expire earlier
     */
    public IssuedClientCertificate issueClient(
            Trust trust, ClientId id, String name, byte[] signingRequest, Duration lifetime) throws StatusException {
        var cluster = state.get().settings().id().orElseThrow();
        var now = clock.instant();
        try {
            var chain = sign(trust, issuer -> issuer.issue(signingRequest, new Operator(id, cluster), lifetime, now));
            var certificateExpiry = NodeCertificate.expires(chain);
            var requestedExpiry = now.plus(lifetime).truncatedTo(ChronoUnit.SECONDS);
            var client = new Trust.Client(
                    id,
                    name,
                    now,
                    certificateExpiry.isBefore(requestedExpiry) ? certificateExpiry : requestedExpiry,
                    JoinToken.digestInHex(trust.issuingRoot()));
            return new IssuedClientCertificate(client, chain, trust.trustedRoots(), cluster);
        } catch (TrustException refused) {
            throw Status.INVALID_ARGUMENT.withDescription(refused.getMessage()).asException();
        }
    }

    /** A client certificate with its chain, and the root certificates to trust, as PEM. */
    public record IssuedClientCertificate(Trust.Client client, String chain, String roots, ClusterId cluster) {
        public IssuedClientCertificate withGrant(Grant grant) {
            return new IssuedClientCertificate(client.withGrant(grant), chain, roots, cluster);
        }
    }

    /** Issues a server certificate for the remote Docker Engine API. Returns it with its chain, as PEM. */
    public String issueServer(DockerApiServerSubject server, byte[] signingRequest)
            throws StatusException, TrustException {
        var trust = trust(state.get());
        return sign(trust, issuer -> issuer.issue(signingRequest, server, trust.certificateLife(), clock.instant()));
    }

    private interface Signing {
        String signWith(Issuer issuer) throws TrustException;
    }

    /**
     * Uses the external CA if one is configured. Uses the root key, if the cluster has it, when there is no external CA
     * or the external CA fails.
     */
    private String sign(Trust trust, Signing signing) throws TrustException, StatusException {
        var externalCa = ExternalAuthority.of(trust, credentials.get());
        var clusterCa = Authority.of(trust);
        if (externalCa.isEmpty()) {
            return signing.signWith(clusterCa.orElseThrow(Certificates::noSigningKey));
        }
        try {
            return signing.signWith(externalCa.get());
        } catch (TrustException refused) {
            if (clusterCa.isEmpty()) {
                // The external CA may recover soon, so let the caller retry.
                throw Status.UNAVAILABLE.withDescription(refused.getMessage()).asException();
            }
            LOG.warn("{}; signing with the cluster's own CA instead", refused.getMessage());
            return signing.signWith(clusterCa.get());
        }
    }

    private static StatusException noSigningKey() {
        return Status.FAILED_PRECONDITION
                .withDescription(
                        "the swarm has neither its root CA key nor an external CA; configure one with swarm update "
                                + "--external-ca")
                .asException();
    }

    public static Trust trust(ClusterState state) throws StatusException {
        return state.trust()
                .orElseThrow(() -> Status.UNAVAILABLE
                        .withDescription("this manager has not loaded the cluster state yet")
                        .asException());
    }
}
