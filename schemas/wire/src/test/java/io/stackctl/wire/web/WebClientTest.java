package io.stackctl.wire.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.LoopbackProxy;
import io.stackctl.fixtures.PrivateCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class WebClientTest {
    @TempDir
    private static Path directory;

    private static PrivateCertificate certificate;

    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final HttpsServer server =
            HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    private final URI url =
            URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/?key=hidden");
    private Duration retryFor = Duration.ofSeconds(20);

    @BeforeAll
    static void createCertificate() throws Exception {
        certificate = PrivateCertificate.in(directory);
    }

    WebClientTest() throws IOException {
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.server()));
        server.createContext("/", call -> {
            try (call) {
                call.getResponseHeaders().set("Location", "/");
                call.sendResponseHeaders(Optional.ofNullable(statuses.poll()).orElse(200), 0);
                call.getResponseBody().write("document".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String get(Map<String, String> environment, Path... bundles) throws IOException {
        return new WebClient(environment, List.of(bundles), Duration.ofSeconds(20), retryFor, 100)
                .get(url, Optional.of("token"));
    }

    @Test
    void aPrivateAuthorityIsTrustedOnlyThroughTheHostsBundleOrTheVariable() throws IOException {
        var bundle = Files.writeString(
                directory.resolve("bundle.crt"),
                "# Damaged\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n# Private\n"
                        + Files.readString(certificate.pem()));
        var missing = directory.resolve("missing.crt");

        assertThatThrownBy(() -> get(Map.of(), missing))
                .hasMessageContaining("not trusted")
                .hasMessageNotContaining("attempts");
        assertThat(get(Map.of(), missing, bundle)).isEqualTo("document");
        assertThat(get(Map.of("SSL_CERT_FILE", bundle.toString()))).isEqualTo("document");
        assertThatThrownBy(() -> get(Map.of("SSL_CERT_FILE", missing.toString()), bundle))
                .hasMessageContaining("$SSL_CERT_FILE must name");
    }

    @Test
    void onlyTemporaryFailuresAreRetriedAndOnlyForALimitedTime() throws IOException {
        statuses.addAll(List.of(503, 429));
        assertThat(get(Map.of(), certificate.pem())).isEqualTo("document");

        for (int status : List.of(403, 302)) {
            statuses.add(status);
            assertThatThrownBy(() -> get(Map.of(), certificate.pem())).hasMessage("127.0.0.1: HTTP status " + status);
        }

        retryFor = Duration.ofSeconds(1);
        statuses.addAll(Collections.nCopies(10, 503));
        assertThatThrownBy(() -> get(Map.of(), certificate.pem())).hasMessageContaining("HTTP status 503");
        assertThat(statuses).hasSizeBetween(7, 9);
    }

    @Test
    void theProxyIsUsedWithItsCredentialsUnlessTheHostIsExempt() throws IOException {
        try (var proxy = new LoopbackProxy("ci:p@ss+word")) {
            var setting = "http://ci:p%40ss+word@" + proxy.address();

            assertThat(get(Map.of("HTTPS_PROXY", setting, "no_proxy", "127.0.0.0/8"), certificate.pem()))
                    .isEqualTo("document");
            assertThat(proxy.tunnels()).isEmpty();
            assertThat(get(Map.of("HTTPS_PROXY", setting), certificate.pem())).isEqualTo("document");
            assertThat(proxy.tunnels()).containsExactly(url.getAuthority());
        }
    }

    @Test
    void aFailureNamesTheProxyButNoCredential() throws IOException {
        try (var proxy = new LoopbackProxy("ci:right")) {
            for (var setting : List.of(proxy.address(), "ci:hidden@" + proxy.address())) {
                assertThatThrownBy(() -> get(Map.of("https_proxy", setting), certificate.pem()))
                        .hasMessageContaining("through the proxy " + proxy.address())
                        .hasMessageNotContainingAny("hidden", "attempts");
            }
        }
        retryFor = Duration.ZERO;
        var closed = "127.0.0.1:" + FreePorts.next();
        assertThatThrownBy(() -> get(Map.of("HTTPS_PROXY", closed), certificate.pem()))
                .hasMessageContaining(closed);
        for (var invalid :
                List.of("socks5://ci:hidden@127.0.0.1", "http://ci:hidden word@127.0.0.1", "127.0.0.1:99999")) {
            assertThatThrownBy(() -> get(Map.of("HTTPS_PROXY", invalid)))
                    .hasMessageContaining("$HTTPS_PROXY is invalid")
                    .hasMessageNotContaining("hidden")
                    .hasNoCause();
        }
    }

    /** Only decides, and makes no connection. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://git.corp.test      | other.test, corp.test | false
            https://git.corp.test      | .CORP.test            | false
            https://git.corp.test      | *.corp.test           | false
            https://git.corp.test      | *                     | false
            https://git.corp.test      | git.corp.test:443     | false
            https://git.corp.test:8443 | git.corp.test:443     | true
            https://gitcorp.test       | corp.test             | true
            https://127.0.1.1          | 127.0.0.0/24          | true
            https://127.0.0.9          | 127.0.0.0/24          | false
            https://[::1]              | ::1                   | false
            https://127.0.0.1          | ::/0,x/y,127.0.0.1/z  | true
            http://127.0.0.1           | other.test            | false
            """)
    void noProxyExemptsDomainsPortsAndAddressRanges(URI target, String exempt, boolean proxied) throws IOException {
        assertThat(HttpsProxy.of(Map.of("HTTPS_PROXY", "127.0.0.1:1", "NO_PROXY", exempt), target)
                        .isPresent())
                .isEqualTo(proxied);
    }
}
