package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.LastRun;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({
        "10, SIGUSR1, true",
        "10, usr1, true",
        "10, 10, true",
        "1, SIGHUP, true",
        "12, USR2, true",
        "15, SIGUSR1, true",
        "12, SIGUSR1, false",
        "10, '', false",
        "1, SIGQUIT, false"
    })
    void aReloadSignalTerminatesOnlyAContainerThatStopsWithIt(String sent, String stopSignal, boolean terminates)
            throws Exception {
        // One document serves as the version, the event and the container.
        byte[] response = """
                {"ApiVersion": "1.41", "Config": {"StopSignal": "%s"},
                 "Action": "kill", "Actor": {"ID": "c1", "Attributes": {"signal": "%s", "%s": "t1"}}}
                """.formatted(stopSignal, sent, Labels.TASK).getBytes(StandardCharsets.UTF_8);
        var engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        engine.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(response);
            }
        });
        engine.start();
        var host = URI.create("tcp://127.0.0.1:" + engine.getAddress().getPort());
        try (var runtime = new DockerRuntime(host, new Owner(new ClusterId("cluster-1"), new NodeId("node-1")));
                var events = runtime.events()) {
            assertThat(events.next())
                    .contains(
                            terminates ? new EngineEvent.Terminating("c1") : new EngineEvent.OfContainer("t1", "kill"));
            assertThat(runtime.wasTerminated("c1")).isEqualTo(terminates);
            assertThat(runtime.lastRun("c1").orElseThrow().ending()).isEqualTo(LastRun.Ending.SIGNALED);
        } finally {
            engine.stop(0);
        }
    }
}
