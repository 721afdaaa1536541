package io.stackctl.node.trust;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Trust;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;

/**
 * The cluster's certificate authority (CA), which signs node and client certificates. The caller determines the
 * subject. The signing request supplies only the public key and proof that its sender holds the private key.
 */
public final class Authority implements Issuer {
    private static final String ROOT_NAME = "CN=swarm-ca";
    /** The server name by which joining hosts without a certificate identify a manager, as in Docker. */
    static final String JOIN_NAME = "swarm-ca";

    private static final Duration ROOT_VALIDITY = Duration.ofDays(7300);
    /** Allows for clock skew, as Docker does. */
    static final Duration BACKDATE = Duration.ofHours(1);

    private static final int SERIAL_BITS = 159;

    private final X509Certificate certificate;
    private final PrivateKey key;
    /** The chain from this CA to a root that nodes trust; empty for the root itself. */
    private final List<X509Certificate> chain;

    private Authority(X509Certificate certificate, PrivateKey key, List<X509Certificate> chain) {
        this.certificate = certificate;
        this.key = key;
        this.chain = List.copyOf(chain);
    }

    /** Generates a new root CA. */
    public static Authority create(Instant now) {
        var keys = Signing.newKey();
        var name = new X500Principal(ROOT_NAME);
        var builder = new JcaX509v3CertificateBuilder(
                name,
                newSerial(),
                Date.from(now.minus(BACKDATE)),
                Date.from(now.plus(ROOT_VALIDITY)),
                name,
                keys.getPublic());
        return new Authority(signAuthority(builder, keys.getPublic(), keys.getPrivate()), keys.getPrivate(), List.of());
    }

    /**
     * Loads a root CA supplied by the user.
     *
     * @throws TrustException if it is not usable as a root
     */
    public static Authority of(String certificate, String key, Instant now) throws TrustException {
        return of(certificate, Pem.key(key), now);
    }

    private static Authority of(String certificate, PrivateKey key, Instant now) throws TrustException {
        return new Authority(
                Roots.validate(certificate, key.getAlgorithm(), now, candidate -> Signing.isKeyPair(key, candidate)),
                key,
                List.of());
    }

