package io.stackctl.node.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs against a small server that implements the cfssl protocol. */
class ExternalAuthorityTest {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final ClusterId CLUSTER = new ClusterId("c1");
    private static final NodeId NODE = new NodeId("n1");
    private static final String HOST = "localhost";

    private final Instant now = Instant.now();
    private final Authority root = Authority.create(now);
    private final AtomicReference<JsonNode> requested = new AtomicReference<>(JSON.createObjectNode());
    private Answering responses = this::honest;
    private HttpsServer server;
    private String url;

    private interface Answering {
        String respond(byte[] request) throws TrustException;
    }

    @BeforeEach
    void serve() throws Exception {
        // Node IDs become subject alternative names, so a node certificate from the same root works as the server's
        // certificate.
        var request = SigningRequest.create();
        var own = request.withCertificate(root.issue(
                request.encoded(),
                new Subject(new NodeId(HOST), Node.Role.MANAGER, CLUSTER),
                Trust.CERTIFICATE_LIFE,
                now));
        var tls = SSLContext.getInstance("TLS");
        tls.init(new KeyManager[] {new NodeKeys(own)}, null, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getByName(HOST), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/sign", this::respond);
        server.start();
        url = "https://" + HOST + ":" + server.getAddress().getPort() + "/sign";
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange call) throws IOException {
        var body = JSON.readTree(call.getRequestBody().readAllBytes());
        requested.set(body);
        var pem = body.path("certificate_request").asString("").replaceAll("-----[A-Z ]+-----|\\s", "");
        var reply = JSON.createObjectNode();
        try {
            reply.put("success", true)
                    .putObject("result")
                    .put("certificate", responses.respond(Base64.getDecoder().decode(pem)));
        } catch (TrustException refused) {
            reply.put("success", false).putArray("errors").addObject().put("message", refused.getMessage());
        }
        var bytes = JSON.writeValueAsBytes(reply);
        call.sendResponseHeaders(200, bytes.length);
        call.getResponseBody().write(bytes);
        call.close();
    }

    private String honest(byte[] request) throws TrustException {
        return root.issue(request, new Subject(NODE, Node.Role.MANAGER, CLUSTER), Trust.CERTIFICATE_LIFE, now);
    }

    private ExternalAuthority authority(String... urls) throws TrustException {
        var trust = Authority.externalTrust(root.root(), List.of(urls), Trust.CERTIFICATE_LIFE, now);
        return ExternalAuthority.of(trust, Optional.empty()).orElseThrow();
    }

    private String issue(ExternalAuthority by, SigningRequest request) throws TrustException {
        return by.issue(request.encoded(), new Subject(NODE, Node.Role.MANAGER, CLUSTER), Trust.CERTIFICATE_LIFE, now);
    }

    @Test
    void aCertificateIsRequestedAsDockerDoesIt() throws Exception {
        var request = SigningRequest.create();
        var made = request.withCertificate(issue(authority(url), request));
        assertThat(made.subject()).isEqualTo(new Subject(NODE, Node.Role.MANAGER, CLUSTER));
        var body = requested.get();
        assertThat(body.path("hosts").toString()).isEqualTo("[\"swarm-manager\",\"n1\",\"swarm-ca\"]");
        assertThat(body.path("subject").toString())
                .isEqualTo("{\"CN\":\"n1\",\"names\":[{\"OU\":\"swarm-manager\",\"O\":\"c1\"}]}");
        assertThat(body.path("certificate_request").asString("")).startsWith("-----BEGIN CERTIFICATE REQUEST-----\n");
    }

    @Test
    void whenOneDoesNotRespondTheNextIsQueried() throws Exception {
        var request = SigningRequest.create();
        assertThat(issue(authority("https://" + HOST + ":1/sign", url), request))
                .contains("BEGIN CERTIFICATE");
        server.stop(0);
        assertThatThrownBy(() -> issue(authority(url), request))
                .hasMessageStartingWith("no external CA signed the request: " + url);
    }

    @Test
    void onlyAFailedConnectionMentionsThatNoProxyIsUsed() throws Exception {
        SigningRequest request = SigningRequest.create();
        responses = _ -> {
            throw new TrustException("not today");
        };
        assertThatThrownBy(() -> issue(authority(url), request)).hasMessageNotContaining("HTTPS_PROXY");

        server.stop(0);

        assertThatThrownBy(() -> issue(authority(url), request)).hasMessageContaining("do not use HTTPS_PROXY");
    }

    @Test
    void whatIsNotWhatWasRequestedIsNotTrusted() throws Exception {
        var request = SigningRequest.create();
        var unknown = Authority.create(now);
        var wrong = Map.<String, Answering>of(
                "does not match the request",
                requested -> root.issue(
                        requested,
                        new Subject(new NodeId("other"), Node.Role.MANAGER, CLUSTER),
                        Trust.CERTIFICATE_LIFE,
                        now),
                "does not chain to the swarm's root",
                requested -> unknown.issue(
                        requested, new Subject(NODE, Node.Role.MANAGER, CLUSTER), Trust.CERTIFICATE_LIFE, now),
                "not today",
                _ -> {
                    throw new TrustException("not today");
                },
                "no PEM-encoded certificate",
                _ -> "nonsense");
        for (var each : wrong.entrySet()) {
            responses = each.getValue();
            assertThatThrownBy(() -> issue(authority(url), request)).hasMessageContaining(each.getKey());
        }
    }

    @Test
    void aRootThatItWouldNotSignForIsRefused() throws Exception {
        var other = Authority.create(now).root();
        ExternalAuthority.check(url, "", other);
        ExternalAuthority.check(url, "# comment\n" + root.root(), root.root());
        assertThatThrownBy(() -> ExternalAuthority.check(url, other, root.root()))
                .hasMessageStartingWith("the cacert= of external CA " + url + " differs from the root certificate")
                .hasMessageContaining("swarm ca --rotate --ca-cert");
        assertThatThrownBy(() -> ExternalAuthority.check(url, "nonsense", root.root()))
                .hasMessageContaining("no PEM-encoded certificate");
    }

    @Test
    void aServerThatNothingVouchesForIsNotQueried() throws Exception {
        var other = Authority.create(now);
        var trust = Authority.externalTrust(other.root(), List.of(url), Trust.CERTIFICATE_LIFE, now);
        var by = ExternalAuthority.of(trust, Optional.empty()).orElseThrow();
        assertThatThrownBy(() -> issue(by, SigningRequest.create()))
                .hasMessageStartingWith("no external CA signed the request");
        assertThat(requested.get().isEmpty()).isTrue();
    }

    @Test
    void aRootOfTheSwarmsOwnTakesThePlaceOfTheExternalOne() throws Exception {
        responses =
                _ -> root.crossSign(Pem.certificates(authorityOfRequest.get()).getFirst(), now);
        var next = Authority.create(now);
        authorityOfRequest.set(next.root());
        var trust = Authority.externalTrust(root.root(), List.of(url), Trust.CERTIFICATE_LIFE, now);
        var begun = new RootRotationStart(trust, Optional.empty(), now)
                .begin(new RootRotationStart.RotationTarget(
                        next.root(), Pem.key(Pem.key(next.keyBytes().toArray())), List.of()));
        assertThat(requested.get().path("profile").asString("")).isEqualTo("CA");
        assertThat(begun.rotation().orElseThrow().rootKey()).isPresent();
        var request = SigningRequest.create();
        var chain = Authority.of(begun)
                .orElseThrow()
                .issue(request.encoded(), new Subject(NODE, Node.Role.WORKER, CLUSTER), Trust.CERTIFICATE_LIFE, now);
        assertThat(request.withCertificate(chain).chainsTo(root.root())).isTrue();
        assertThat(request.withCertificate(chain).chainsTo(next.root())).isTrue();
    }

    private final AtomicReference<String> authorityOfRequest = new AtomicReference<>("");
}
