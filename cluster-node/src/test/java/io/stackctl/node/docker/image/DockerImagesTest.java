package io.stackctl.node.docker.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineHttp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads archives into an HTTP server that responds as engines do. */
class DockerImagesTest {
    private final CompletableFuture<String> received = new CompletableFuture<>();
    private volatile String response = "{\"stream\":\"Loaded image: web:1\\n\"}";
    private HttpServer server;
    private EngineHttp http;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/version", exchange -> respond(exchange, "{\"ApiVersion\":\"1.41\"}"));
        server.createContext("/v1.41/images/load", exchange -> {
            try {
                received.complete(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException _) {
                received.complete("a truncated request");
            }
            respond(exchange, response);
        });
        server.start();
        http = new EngineHttp(
                URI.create("tcp://127.0.0.1:" + server.getAddress().getPort()));
    }

    private static void respond(HttpExchange exchange, String line) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    @AfterEach
    void stop() {
        http.close();
        server.stop(0);
    }

    @Test
    void anEmptyWriteDoesNotEndTheArchive() throws Exception {
        new DockerImages(http).load(engine -> {
            engine.write('a');
            engine.write(new byte[0]);
            engine.write(new byte[] {'x', 'b', 'x'}, 1, 1);
        });

        assertThat(received.get()).isEqualTo("ab");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"errorDetail\":{\"message\":\"no space left\"}}",
                "{\"stream\":\"Error unpacking image web:1: no space left\\n\"}"
            })
    void anErrorAfterStatus200FailsTheLoad(String error) {
        response = error;

        assertThatThrownBy(() -> new DockerImages(http).load(engine -> engine.write('a')))
                .isInstanceOf(RuntimeFailure.class)
                .hasMessageEndingWith("no space left");
    }

    @Test
    void anArchiveThatFailsIsNeverCompleted() throws Exception {
        assertThatThrownBy(() -> new DockerImages(http).load(engine -> {
                    engine.write('a');
                    throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "damaged");
                }))
                .hasMessage("damaged");

        assertThat(received.get()).isEqualTo("a truncated request");
    }
}
