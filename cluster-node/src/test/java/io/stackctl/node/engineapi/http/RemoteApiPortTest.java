package io.stackctl.node.engineapi.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.DockerApiGate;
import io.stackctl.node.trust.DockerApiServerSubject;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.Subject;
import io.stackctl.node.trust.TrustException;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import io.stackctl.wire.tls.CertificatePaths;
import io.stackctl.wire.tls.PemBlock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Remote clients present a certificate, and are authorized again on each request. */
@Timeout(300)
final class RemoteApiPortTest {
    private static final ClusterId CLUSTER = new ClusterId("c1");
    private static final NodeId MANAGER = new NodeId("manager1");
    private static final char[] NO_PASSWORD = {};

    @TempDir
    private Path directory;

    private final EventLoops loops = EventLoops.start(2);
    private final Authority authority = Authority.create(Instant.now());
    private final String root = authority.trust(Trust.CERTIFICATE_LIFE).root();
    private volatile ClusterState state = managedBy(Node.Role.MANAGER);
    private ScriptedEngine engine;
    private ApiServer server;
    private DockerApiGate gate;
    private RemoteApiPort port;

    @BeforeEach
    void open() throws Exception {
        engine = new ScriptedEngine(directory.resolve("engine.sock"), client -> {
            client.receive("\n\n");
            client.send("HTTP/1.1 101 UPGRADED\nConnection: Upgrade\nUpgrade: tcp\n\nprompt> ");
            client.send("got " + client.rest());
        });
        Endpoints endpoints = (_, path) -> path.segments().getFirst().equals("ours")
                ? Optional.of(request -> new ApiResponse.Buffered(200, Map.of(), "remote: " + request.remote()))
                : Optional.empty();
        server = ApiServer.start(directory.resolve("docker.sock"), loops, engine.address(), endpoints);
        var request = SigningRequest.create();
        var shown = new DockerApiServerSubject(MANAGER, List.of("localhost", "127.0.0.1"), CLUSTER);
        var chain = authority.issue(request.encoded(), shown, Trust.CERTIFICATE_LIFE, Instant.now());
        gate = new DockerApiGate(credentials(), request, chain, () -> state, Instant::now);
        port = server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), gate);
    }

    @AfterEach
    void close() {
        port.close();
        server.close();
        engine.close();
        loops.close();
    }

    private static ClusterState managedBy(Node.Role role) {
        var initial = ClusterSettings.INITIAL;
        var settings = new ClusterSettings(
                Optional.of(CLUSTER),
                initial.format(),
                initial.taskHistory(),
                initial.addressPools(),
                initial.poolPrefix(),
                Optional.empty(),
                initial.nodeDownAfter(),
                Optional.empty());
        var description =
                new Node.Description("host", new Platform("", ""), 0, 0, Immutable.emptyMap(), 1, Optional.empty());
        var node = new Node(
                MANAGER,
                1,
                role,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(Node.State.READY, "", ""),
                Instant.EPOCH,
                Instant.EPOCH);
        return ClusterState.EMPTY.with(List.of(new Change.PutSettings(settings), new Change.PutNode(node)));
    }

    private NodeCredentials credentials() throws TrustException {
        var request = SigningRequest.create();
        var chain = authority.issue(
                request.encoded(),
                new Subject(MANAGER, Node.Role.MANAGER, CLUSTER),
                Trust.CERTIFICATE_LIFE,
                Instant.now());
        return NodeCredentials.of(request.withCertificate(chain), root);
    }

    /** Connects with a manager's certificate and verifies the server's hostname, as Docker clients do. */
    private SSLSocket dial() throws Exception {
        new CertificateFiles(directory.resolve("client")).write(credentials());
        return dial(keys(Files.readString(directory.resolve("client").resolve("swarm-node.pem"))));
    }

    private SSLSocket dial(KeyManager... keys) throws GeneralSecurityException, IOException {
        var context = SSLContext.getInstance("TLS");
        context.init(keys, new TrustManager[] {CertificatePaths.trusting(certificates(root))}, null);
        var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port.port());
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static List<X509Certificate> certificates(String pem) throws GeneralSecurityException {
        var found = new ArrayList<X509Certificate>();
        for (var block : PemBlock.read(pem)) {
            if (block.label().equals(PemBlock.CERTIFICATE)) {
                found.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(block.bytes())));
            }
        }
        return found;
    }

    private static KeyManager[] keys(String pem) throws GeneralSecurityException, IOException {
        var key = PemBlock.read(pem).stream()
                .filter(block -> block.label().equals(PemBlock.KEY))
                .findFirst()
                .orElseThrow();
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "client",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key.bytes())),
                NO_PASSWORD,
                certificates(pem).toArray(X509Certificate[]::new));
        var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static void send(SSLSocket client, String text) throws IOException {
        client.getOutputStream().write(text.replace("\n", "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static String receive(SSLSocket client, String end) throws IOException {
        var received = new StringBuilder();
        while (!received.toString().endsWith(end)) {
            int next = client.getInputStream().read();
            if (next < 0) {
                throw new IOException("the stream ended after " + received);
            }
            received.append((char) next);
        }
        return received.toString();
    }

    @Test
    void aClientThatPipesIntoAContainerReceivesItsResponseAfterTheEndOfTheInput() throws Exception {
        try (var client = dial()) {
            send(client, "POST /exec/1/start HTTP/1.1\nHost: docker\nConnection: Upgrade\nUpgrade: tcp\n\n");
            receive(client, "prompt> ");
            send(client, "typed");
            client.shutdownOutput();
            assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .isEqualTo("got typed");
        }
    }

    @Test
    void aClientThatLosesItsRightsIsRefusedOnTheConnectionThatItHas() throws Exception {
        try (var client = dial()) {
            send(client, "GET /ours HTTP/1.1\nHost: docker\n\n");
            receive(client, "remote: true");
            state = managedBy(Node.Role.WORKER);
            send(client, "GET /ours HTTP/1.1\nHost: docker\n\n");
            assertThat(receive(client, "is not a manager\"}\n")).contains("403 Forbidden");
        }
    }

    @Test
    void whatFlowsToAClientThatLosesItsRightsEnds() throws Exception {
        try (var client = dial()) {
            send(client, "POST /exec/1/start HTTP/1.1\nHost: docker\nConnection: Upgrade\nUpgrade: tcp\n\n");
            receive(client, "prompt> ");
            gate.closeUnauthorized(managedBy(Node.Role.WORKER));
            assertThat(client.getInputStream().readAllBytes()).isEmpty();
        }
    }

    @Test
    void nothingIsServedWithoutACertificate() throws Exception {
        try (var client = dial(new KeyManager[0])) {
            assertThatThrownBy(() -> {
                        send(client, "GET /ours HTTP/1.1\nHost: docker\n\n");
                        receive(client, "remote");
                    })
                    .isInstanceOf(IOException.class);
        }
    }
}
