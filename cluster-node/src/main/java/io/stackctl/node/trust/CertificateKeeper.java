package io.stackctl.node.trust;

import io.stackctl.cluster.Node;
import io.stackctl.wire.retry.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/* The lock guards the desired role and issuer. Only the renewal thread replaces the certificate. */
/**
 * Renews a node's certificate before it expires, and immediately when its role changes. Also installs new root
 * certificates. Everything is saved to disk before it is used.
 */
public final class CertificateKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateKeeper.class);
    private static final String EXPIRED = "Swarm certificates have expired. ";

    /** Returns the message and remedy for a node whose certificate has expired. */
    public static String expiredMessage(Node.Role role) {
        return EXPIRED
                + switch (role) {
                    case WORKER ->
                        "To replace them, rejoin: stackctl swarm join --token TOKEN MANAGER:2377. The node keeps its "
                                + "identity, and its containers keep running.";
                    case MANAGER ->
                        "This manager issues itself a new certificate. If that fails, see its log for the cause, then "
                                + "rejoin with a manager token or, if no manager is left, run: stackctl cluster recover";
                };
    }

    /** Gets a signing request signed by a manager. */
    public interface Renewal {
        /**
         * Returns the new certificate and its chain, as PEM.
         *
         * @throws TrustException if the certificate cannot be issued now
         */
        String renew(byte[] signingRequest) throws TrustException, InterruptedException;
    }

    private final NodeCredentials credentials;
    private final CertificateFiles files;
    private final Renewal renewal;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Listener listener;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Thread thread;
    private Optional<DesiredRole> desiredRole = Optional.empty();
    /** The root that the certificate must chain to, as PEM. */
    private Optional<String> issuer = Optional.empty();

    private boolean renewalRequested;

    /** The role that the cluster wants the node to have. An {@code incarnation} of 0 matches any. */
    public record DesiredRole(Node.Role role, int incarnation) {
        boolean matches(NodeCertificate certificate) {
            return role == certificate.role()
                    && (incarnation == 0 || incarnation == certificate.subject().incarnation());
        }
    }

    /** Receives certificate changes. */
    public interface Listener {
        /** Called for each new certificate once it is in use. */
        void renewed(NodeCertificate certificate);

        /** Called with the desired root's digest once the node trusts that root and its certificate chains to it. */
        void rootAdopted(String root);
    }

    public CertificateKeeper(
            NodeCredentials credentials,
            CertificateFiles files,
            Renewal renewal,
            InstantSource clock,
            RandomGenerator random,
            Listener listener) {
        this.credentials = credentials;
        this.files = files;
        this.renewal = renewal;
        this.clock = clock;
        this.random = random;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("certificate").unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /** Sets the role that the cluster wants this node to have. */
    public void setDesiredRole(DesiredRole next) {
        lock.lock();
        try {
            desiredRole = Optional.of(next);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Sets the root, as PEM, that the certificate must chain to. Call after {@link #setTrustedRoots}. */
    public void setIssuer(String root) {
        lock.lock();
        try {
            issuer = Optional.of(root);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        reportRootAdopted();
    }

    /** Renews the certificate with a new key now, because the current key may have been exposed. */
    public void renewNow() {
        lock.lock();
        try {
            renewalRequested = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void reportRootAdopted() {
        Optional<String> root;
        lock.lock();
        try {
            root = issuer;
        } finally {
            lock.unlock();
        }
        root.filter(pem -> credentials.certificate().chainsTo(pem)
                        && credentials.roots().contains(pem))
                .ifPresent(pem -> listener.rootAdopted(JoinToken.digestInHex(pem)));
    }

    /** Replaces the trusted roots. Does nothing if they are unchanged. */
    public void setTrustedRoots(String roots) {
        if (roots.equals(credentials.roots())) {
            return;
        }
        try {
            ClusterRoots.validatorFor(roots);
            files.writeRoots(roots);
            credentials.setTrustedRoots(roots);
            LOG.info("the cluster's root certificate is now {}", JoinToken.digestInHex(roots));
        } catch (TrustException | IOException failure) {
            LOG.warn("cannot use the cluster's new root certificate: {}", failure.getMessage());
        }
    }

    private void run() {
        var backoff = new Backoff(TrustLimits.MIN_RENEW_RETRY_DELAY, TrustLimits.MAX_RENEW_RETRY_DELAY);
        try {
            while (true) {
                awaitRenewalTime();
                sleepForJitter();
                if (renew()) {
                    backoff.reset();
                } else {
                    TimeUnit.NANOSECONDS.sleep(backoff.next().toNanos());
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping, or the node is leaving.
        }
    }

    private void awaitRenewalTime() throws InterruptedException {
        var renewAt = credentials.certificate().renewAt(random);
        lock.lockInterruptibly();
        try {
            while (!needsRenewalLocked() && clock.instant().isBefore(renewAt)) {
                var remaining = Duration.between(clock.instant(), renewAt);
                // Wake up every minute to notice clock changes.
                var _ = changed.awaitNanos(Math.min(remaining.toNanos(), TimeUnit.MINUTES.toNanos(1)));
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean needsRenewal() {
        lock.lock();
        try {
            return needsRenewalLocked();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the certificate must be renewed now, regardless of its age. */
    private boolean needsRenewalLocked() {
        var current = credentials.certificate();
        return renewalRequested
                || desiredRole.map(desired -> !desired.matches(current)).orElse(false)
                || issuer.map(root -> !current.chainsTo(root)).orElse(false);
    }

    /** Adds a random delay during a root rotation, so that nodes do not all renew at once. */
    private void sleepForJitter() throws InterruptedException {
        if (isRootRotating()) {
            TimeUnit.NANOSECONDS.sleep(random.nextLong(TrustLimits.ROTATION_JITTER.toNanos()));
        }
    }

    private boolean isRootRotating() {
        lock.lock();
        try {
            return issuer.map(root -> !credentials.certificate().chainsTo(root)).orElse(false);
        } finally {
            lock.unlock();
        }
    }

    private boolean renew() throws InterruptedException {
        var request = SigningRequest.create();
        try {
            var renewed = request.withCertificate(renewal.renew(request.encoded()));
            if (!renewed.node().equals(credentials.certificate().node())) {
                throw new TrustException("the new certificate was issued for another node: " + renewed.node());
            }
            files.write(renewed);
            credentials.renew(renewed);
            LOG.info("renewed this node's certificate: role {}, valid until {}", renewed.role(), renewed.expires());
            lock.lock();
            try {
                renewalRequested = false;
            } finally {
                lock.unlock();
            }
            listener.renewed(renewed);
            reportRootAdopted();
            return !needsRenewal();
        } catch (TrustException | IOException failure) {
            var current = credentials.certificate();
            LOG.warn(
                    "cannot renew this node's certificate: {}{}",
                    failure.getMessage(),
                    current.isValidAt(clock.instant()) ? "" : ". " + expiredMessage(current.role()));
            return false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
