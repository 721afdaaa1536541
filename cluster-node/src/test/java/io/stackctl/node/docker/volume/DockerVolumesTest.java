package io.stackctl.node.docker.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.http.EngineHttp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Removes a volume that the container of its last task still mounts. */
class DockerVolumesTest {
    /** The engine drops a container from its list before it releases the container's volumes. */
    private static final String UNLISTED = "unlisted";

    /** The container's remaining states. Each refused removal of the volume advances to the next. */
    private final Queue<String> states = new ConcurrentLinkedQueue<>();

    private volatile boolean agentIsRemoving = true;
    private volatile boolean removed;

    @ParameterizedTest
    @ValueSource(strings = {"exited", "dead", "created", "removing", UNLISTED})
    void theRemovalWaitsUntilTheEngineReleasesTheVolume(String state) throws Exception {
        remove(List.of(state, UNLISTED), Duration.ofMinutes(1));

        assertThat(removed).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exited", "dead", "created"})
    void aContainerThatTheAgentKeepsAsHistoryIsRemovedFirst(String state) throws Exception {
        agentIsRemoving = false;

        remove(Collections.nCopies(100, state), Duration.ZERO);

        assertThat(removed).isTrue();
    }

    @Test
    void aContainerThatIsCreatedDuringTheWaitIsLeftAlone() {
        agentIsRemoving = false;

        assertThatThrownBy(() -> remove(List.of(UNLISTED, "created", "running"), Duration.ofMinutes(1)))
                .hasMessageContaining("is mounted by container demo_db.1");
        assertThat(removed).isFalse();
    }

    @Test
    void aTaskThatStartsDuringTheWaitKeepsItsVolume() {
        assertThatThrownBy(() -> remove(List.of("created", "running"), Duration.ofMinutes(1)))
                .hasMessageContaining("is mounted by container demo_db.1");
        assertThat(removed).isFalse();
    }

    @Test
    void theWaitHasALimit() {
        assertThatThrownBy(() -> remove(Collections.nCopies(100, "removing"), Duration.ofMillis(200)))
                .hasMessageContaining("volume is in use");
        assertThat(removed).isFalse();
    }

    private void remove(List<String> containerStates, Duration limit) throws Exception {
        states.addAll(containerStates);
        var engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        engine.createContext("/", this::serve);
        engine.start();
        try (var http = new EngineHttp(
                URI.create("tcp://127.0.0.1:" + engine.getAddress().getPort()))) {
            new DockerVolumes(http, limit).remove("demo_data");
        } finally {
            engine.stop(0);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestURI().getPath().replaceFirst("^/v[0-9.]+/", "/")) {
            case "/version" -> respond(exchange, 200, "{'ApiVersion': '1.44', 'MinAPIVersion': '1.24'}");
            case "/containers/json" -> respond(exchange, 200, containers());
            case "/containers/c1" -> removeContainer(exchange);
            case "/volumes/demo_data" -> {
                removed = states.poll() == null;
                respond(exchange, removed ? 200 : 409, removed ? "{}" : "{'message': 'volume is in use - [c1]'}");
            }
            default -> respond(exchange, 500, "{}");
        }
    }

    private void removeContainer(HttpExchange exchange) throws IOException {
        if (agentIsRemoving) {
            respond(exchange, 409, "{'message': 'removal is already in progress'}");
            return;
        }
        states.clear();
        respond(exchange, 200, "{}");
    }

    private String containers() {
        var state = states.peek();
        if (state == null || state.equals(UNLISTED)) {
            return "[]";
        }
        return "[{'Id': 'c1', 'Names': ['/demo_db.1'], 'State': '%s', 'Labels': {'%s': 't1'}}]"
                .formatted(state, Labels.TASK);
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        exchange.sendResponseHeaders(status, 0);
        try (var body = exchange.getResponseBody()) {
            body.write(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        }
    }
}
