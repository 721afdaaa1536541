package io.stackctl.node.trust;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.ProblemKind;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Authenticates and authorizes callers. TLS verified the certificate when the connection was opened; this class checks
 * it again on each call, against the clock and the cluster state.
 */
final class Admission {
    private final Access access;
    private final Supplier<ClusterState> state;
    private final InstantSource clock;
    private final PeerConnections connections;
    private final NewClients newClients = new NewClients();

    Admission(Access access, Supplier<ClusterState> state, InstantSource clock, PeerConnections connections) {
        this.access = access;
        this.state = state;
        this.clock = clock;
        this.connections = connections;
    }

    /** Returns the peer's certificate; empty if it presented none. */
    static Optional<X509Certificate> certificate(SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate leaf
                    ? Optional.of(leaf)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            return Optional.empty();
        }
    }

    /**
     * Returns the authorized caller. {@code address} is the remote address, used to close the connection if the caller
     * loses access.
     */
    Caller admit(Optional<X509Certificate> certificate, Optional<SocketAddress> address) throws StatusException {
        if (access == Access.ANYONE) {
            return new Caller.Anonymous(host(address));
        }
        if (certificate.isEmpty()) {
            throw refused(Status.UNAUTHENTICATED, "this call requires a node certificate");
        }
        var holder = holder(certificate.get());
        var expires = certificate.get().getNotAfter().toInstant();
        if (!clock.instant().isBefore(expires)) {
            throw refused(Status.UNAUTHENTICATED, "the certificate of " + describe(holder) + " expired at " + expires);
        }
        // Register the connection before authorizing the caller, so that a node that is removed concurrently is either
        // rejected here or has its connection closed.
        address.ifPresent(from -> connections.recordOwner(from, holder, expires));
        var caller = caller(holder, certificate.get(), address);
        if (caller instanceof Caller.Client client) {
            address.ifPresent(from -> connections.recordGrant(from, client.grant()));
        }
        boolean isManager = caller instanceof Caller.Member member && member.role() == Node.Role.MANAGER;
        // Check again after registering, so that a concurrent demotion is either seen here or closes the connection.
        return isManager && address.map(connections::recordManager).orElse(false)
                ? caller(holder, certificate.get(), address)
                : caller;
    }

    /** Authorizes the certificate's holder against the current state. */
    private Caller caller(CertificateHolder holder, X509Certificate certificate, Optional<SocketAddress> address)
            throws StatusException {
        var current = state.get();
        if (holder instanceof Subject subject && access == Access.PEER) {
            return peer(subject, current, host(address));
        }
        if (access == Access.NODE_CERTIFICATE) {
            if (holder instanceof Subject subject) {
                return new Caller.Member(subject.node(), Node.Role.WORKER, host(address));
            }
            throw refused(
                    Status.PERMISSION_DENIED,
                    "Permission denied: the certificate of " + describe(holder) + " is not a node certificate");
        }
        if (current.settings().id().isEmpty()) {
            throw refused(Status.UNAVAILABLE, "this manager has not received the cluster state yet");
        }
        return switch (holder) {
            case Subject subject -> node(subject, current, host(address));
            case Operator operator -> operator(operator, issuedAt(certificate), current, host(address));
            case DockerApiServerSubject server ->
                throw refused(
                        Status.PERMISSION_DENIED,
                        "Permission denied: the certificate of " + describe(server)
                                + " cannot be used as a client certificate");
        };
    }

    private Caller node(Subject subject, ClusterState current, String host) throws StatusException {
        boolean isForwardedCall = access == Access.OPERATOR && subject.role() == Node.Role.MANAGER;
        var node = current.nodes()
                .get(subject.node())
                .orElseThrow(() -> isForwardedCall
                        ? UnknownNodeErrors.refusalOfForwardedCall(subject.node(), current)
                        : UnknownNodeErrors.refusal(subject.node(), current));
        boolean manager = subject.role() == Node.Role.MANAGER && node.role() == Node.Role.MANAGER;
        if (access == Access.OPERATOR && !manager) {
            throw notAManager(subject);
        }
        return new Caller.Member(subject.node(), manager ? Node.Role.MANAGER : Node.Role.WORKER, host);
    }

    private Caller operator(Operator operator, Instant issuedAt, ClusterState current, String host)
            throws StatusException {
        if (access != Access.OPERATOR) {
            throw refused(
                    Status.PERMISSION_DENIED,
                    "Permission denied: client certificate " + operator.id() + " is not a node certificate");
        }
        var now = clock.instant();
        var known = current.trust().flatMap(trust -> trust.client(operator.id()));
        if (known.isPresent()) {
            newClients.recordKnown(operator.id(), issuedAt, now);
        }
        var client = known.orElseThrow(
                () -> newClients.mayBeUnreplicated(operator.id(), issuedAt, now)
                        ? refused(
                                Status.UNAVAILABLE, "this manager does not know the client certificate yet; try again")
                        : refused(
                                Status.PERMISSION_DENIED,
                                "Permission denied: client certificate " + operator.id()
                                        + " was revoked; an operator can create a new certificate with: stackctl swarm client create"));
        if (!now.isBefore(client.expires())) {
            throw refused(
                    Status.UNAUTHENTICATED,
                    "the certificate of " + describe(operator) + " expired at " + client.expires());
        }
        return new Caller.Client(client.id(), client.name(), host, client.grant());
    }

    /** Returns the issue time according to the issuing manager's clock. */
    private static Instant issuedAt(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant().plus(Authority.BACKDATE);
    }

    private static Caller peer(Subject subject, ClusterState current, String host) throws StatusException {
        if (!subject.mayBeManager(current)) {
            throw notAManager(subject);
        }
        return new Caller.Member(subject.node(), Node.Role.MANAGER, host);
    }

    /**
     * Logs a refused client. Refused nodes are not logged, because they retry continuously and log the reason
     * themselves.
     */
    static void logRefusal(Optional<X509Certificate> certificate, String action, StatusException refusal) {
        try {
            if (certificate.isPresent() && CertificateHolder.of(certificate.get()) instanceof Operator operator) {
                AuditLog.refused(
                        describe(operator),
                        action,
                        String.valueOf(refusal.getStatus().getDescription()));
            }
        } catch (TrustException unknownSubject) {
            AuditLog.refused("an unknown certificate", action, String.valueOf(unknownSubject.getMessage()));
        }
    }

    private static String describe(CertificateHolder holder) {
        return switch (holder) {
            case Subject subject -> "node " + subject.node();
            case Operator operator -> "client " + operator.id();
            case DockerApiServerSubject server -> "the Docker API server on node " + server.node();
        };
    }

    private static CertificateHolder holder(X509Certificate certificate) throws StatusException {
        try {
            return CertificateHolder.of(certificate);
        } catch (TrustException e) {
            throw refused(Status.UNAUTHENTICATED, String.valueOf(e.getMessage()));
        }
    }

    private static String host(Optional<SocketAddress> address) {
        return address.filter(InetSocketAddress.class::isInstance)
                .map(from -> ((InetSocketAddress) from).getAddress().getHostAddress())
                .orElse("");
    }

    private static StatusException refused(Status status, String message) {
        return status.withDescription(message).asException();
    }

    private static StatusException notAManager(Subject subject) {
        return Status.PERMISSION_DENIED
                .withDescription("Permission denied: node " + subject.node() + " is not a manager")
                .asException(ProblemTrailer.of(ProblemKind.PROBLEM_KIND_CALLER_NOT_A_MANAGER));
    }
}
