package io.stackctl.node.trust;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A key manager whose certificate can be replaced while connections are open. A handshake requests the alias, the
 * certificate and the key in separate calls. Each certificate has its own alias, so a handshake always gets a matching
 * pair.
 */
final class NodeKeys extends X509ExtendedKeyManager {
    private volatile Certificates certificates;

    private record Certificates(NodeCertificate current, Optional<NodeCertificate> previous) {}

    NodeKeys(NodeCertificate certificate) {
        this.certificates = new Certificates(certificate, Optional.empty());
    }

    NodeCertificate current() {
        return certificates.current;
    }

    synchronized void replace(NodeCertificate certificate) {
        certificates = new Certificates(certificate, Optional.of(certificates.current));
    }

    private static String alias(NodeCertificate certificate) {
        return certificate.chain().getFirst().getSerialNumber().toString();
    }

    private Optional<NodeCertificate> find(@Nullable String alias) {
        var snapshot = certificates;
        return Stream.concat(Stream.of(snapshot.current), snapshot.previous.stream())
                .filter(certificate -> alias(certificate).equals(alias))
                .findFirst();
    }

    private String[] aliases() {
        return new String[] {alias(current())};
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(@Nullable String alias) {
        return find(alias)
                .map(certificate -> certificate.chain().toArray(X509Certificate[]::new))
                .orElse(null);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(@Nullable String alias) {
        return find(alias).map(NodeCertificate::key).orElse(null);
    }

    @Override
    public String chooseEngineClientAlias(
            String @Nullable [] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return alias(current());
    }

    @Override
    public String chooseEngineServerAlias(
            @Nullable String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return alias(current());
    }

    @Override
    public String[] getClientAliases(@Nullable String keyType, Principal @Nullable [] issuers) {
        return aliases();
    }

    @Override
    public String chooseClientAlias(
            String @Nullable [] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return alias(current());
    }

    @Override
    public String[] getServerAliases(@Nullable String keyType, Principal @Nullable [] issuers) {
        return aliases();
    }

    @Override
    public String chooseServerAlias(@Nullable String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return alias(current());
    }
}
