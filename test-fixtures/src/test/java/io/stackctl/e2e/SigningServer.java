package io.stackctl.e2e;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.Subject;
import io.stackctl.node.trust.TrustException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.json.JsonMapper;

/** An external CA that speaks the cfssl protocol and signs every request. */
final class SigningServer implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String HOST = "localhost";

    private final Authority authority = Authority.create(Instant.now());
    private final AtomicInteger signed = new AtomicInteger();
    private final HttpsServer server;

    SigningServer() throws Exception {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getByName(HOST), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls()));
        server.createContext("/sign", this::respond);
        server.start();
    }

    private SSLContext tls() throws Exception {
        var request = SigningRequest.create();
        // A certificate lists the node ID among its names, so this one is valid for a server of that name.
        var own = request.withCertificate(
                sign(request.encoded(), new Subject(new NodeId(HOST), Node.Role.WORKER, new ClusterId("outside"))));
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(Certificate[]::new));
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, new char[0]);
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        return tls;
    }

    private String sign(byte[] request, Subject subject) throws TrustException {
        return authority.issue(request, subject, Trust.CERTIFICATE_LIFE, Instant.now());
    }

    private void respond(HttpExchange call) throws IOException {
        var requested = JSON.readTree(call.getRequestBody().readAllBytes());
        var pem = requested.path("certificate_request").asString("").replaceAll("-----[A-Z ]+-----|\\s", "");
        var name = requested.path("subject").path("names").path(0);
        var role = name.path("OU").asString("").equals("swarm-manager") ? Node.Role.MANAGER : Node.Role.WORKER;
        var subject = new Subject(
                new NodeId(requested.path("subject").path("CN").asString("")),
                role,
                new ClusterId(name.path("O").asString("")));
        var reply = JSON.createObjectNode();
        try {
            reply.put("success", true)
                    .putObject("result")
                    .put("certificate", sign(Base64.getDecoder().decode(pem), subject));
            signed.incrementAndGet();
        } catch (TrustException refused) {
            reply.put("success", false).putArray("errors").addObject().put("message", refused.getMessage());
        }
        var bytes = JSON.writeValueAsBytes(reply);
        call.sendResponseHeaders(200, bytes.length);
        call.getResponseBody().write(bytes);
        call.close();
    }

    String root() {
        return authority.trust(Trust.CERTIFICATE_LIFE).root();
    }

    String rootKey() {
        byte[] key =
                authority.trust(Trust.CERTIFICATE_LIFE).rootKey().orElseThrow().toArray();
        return "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key) + "\n-----END PRIVATE KEY-----\n";
    }

    String url() {
        return "https://" + HOST + ":" + server.getAddress().getPort() + "/sign";
    }

    int signed() {
        return signed.get();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
