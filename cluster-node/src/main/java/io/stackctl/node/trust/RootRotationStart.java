package io.stackctl.node.trust;

import io.stackctl.cluster.Trust;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Starts a root CA rotation, following Docker's rules. The old root cross-signs the new root, so that nodes that trust
 * only the old root accept new certificates.
 */
public final class RootRotationStart {
    private final Trust trust;
    private final Optional<NodeCredentials> credentials;
    private final Instant now;

    /** {@code credentials} holds the credentials that this manager presents to an external CA. */
    public RootRotationStart(Trust trust, Optional<NodeCredentials> credentials, Instant now) {
        this.trust = trust;
        this.credentials = credentials;
        this.now = now;
    }

    /**
     * The root CA to rotate to. {@code root} is its certificate as PEM, or empty to generate a new root.
     *
     * @param rootKey the root's private key; empty if the external CAs at {@code urls} sign the certificates
     */
    public record RotationTarget(String root, String rootKey, List<String> urls) {
        public RotationTarget {
            urls = List.copyOf(urls);
        }

        /** Omits the key. */
        @Override
        public String toString() {
            return "RotationTarget[" + urls + "]";
        }
    }

    /**
     * Returns the trust settings with the rotation started. Requesting the current root cancels any rotation in
     * progress instead.
     */
    public Trust begin(RotationTarget target) throws TrustException {
        if (target.rootKey().isEmpty() && !target.root().isEmpty()) {
            return beginExternal(target);
        }
        var next = target.root().isEmpty() ? Authority.create(now) : Authority.of(target.root(), target.rootKey(), now);
        if (next.root().equals(trust.root()) && trust.rootKey().isPresent()) {
            return trust.with(Optional.empty());
        }
        requireDifferentKey(next.certificate());
        var crossSigned = oldAuthority().isPresent()
                ? oldAuthority().get().crossSign(next.certificate(), now)
                : oldExternalAuthority().crossSign(next.certificate(), next.request());
        return withRotation(next.root(), Optional.of(next), crossSigned)
                .withExternals(withCurrentExternals(Authority.externalCas(target.urls(), next.root())));
    }

    private Trust beginExternal(RotationTarget target) throws TrustException {
        var certificate = Roots.validate(target.root(), now);
        var root = Pem.certificates(List.of(certificate));
        if (target.urls().isEmpty()) {
            throw new TrustException("a root certificate without its private key requires an external CA");
        }
        var externals = withCurrentExternals(Authority.externalCas(target.urls(), root));
        if (root.equals(trust.root())) {
            return trust.with(Optional.empty()).withExternals(externals);
        }
        requireDifferentKey(certificate);
        var old = oldAuthority()
                .orElseThrow(() -> new TrustException(
                        "rotating from one external CA to a different external CA is not supported"));
        return withRotation(root, Optional.empty(), old.crossSign(certificate, now))
                .withExternals(externals);
    }

    private void requireDifferentKey(X509Certificate next) throws TrustException {
        var current = Pem.certificates(trust.root()).getFirst();
        if (current.getPublicKey().equals(next.getPublicKey())) {
            throw new TrustException("Cannot update to a cert with an identical key");
        }
    }

    /** Keeps the current root's external CAs, which sign again if the rotation is canceled. */
    private List<Trust.External> withCurrentExternals(List<Trust.External> added) {
        var kept = trust.externals().stream()
                .filter(external -> external.root().equals(trust.root()) && !added.contains(external));
        return java.util.stream.Stream.concat(kept, added.stream()).toList();
    }

    private Trust withRotation(String root, Optional<Authority> next, String crossSigned) {
        return trust.with(
                Optional.of(new Trust.Rotation(root, next.map(Authority::keyBytes), crossSigned, now, List.of())));
    }

    private Optional<Authority> oldAuthority() {
        return Authority.of(trust.with(Optional.empty()));
    }

    private ExternalAuthority oldExternalAuthority() throws TrustException {
        return ExternalAuthority.of(trust.with(Optional.empty()), credentials)
                .orElseThrow(() -> new TrustException(
                        "cannot cross-sign the new root certificate: the swarm has neither the current root's key nor "
                                + "an external CA for it; see swarm update --external-ca"));
    }
}
