package io.stackctl.node.trust;

import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** The subject of a cluster certificate. As in Docker, CN is its name, OU its role and O the cluster. */
public sealed interface CertificateHolder permits Subject, Operator, DockerApiServerSubject {
    ClusterId cluster();

    /** The organizational unit, which gives the holder's role. */
    String unit();

    String name();

    /** The subject alternative names. */
    List<String> subjectAlternativeNames();

    /**
     * Parses a certificate's subject.
     *
     * @throws TrustException if it is not a cluster certificate
     */
    static CertificateHolder of(X509Certificate certificate) throws TrustException {
        var name = certificate.getSubjectX500Principal().getName();
        try {
            var parts = new LdapName(name);
            var cluster = new ClusterId(part(parts, "O"));
            var commonName = part(parts, "CN");
            var unit = part(parts, "OU");
            return switch (unit) {
                case Subject.MANAGER ->
                    new Subject(
                            new NodeId(commonName),
                            Node.Role.MANAGER,
                            Subject.incarnation(commonName, certificate),
                            cluster);
                case Subject.WORKER ->
                    new Subject(
                            new NodeId(commonName),
                            Node.Role.WORKER,
                            Subject.incarnation(commonName, certificate),
                            cluster);
                case Operator.UNIT -> new Operator(new ClientId(commonName), cluster);
                case DockerApiServerSubject.UNIT ->
                    new DockerApiServerSubject(
                            new NodeId(commonName), DockerApiServerSubject.names(certificate), cluster);
                default -> throw new TrustException("not a node or client certificate: " + name);
            };
        } catch (InvalidNameException | CertificateParsingException | IllegalArgumentException e) {
            throw new TrustException("not a node or client certificate: " + name, e);
        }
    }

    private static String part(LdapName name, String type) {
        return name.getRdns().stream()
                .filter(part -> part.getType().equalsIgnoreCase(type))
                .map(part -> String.valueOf(part.getValue()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + type));
    }
}
