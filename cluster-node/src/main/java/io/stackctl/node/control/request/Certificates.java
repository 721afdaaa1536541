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
    private final Function<NodeId, Optional<Integer>> votesAs;
    private final InstantSource clock;
    private final Supplier<Optional<NodeCredentials>> own;

    /**
     * Creates the issuer.
     *
     * @param votesAs the incarnation in which a node votes; empty if it is not a voter
     * @param own the credentials that this manager presents to external CAs; empty while it has no certificate
     */
    public Certificates(
            Supplier<ClusterState> state,
            Function<NodeId, Optional<Integer>> votesAs,
            InstantSource clock,
            Supplier<Optional<NodeCredentials>> own) {
        this.state = state;
        this.votesAs = votesAs;
        this.clock = clock;
        this.own = own;
    }

    /** Prepares a root certificate rotation. */
    public RootRotationStart next(Trust trust) {
        return new RootRotationStart(trust, own.get(), clock.instant());
    }

    public IssuedCertificate issue(NodeId id, byte[] signingRequest) throws StatusException {
        var now = state.get();
        var trust = trust(now);
        var cluster = now.settings().id().orElseThrow();
        var node = now.nodes()
                .get(id)
                .orElseThrow(() -> Status.PERMISSION_DENIED
                        .withDescription("Permission denied: node " + id + " was removed from swarm")
                        .asException());
        // A node deletes its Raft log if its certificate names a worker or a different incarnation. A voter must keep
        // its log.
        var subject = votesAs.apply(id)
                .map(voter -> new Subject(id, Node.Role.MANAGER, voter, cluster))
                .orElseGet(() -> new Subject(id, node.role(), node.incarnation(), cluster));
        try {
            var chain = issued(
                    trust, issuer -> issuer.issue(signingRequest, subject, trust.certificateLife(), clock.instant()));
            return IssuedCertificate.newBuilder()
                    .setCertificates(chain)
                    .setRoot(trust.root())
                    .setNodeId(id.value())
                    .setClusterId(cluster.value())
                    .setRole(NodeCodec.toMessage(subject.role()))
                    .addAllManagers(ManagerAddresses.of(now))
                    .build();
        } catch (TrustException refused) {
            throw Status.INVALID_ARGUMENT.withDescription(refused.getMessage()).asException();
        }
    }

    /**
     * Issues a client certificate. It grants no access until it is added to the cluster state.
     *
     * @param trust provides the signing CA
     * @param life the lifetime from now; a certificate from an external CA may expire earlier
     */
    public IssuedClientCertificate client(Trust trust, ClientId id, String name, byte[] signingRequest, Duration life)
            throws StatusException {
        var cluster = state.get().settings().id().orElseThrow();
        var now = clock.instant();
        try {
            var chain = issued(trust, issuer -> issuer.issue(signingRequest, new Operator(id, cluster), life, now));
            var ends = NodeCertificate.expires(chain);
            var end = now.plus(life).truncatedTo(ChronoUnit.SECONDS);
            var client = new Trust.Client(
                    id, name, now, ends.isBefore(end) ? ends : end, JoinToken.digestInHex(trust.issuingRoot()));
            return new IssuedClientCertificate(client, chain, trust.believed(), cluster);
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
    public String server(DockerApiServerSubject server, byte[] signingRequest) throws StatusException, TrustException {
        var trust = trust(state.get());
        return issued(trust, issuer -> issuer.issue(signingRequest, server, trust.certificateLife(), clock.instant()));
    }

    private interface Issuing {
        String by(Issuer issuer) throws TrustException;
    }

    /**
     * Uses the external CA if one is configured. Uses the root key, if the cluster has it, when there is no external CA
     * or the external CA fails.
     */
    private String issued(Trust trust, Issuing issuing) throws TrustException, StatusException {
        var outside = ExternalAuthority.of(trust, own.get());
        var inside = Authority.of(trust);
        if (outside.isEmpty()) {
            return issuing.by(inside.orElseThrow(Certificates::noSigningKey));
        }
        try {
            return issuing.by(outside.get());
        } catch (TrustException refused) {
            if (inside.isEmpty()) {
                // The external CA may recover soon, so let the caller retry.
                throw Status.UNAVAILABLE.withDescription(refused.getMessage()).asException();
            }
            LOG.warn("{}; signing with the cluster's own CA instead", refused.getMessage());
            return issuing.by(inside.get());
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
