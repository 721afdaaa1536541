package io.stackctl.node.member.peer;

import io.stackctl.node.io.EventLoops;
import io.stackctl.node.trust.CertificateKeeper;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.MembershipUpdate;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * The lock guards the delivery of membership updates to the CertificateKeeper, which renews the certificate. A session
 * may start before the keeper exists, and the manager sends each message only once. The latest message is therefore
 * kept and delivered once the keeper exists, one message at a time.
 */
/** Holds this node's credentials, if it has any yet, and the role that the managers want it to have. */
public final class OwnCertificate implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OwnCertificate.class);

    private final EventLoops loops;
    private volatile Optional<NodeCredentials> credentials;
    private Optional<CertificateKeeper> keeper = Optional.empty();
    private volatile Optional<MembershipUpdate> membership = Optional.empty();
    private boolean renewalPending;

    /** {@code stored} holds the credentials on disk; empty only for a manager. */
    public OwnCertificate(EventLoops loops, Optional<NodeCredentials> stored) {
        this.loops = loops;
        this.credentials = stored;
    }

    /** Returns the dialer for channels to managers; empty until the node has a certificate. */
    public Optional<Dialer> dialer() {
        return credentials.map(current -> new Dialer(loops, current));
    }

    /** Empty until the node has a certificate. */
    public Optional<NodeCredentials> credentials() {
        return credentials;
    }

    /** Describes any problem with the certificate, and the remedy. */
    public Optional<String> problem() {
        return invalidCertificate().map(certificate -> CertificateKeeper.expiredMessage(certificate.role()));
    }

    /** Returns the certificate if it is no longer valid. */
    public Optional<NodeCertificate> invalidCertificate() {
        return credentials
                .map(NodeCredentials::certificate)
                .filter(certificate ->
                        !certificate.isValidAt(InstantSource.system().instant()));
    }

    /**
     * Returns this node's HOST:PORT as the managers see it, which a node without an advertise host cannot know itself.
     * Empty until they report it.
     */
    public Optional<String> reportedAddress() {
        return membership.map(MembershipUpdate::getAddress).filter(address -> !address.isEmpty());
    }

    /** Renews the certificate with a new key, because the current key was stored unencrypted. */
    public synchronized void renewNow() {
        renewalPending = keeper.isEmpty();
        keeper.ifPresent(CertificateKeeper::renewNow);
    }

    /** Records the role and trust settings that the managers sent. */
    public synchronized void membershipReceived(MembershipUpdate next) {
        membership = Optional.of(next);
        keeper.ifPresent(activeKeeper -> update(activeKeeper, next));
    }

    /** Adopts these credentials and starts renewing them. */
    synchronized void adopt(NodeCredentials adopted, CertificateKeeper activeKeeper) {
        credentials = Optional.of(adopted);
        activeKeeper.start();
        keeper = Optional.of(activeKeeper);
        membership.ifPresent(last -> update(activeKeeper, last));
        if (renewalPending) {
            activeKeeper.renewNow();
        }
    }

    private synchronized Optional<CertificateKeeper> keeper() {
        return keeper;
    }

    private static void update(CertificateKeeper activeKeeper, MembershipUpdate membership) {
        if (!membership.getRoot().isEmpty()) {
            activeKeeper.setTrustedRoots(membership.getRoot());
        }
        try {
            activeKeeper.setDesiredRole(new CertificateKeeper.DesiredRole(
                    NodeCodec.fromMessage(membership.getRole()), membership.getIncarnation()));
        } catch (DecodeException newer) {
            LOG.warn("the managers assigned this node a role that this version does not know: {}", newer.getMessage());
        }
        if (!membership.getIssuer().isEmpty()) {
            activeKeeper.setIssuer(membership.getIssuer());
        }
    }

    @Override
    public void close() {
        keeper().ifPresent(CertificateKeeper::close);
    }
}
