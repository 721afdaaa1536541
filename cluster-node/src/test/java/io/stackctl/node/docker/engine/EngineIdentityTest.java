package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class EngineIdentityTest {
    private final AtomicBoolean up = new AtomicBoolean();

    private HttpServer engine(String apiVersion) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                if (up.get()) {
                    exchange.getResponseHeaders().set("Api-Version", apiVersion);
                    exchange.sendResponseHeaders(200, 0);
                    var version = "{\"Version\":\"9.9\",\"ApiVersion\":\"%s\",\"MinAPIVersion\":\"1.24\"}"
                            .formatted(apiVersion);
                    exchange.getResponseBody().write(version.getBytes(StandardCharsets.UTF_8));
                }
            }
        });
        server.start();
        return server;
    }

    private static LocalEngine client(HttpServer server) {
        return new LocalEngine(
                URI.create("tcp://127.0.0.1:" + server.getAddress().getPort()));
    }

    @Test
    void theLastKnownVersionIsReportedWhileTheEngineIsDown() throws Exception {
        var server = engine("1.51");
        try (var engine = client(server)) {
            up.set(true);
            engine.rememberVersion();
            assertThat(engine.supports("1.52")).isFalse();
            up.set(false);
            assertThat(engine.version().path("Version").asString()).isEqualTo("9.9");
            assertThat(engine.apiVersion()).isEqualTo("1.51");
            assertThat(engine.supports("1.51")).isTrue();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aClientThatNegotiatedBeforeTheEngineStartedKeepsWorking() throws Exception {
        var server = engine("1.41");
        try (var engine = client(server)) {
            assertThat(engine.apiVersion()).isEqualTo("1.44");
            up.set(true);
            assertThat(engine.apiVersion()).isEqualTo("1.41");
            assertThat(engine.supports("1.44")).isTrue();
            assertThat(engine.supports("1.45")).isFalse();
        } finally {
            server.stop(0);
        }
    }
}
