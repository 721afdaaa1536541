package io.stackctl.wire.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.PrivateCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class WebClientPostTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    @TempDir
    private static Path directory;

    private static PrivateCertificate certificate;

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final HttpsServer server = HttpsServer.create(new InetSocketAddress(LOOPBACK, 0), 0);

    @BeforeAll
    static void createCertificate() throws Exception {
        certificate = PrivateCertificate.in(directory);
    }

    /** The path is the status of the response. */
    WebClientPostTest() throws IOException {
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.server()));
        server.createContext("/", call -> {
            try (call) {
                received.add(call.getRequestHeaders().getFirst("Authorization") + " "
                        + new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                call.getResponseHeaders().set("Location", "/200");
                call.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"x\"");
                call.sendResponseHeaders(
                        Integer.parseInt(call.getRequestURI().getPath().substring(1)), -1);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Optional<WebClient.Failed> post(int status, Path... trusted) throws InterruptedException {
        var url =
                URI.create("https://me:p%40ss@127.0.0.1:" + server.getAddress().getPort() + "/" + status);
        return new WebClient(Map.of(), List.of(trusted), Duration.ofSeconds(20), Duration.ZERO, 0).post(url, "{}");
    }

    @Test
    void theCredentialsInAUrlAreSentAsBasicAuthentication() throws InterruptedException {
        assertThat(post(204, certificate.pem())).isEmpty();
        assertThat(received).containsExactly("Basic bWU6cEBzcw== {}");
    }

    @ParameterizedTest
    @CsvSource({"302,false", "307,false", "401,false", "404,false", "429,true", "503,true"})
    void anyOtherStatusIsAFailureAfterOneRequest(int status, boolean temporary) throws InterruptedException {
        var failure = post(status, certificate.pem()).orElseThrow();
        assertThat(failure.reason()).startsWith("HTTP status " + status);
        assertThat(failure.temporary()).isEqualTo(temporary);
        assertThat(received).hasSize(1);
    }

    @Test
    void aServerThatIsNotTrustedGetsNothingAndIsNotNamed() throws InterruptedException {
        assertThat(post(200).orElseThrow().reason())
                .startsWith("its certificate is not trusted")
                .doesNotContain("127.0.0.1");
        assertThat(received).isEmpty();
    }

    @Test
    void aResponseThatNeverEndsTimesOutAndItsConnectionIsClosed() throws Exception {
        try (var listener = new ServerSocket(0, 1, LOOPBACK)) {
            var client = new WebClient(Map.of(), Duration.ofSeconds(3), Duration.ZERO, 0);
            var result = new FutureTask<>(
                    () -> client.post(URI.create("http://127.0.0.1:" + listener.getLocalPort()), "{}"));
            Thread.ofVirtual().start(result);
            try (var connection = listener.accept()) {
                connection.getOutputStream().write("HTTP/1.1 200 OK\r\nSlow: ".getBytes(StandardCharsets.UTF_8));
                Await.until("the client closes the connection", Duration.ofSeconds(20), () -> !acceptsByte(connection));
            }
            assertThat(result.get(20, TimeUnit.SECONDS)).contains(new WebClient.Failed("no response within 3 s", true));
        }
    }

    /** Extends the response. A client that has only shut down its output still accepts bytes. */
    private static boolean acceptsByte(Socket connection) {
        try {
            connection.getOutputStream().write('x');
            return true;
        } catch (SocketException _) {
            return false;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "hidden.example.com/x",
                "file:///hidden",
                "https:///hidden",
                "https://hidden:99999/",
                "https://a/hidden b",
                "https://a/hidden\nb"
            })
    void anInvalidUrlIsNotQuoted(String url) {
        assertThat(WebhookUrl.problem(url).orElseThrow())
                .startsWith("invalid webhook URL: ")
                .doesNotContain("hidden");
    }
}