    /** Returns the CA that currently signs for a cluster; empty if an external CA signs. */
    public static Optional<Authority> of(Trust trust) {
        try {
            if (trust.rotation().isPresent()) {
                var rotation = trust.rotation().get();
                if (rotation.rootKey().isEmpty()) {
                    return Optional.empty();
                }
                return Optional.of(new Authority(
                        Pem.certificates(rotation.root()).getFirst(),
                        Pem.key(rotation.rootKey().get().toArray()),
                        Pem.certificates(rotation.crossSigned())));
            }
            if (trust.rootKey().isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(new Authority(
                    Pem.certificates(trust.root()).getFirst(),
                    Pem.key(trust.rootKey().get().toArray()),
                    List.of()));
        } catch (TrustException e) {
            throw new IllegalStateException(
                    "the cluster's root certificate is invalid, although it was validated before it was stored", e);
        }
    }

    /** Returns the trust settings of a new cluster with this root, including new secrets for both join tokens. */
    public Trust trust(Duration validity) {
        return new Trust(
                root(),
                Optional.of(keyBytes()),
                validity,
                JoinToken.newSecret(),
                JoinToken.newSecret(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of());
    }

    /** Returns the trust settings of a new cluster, with external CAs that also sign for this root. */
    public Trust trust(Duration validity, List<String> urls) throws TrustException {
        return trust(validity).withExternals(externalCas(urls, root()));
    }

    /**
     * Returns the trust settings of a new cluster whose certificates are signed only by external CAs.
     *
     * @throws TrustException if the root is not usable or no external CA is given
     */
    public static Trust externalTrust(String root, List<String> urls, Duration validity, Instant now)
            throws TrustException {
        var pem = Pem.certificates(List.of(Roots.validate(root, now)));
        if (urls.isEmpty()) {
            throw new TrustException("a root certificate without its private key requires an external CA");
        }
        return new Trust(
                pem,
                Optional.empty(),
                validity,
                JoinToken.newSecret(),
                JoinToken.newSecret(),
                Optional.empty(),
                externalCas(urls, pem),
                Optional.empty(),
                List.of());
    }

    static List<Trust.External> externalCas(List<String> urls, String root) throws TrustException {
        for (var url : urls) {
            ExternalAuthority.check(url);
        }
        return urls.stream().map(url -> new Trust.External(url, root)).toList();
    }

    String root() {
        return Pem.certificates(List.of(certificate));
    }

    Bytes keyBytes() {
        return Bytes.of(key.getEncoded());
    }

    X509Certificate certificate() {
        return certificate;
    }

    @Override
    public String issue(byte[] request, CertificateHolder holder, Duration validity, Instant now)
            throws TrustException {
        var subject = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.O, holder.cluster().value())
                .addRDN(BCStyle.OU, holder.unit())
                .addRDN(BCStyle.CN, holder.name())
                .build();
        var publicKey = verifiedPublicKey(request);
        var expiry = now.plus(validity);
        var caExpiry = certificate.getNotAfter().toInstant();
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    certificate,
                    newSerial(),
                    Date.from(now.minus(BACKDATE)),
                    Date.from(expiry.isBefore(caExpiry) ? expiry : caExpiry),
                    new X500Principal(subject.getEncoded()),
                    publicKey);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(
                    Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes(holder)));
            builder.addExtension(Extension.subjectAlternativeName, false, names(holder));
            addKeyIdentifiers(builder, publicKey);
            var signed = sign(builder, key);
            return Pem.certificates(
                    Stream.concat(Stream.of(signed), chain.stream()).toList());
        } catch (IOException e) {
            throw new IllegalStateException("cannot build the certificate", e);
        }
    }

    /** Signs another CA's key, so that nodes that trust this CA also trust the other. */
    String crossSign(X509Certificate next, Instant now) {
        var builder = new JcaX509v3CertificateBuilder(
                certificate,
                newSerial(),
                Date.from(now.minus(BACKDATE)),
                certificate.getNotAfter(),
                next.getSubjectX500Principal(),
                next.getPublicKey());
        return Pem.certificates(List.of(signAuthority(builder, next.getPublicKey(), key)));
    }

    /** Returns a PKCS #10 signing request for this CA's key. */
    byte[] request() {
        return SigningRequest.encoded(certificate.getSubjectX500Principal(), certificate.getPublicKey(), key);
    }

    /** Verifies the request's signature and returns its public key. */
    static PublicKey verifiedPublicKey(byte[] request) throws TrustException {
        try {
            var signingRequest = new JcaPKCS10CertificationRequest(request);
            if (!signingRequest.isSignatureValid(
                    new JcaContentVerifierProviderBuilder().build(signingRequest.getPublicKey()))) {
                throw new TrustException("the signing request is not signed with its own key");
            }
            return signingRequest.getPublicKey();
        } catch (IOException
                | GeneralSecurityException
                | OperatorCreationException
                | PKCSException
                | IllegalArgumentException e) {
            throw new TrustException("cannot parse the signing request", e);
        }
    }

    /** Nodes are both clients and servers. An operator is only a client, and the Docker API server is only a server. */
    private static KeyPurposeId[] purposes(CertificateHolder holder) {
        return switch (holder) {
            case Subject _ -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            case Operator _ -> new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
            case DockerApiServerSubject _ -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth};
        };
    }

    private static GeneralNames names(CertificateHolder holder) {
        return new GeneralNames(holder.subjectAlternativeNames().stream()
                .map(name -> new GeneralName(
                        DockerApiServerSubject.isAddress(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .toArray(GeneralName[]::new));
    }

    /**
     * Identifies the issuer by key only. If the identifier included the issuer's serial number, the cross-signed
     * certificate of the same CA would not match.
     */
    private void addKeyIdentifiers(X509v3CertificateBuilder builder, PublicKey subject) throws IOException {
        try {
            var extensions = new JcaX509ExtensionUtils();
            var issuerKeyId =
                    Optional.ofNullable(certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId()));
            if (issuerKeyId.isPresent()) {
                var identifier =
                        SubjectKeyIdentifier.getInstance(JcaX509ExtensionUtils.parseExtensionValue(issuerKeyId.get()));
                builder.addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new AuthorityKeyIdentifier(identifier.getKeyIdentifier()));
            }
            builder.addExtension(Extension.subjectKeyIdentifier, false, extensions.createSubjectKeyIdentifier(subject));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-1 for key identifiers", e);
        }
    }

    private static X509Certificate signAuthority(
            X509v3CertificateBuilder builder, PublicKey subject, PrivateKey signer) {
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(subject));
            return sign(builder, signer);
        } catch (GeneralSecurityException | CertIOException e) {
            throw new IllegalStateException("cannot create the root certificate", e);
        }
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey signer) {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(
                            builder.build(new JcaContentSignerBuilder(Signing.algorithm(signer)).build(signer)));
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot sign the certificate", e);
        }
    }

    private static BigInteger newSerial() {
        return new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE);
    }
}
