package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.Owner;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each engine supports a range of API versions and rejects the others. */
class EngineVersionsTest {
    @ParameterizedTest
    @CsvSource({
        "1.12, 1.41, /v1.41/networks",
        "1.24, 1.51, /v1.44/networks",
        "1.44, 1.52, /v1.44/networks",
        "1.50, 1.60, /v1.50/networks",
    })
    void anEngineIsAddressedInAVersionThatItKnows(String oldest, String newest, String path) throws Exception {
        List<String> requested = new CopyOnWriteArrayList<>();
        var engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        engine.createContext("/", exchange -> {
            var target = exchange.getRequestURI().getPath();
            requested.add(target);
            var response = target.equals("/version")
                    ? "{\"ApiVersion\": \"%s\", \"MinAPIVersion\": \"%s\"}".formatted(newest, oldest)
                    : "[]";
            exchange.sendResponseHeaders(200, 0);
            try (var body = exchange.getResponseBody()) {
                body.write(response.getBytes(StandardCharsets.UTF_8));
            }
        });
        engine.start();
        var host = URI.create("tcp://127.0.0.1:" + engine.getAddress().getPort());
        try (var runtime = new DockerRuntime(host, new Owner(new ClusterId("cluster-1"), new NodeId("node-1")))) {
            assertThat(runtime.networks()).isEmpty();
        } finally {
            engine.stop(0);
        }
        assertThat(requested).containsExactly("/version", path);
    }
}
