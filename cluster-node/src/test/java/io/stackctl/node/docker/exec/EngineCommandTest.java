package io.stackctl.node.docker.exec;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stackctl.node.docker.ContainerCommand.MainProcess;
import io.stackctl.node.docker.http.EngineHttp;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EngineCommandTest {
    @Test
    void theProcessOfAnExecThatIsStillStartingIsAwaited() throws Exception {
        var inspections = new AtomicInteger();
        var engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        engine.createContext("/", exchange -> {
            var response = exchange.getRequestURI().getPath().equals("/version")
                    ? "{'ApiVersion': '1.44', 'MinAPIVersion': '1.24'}"
                    : "{'Running': true, 'ContainerID': 'c1', 'Pid': %d}"
                            .formatted(inspections.incrementAndGet() < 3 ? 0 : 42);
            exchange.sendResponseHeaders(200, 0);
            try (var body = exchange.getResponseBody()) {
                body.write(response.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        });
        engine.start();
        try (var http = new EngineHttp(
                URI.create("tcp://127.0.0.1:" + engine.getAddress().getPort()))) {
            assertThat(new EngineCommand(http, "e1").state().process()).contains(new MainProcess("c1", 42));
        } finally {
            engine.stop(0);
        }
    }
}
