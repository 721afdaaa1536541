package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.Owner;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

/** The event stream of an idle engine. */
class EngineEventsTest {
    @Test
    @Timeout(value = 300, threadMode = ThreadMode.SEPARATE_THREAD)
    void itIsOpenBeforeThereIsAnEvent() throws Exception {
        var opened = new CountDownLatch(1);
        var engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        engine.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        engine.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (var body = exchange.getResponseBody()) {
                if (exchange.getRequestURI().getPath().endsWith("/events")) {
                    body.flush();
                    opened.await();
                    body.write("{\"Action\": \"die\", \"Actor\": {\"ID\": \"c1\"}}".getBytes(StandardCharsets.UTF_8));
                } else {
                    body.write("{\"ApiVersion\": \"1.41\"}".getBytes(StandardCharsets.UTF_8));
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        engine.start();
        var host = URI.create("tcp://127.0.0.1:" + engine.getAddress().getPort());
        try (var runtime = new DockerRuntime(host, new Owner(new ClusterId("cluster-1"), new NodeId("node-1")));
                var events = runtime.events()) {
            opened.countDown();
            assertThat(events.next().orElseThrow()).isEqualTo(new EngineEvent.OfContainer("", "die"));
            assertThat(events.next()).isEmpty();
        } finally {
            engine.stop(0);
        }
    }
}
