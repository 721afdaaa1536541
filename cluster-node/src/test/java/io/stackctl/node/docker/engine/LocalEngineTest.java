package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stackctl.fixtures.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LocalEngineTest {
    @Test
    void anEngineIsPingedOnceForAsLongAsItIsThere() throws Exception {
        var pings = new AtomicInteger();
        var ends = new Semaphore(0);
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var path = exchange.getRequestURI().getPath();
            if (path.endsWith("/_ping")) {
                exchange.getResponseHeaders().set("Builder-Version", "" + pings.incrementAndGet());
            }
            exchange.sendResponseHeaders(200, 0);
            try (var body = exchange.getResponseBody()) {
                if (path.endsWith("/events")) {
                    body.flush();
                    ends.acquireUninterruptibly();
                } else if (path.equals("/version")) {
                    body.write("{\"ApiVersion\": \"1.41\"}".getBytes(StandardCharsets.UTF_8));
                }
            }
        });
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.setExecutor(threads);
            server.start();
            try (var engine = new LocalEngine(
                    URI.create("tcp://127.0.0.1:" + server.getAddress().getPort()))) {
                assertThat(engine.pingHeaders()).containsEntry("Builder-Version", "1");
                assertThat(engine.pingHeaders()).containsEntry("Builder-Version", "1");

                ends.release();
                Await.until(
                        "the engine is pinged again, because it may have been replaced",
                        () -> "2".equals(engine.pingHeaders().get("Builder-Version")));
            } finally {
                ends.release(2);
                server.stop(0);
            }
        }
    }
}
