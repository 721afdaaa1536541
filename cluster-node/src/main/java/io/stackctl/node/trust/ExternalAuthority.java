package io.stackctl.node.trust;

import io.stackctl.cluster.Trust;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gets certificates signed by an external CA, using the CFSSL protocol over HTTPS as Docker does. The manager
 * authenticates with its own certificate. A response is accepted only if it matches the request.
 */
public final class ExternalAuthority implements Issuer {
    private static final JsonMapper JSON = JsonMapper.shared();
    /** The signing profile for CA certificates, by Docker's convention. */
    private static final String CA_PROFILE = "CA";

    private final List<Trust.External> urls;
    private final String root;
    private final String crossSigned;
    private final SSLSocketFactory sockets;

    private ExternalAuthority(
            List<Trust.External> urls,
            String root,
            String crossSigned,
            Optional<NodeCredentials> credentials,
            String trusted)
            throws TrustException {
        this.urls = urls;
        this.root = root;
        this.crossSigned = crossSigned;
        this.sockets = sockets(credentials, ClusterRoots.validatorFor(trusted));
    }

    /**
     * Returns the external CAs that currently sign for a cluster, if any. {@code credentials} holds the manager's credentials.
     */
    public static Optional<ExternalAuthority> of(Trust trust, Optional<NodeCredentials> credentials) {
        var root = trust.issuingRoot();
        var urls = trust.externals().stream()
                .filter(external -> external.root().equals(root))
                .toList();
        try {
            var crossSigned = trust.rotation().map(Trust.Rotation::crossSigned).orElse("");
            return urls.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ExternalAuthority(urls, root, crossSigned, credentials, trust.trustedRoots()));
        } catch (TrustException e) {
            throw new IllegalStateException(
                    "the cluster's root certificate is invalid, although it was validated before it was stored", e);
        }
    }

    /** Validates an external CA's URL before it is stored. */
    public static void check(String url) throws TrustException {
        try {
            var uri = new URI(url);
            if (!"https".equals(uri.getScheme()) || uri.getHost() == null) {
                throw new TrustException("the external CA URL must be an https URL: " + url);
            }
        } catch (URISyntaxException e) {
            throw new TrustException("invalid external CA URL: " + url, e);
        }
    }

    /**
     * Rejects an external CA whose {@code cacert=} option ({@code root}) differs from the root that it would sign for
     * ({@code signingRoot}). Both are PEM; nothing is compared if either is empty.
     */
    public static void check(String url, String root, String signingRoot) throws TrustException {
        if (!root.isEmpty()
                && !signingRoot.isEmpty()
                && !Pem.certificates(root).equals(Pem.certificates(signingRoot))) {
            throw new TrustException("the cacert= of external CA " + url
                    + " differs from the root certificate that it would sign for. To make it the swarm's root, run: "
                    + "swarm ca --rotate --ca-cert FILE --external-ca ...");
        }
    }

    private static SSLSocketFactory sockets(Optional<NodeCredentials> credentials, X509ExtendedTrustManager roots) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(
                    credentials
                            .map(NodeCredentials::keyManager)
                            .map(keys -> new KeyManager[] {keys})
                            .orElse(new KeyManager[0]),
                    new TrustManager[] {new ExternalServerTrust(roots)},
                    new SecureRandom());
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }

    @Override
    public String issue(byte[] request, CertificateHolder holder, Duration validity, Instant now)
            throws TrustException {
        Authority.verifiedPublicKey(request);
        var body = JSON.createObjectNode();
        holder.subjectAlternativeNames().forEach(body.putArray("hosts")::add);
        body.put("certificate_request", Pem.request(request));
        var subject = body.putObject("subject");
        subject.put("CN", holder.name());
        subject.putArray("names")
                .addObject()
                .put("OU", holder.unit())
                .put("O", holder.cluster().value());
        body.put("profile", "");
        var chain = requestCertificate(body) + crossSigned;
        check(chain, request, holder);
        return chain;
    }

    /** Gets a new root's key cross-signed by this CA. {@code request} is the new root's signing request. */
    String crossSign(X509Certificate next, byte[] request) throws TrustException {
        var body = JSON.createObjectNode();
        body.putArray("hosts");
        body.put("certificate_request", Pem.request(request));
        body.put("profile", CA_PROFILE);
        var issued = Pem.certificates(requestCertificate(body)).getFirst();
        if (!issued.getPublicKey().equals(next.getPublicKey()) || issued.getBasicConstraints() < 0) {
            throw new TrustException("the external CA did not sign the new root as a CA certificate; its \""
                    + CA_PROFILE + "\" profile must issue CA certificates");
        }
        return Pem.certificates(List.of(issued));
    }

    private void check(String chain, byte[] request, CertificateHolder expected) throws TrustException {
        var certificates = Pem.certificates(chain);
        var leaf = certificates.getFirst();
        if (!leaf.getPublicKey().equals(Authority.verifiedPublicKey(request))
                || !CertificateHolder.of(leaf).equals(expected)) {
            throw new TrustException("the external CA issued a certificate that does not match the request");
        }
        try {
            ClusterRoots.validatorFor(root).checkClientTrusted(certificates.toArray(X509Certificate[]::new), "UNKNOWN");
        } catch (CertificateException e) {
            throw new TrustException(
                    "the external CA issued a certificate that does not chain to the swarm's root certificate: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Tries each URL and returns the first certificate. If all fail, throws with every reason. */
    private String requestCertificate(ObjectNode body) throws TrustException {
        var reasons = new ArrayList<String>();
        for (var external : urls) {
            try {
                return requestCertificate(external.url(), body);
            } catch (SocketException | SocketTimeoutException | UnknownHostException unreachable) {
                // A proxy that is set for webhooks may not reach a CA that managers reach directly.
                reasons.add(external.url() + ": " + unreachable.getMessage()
                        + " (managers connect to an external CA directly, and do not use HTTPS_PROXY)");
            } catch (IOException | TrustException | JacksonException failure) {
                reasons.add(external.url() + ": " + failure.getMessage());
            }
        }
        throw new TrustException("no external CA signed the request: " + String.join("; ", reasons));
    }

    private String requestCertificate(String url, ObjectNode body) throws IOException, TrustException {
        var connection = (HttpsURLConnection) URI.create(url).toURL().openConnection();
        try {
            connection.setSSLSocketFactory(sockets);
            connection.setConnectTimeout((int) TrustLimits.EXTERNAL_CA_TIMEOUT.toMillis());
            connection.setReadTimeout((int) TrustLimits.EXTERNAL_CA_TIMEOUT.toMillis());
            connection.setRequestMethod("POST");
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            try (var out = connection.getOutputStream()) {
                out.write(JSON.writeValueAsString(body).getBytes(StandardCharsets.UTF_8));
            }
            try (var in =
                    connection.getResponseCode() < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                var bytes = in == null ? new byte[0] : in.readNBytes(TrustLimits.MAX_EXTERNAL_RESPONSE_BYTES);
                return certificate(JSON.readTree(bytes), connection.getResponseCode());
            }
        } finally {
            connection.disconnect();
        }
    }

    private static String certificate(JsonNode response, int code) throws TrustException {
        var certificate = response.path("result").path("certificate").asString("");
        if (response.path("success").asBoolean(false) && !certificate.isEmpty()) {
            return Pem.certificates(Pem.certificates(certificate));
        }
        var message = response.path("errors").path(0).path("message").asString("");
        throw new TrustException("HTTP status " + code + (message.isEmpty() ? "" : ": " + message));
    }
}
