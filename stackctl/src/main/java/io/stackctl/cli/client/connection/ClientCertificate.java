package io.stackctl.cli.client.connection;

import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.wire.tls.PemBlock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/**
 * The credentials with which the CLI connects to managers over TCP. One PEM file holds the certificate chain, the
 * private key, and the root certificates for verifying managers, in that order.
 */
public final class ClientCertificate {
    private static final String CLIENT_ORGANIZATIONAL_UNIT = "swarm-client";

    private final PrivateKey key;
    private final List<X509Certificate> chain;
    private final List<X509Certificate> roots;
    private final Optional<CertificateHeading> heading;

    private ClientCertificate(
            PrivateKey key,
            List<X509Certificate> chain,
            List<X509Certificate> roots,
            Optional<CertificateHeading> heading) {
        this.heading = heading;
        this.key = key;
        this.chain = List.copyOf(chain);
        this.roots = List.copyOf(roots);
    }

    /**
     * Builds the text of a client certificate file.
     *
     * @param heading a human-readable comment, without line breaks
     */
    public static String text(String heading, ClientKey key, String chain, String roots) {
        return "# " + heading + "\n" + chain + key.privateKey() + roots;
    }

    /** Reads a client certificate file. Every error message names the file. */
    public static ClientCertificate read(Path file) throws ClusterException {
        try (var in = Files.newInputStream(file)) {
            return parse(
                    new String(in.readNBytes(Limits.MAX_CERTIFICATE_BYTES), StandardCharsets.UTF_8), file.toString());
        } catch (NoSuchFileException missing) {
            throw refused("client certificate file " + file + " does not exist");
        } catch (IOException failure) {
            throw refused("cannot read the client certificate " + file + ": " + failure.getMessage());
        }
    }

    /** Parses the text of a file. {@code source} names the source in error messages. */
    public static ClientCertificate parse(String text, String source) throws ClusterException {
        var chain = new ArrayList<X509Certificate>();
        var roots = new ArrayList<X509Certificate>();
        Optional<PrivateKey> key = Optional.empty();
        try {
            var factory = CertificateFactory.getInstance("X.509");
            for (var block : PemBlock.read(text)) {
                switch (block.label()) {
                    case PemBlock.CERTIFICATE ->
                        (key.isEmpty() ? chain : roots).add((X509Certificate)
                                factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
                    case PemBlock.KEY ->
                        key = Optional.of(
                                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(block.bytes())));
                    default ->
                        throw refused(source + " is not a client certificate: it contains a PEM block of type "
                                + block.label());
                }
            }
        } catch (GeneralSecurityException | IllegalArgumentException damaged) {
            throw refused(source + " is corrupt: " + damaged.getMessage());
        }
        if (key.isEmpty() || chain.isEmpty() || roots.isEmpty()) {
            throw refused(source
                    + " is not a client certificate: it must contain a certificate, its key and the swarm's root "
                    + "certificate, as written by stackctl swarm client create");
        }
        var parsed = new ClientCertificate(key.get(), chain, roots, CertificateHeading.read(text));
        if (!parsed.subjectAttribute("OU").equals(CLIENT_ORGANIZATIONAL_UNIT)) {
            throw refused(source + " contains a certificate that was not issued to a client: "
                    + chain.getFirst().getSubjectX500Principal().getName());
        }
        return parsed;
    }

    private static ClusterException refused(String message) {
        return new ClusterException(Reason.REFUSED, message);
    }

    /** The ID by which managers identify and revoke the certificate. */
    public String id() {
        return subjectAttribute("CN");
    }

    /** The ID of the cluster that issued the certificate. */
    public String cluster() {
        return subjectAttribute("O");
    }

    public Instant expires() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    /** Throws if the certificate has expired. {@code context} is the context that it belongs to. */
    public void checkNotExpired(String source, Optional<String> context, Instant now) throws ClusterException {
        if (!now.isBefore(expires())) {
            throw refused(new CertificateExpiry(this, source, context).refusal(now));
        }
    }

    Optional<CertificateHeading> heading() {
        return heading;
    }

    PrivateKey key() {
        return key;
    }

    List<X509Certificate> chain() {
        return chain;
    }

    List<X509Certificate> roots() {
        return roots;
    }

    private String subjectAttribute(String type) {
        return subjectAttribute(chain.getFirst(), type);
    }

    /** Returns an attribute of the subject, or an empty string if it has none of that type. */
    static String subjectAttribute(X509Certificate certificate, String type) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(rdn -> rdn.getType().equalsIgnoreCase(type))
                            .map(rdn -> String.valueOf(rdn.getValue()))
                            .findFirst()
                            .orElse("");
        } catch (InvalidNameException impossible) {
            throw new IllegalStateException("cannot parse the subject of an already parsed certificate", impossible);
        }
    }

    /** Omits the secret key. */
    @Override
    public String toString() {
        return "ClientCertificate[" + id() + ", until " + expires() + "]";
    }
}
