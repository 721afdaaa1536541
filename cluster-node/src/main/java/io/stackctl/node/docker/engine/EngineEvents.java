package io.stackctl.node.docker.engine;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.stackctl.node.docker.ContainerRuntime.EventStream;
import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineHttp;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectReader;

/** Reads the engine's event stream, a sequence of JSON objects. */
final class EngineEvents implements EventStream {
    /** SIGHUP, SIGUSR1 and SIGUSR2. */
    private static final Set<String> RELOAD_SIGNALS = Set.of("1", "10", "12");

    private final EngineHttp http;
    private final Response response;
    private final ObjectReader reader = EngineHttp.JSON.readerFor(JsonNode.class);
    /** Created lazily, because its constructor reads the first byte, which may take hours to arrive. */
    private Optional<MappingIterator<JsonNode>> objects = Optional.empty();

    private volatile boolean closed;

    EngineEvents(EngineHttp http, Response response) {
        this.http = http;
        this.response = response;
    }

    @Override
    public Optional<EngineEvent> next() throws RuntimeFailure {
        try {
            var values = objects.isPresent() ? objects.get() : reader.<JsonNode>readValues(response.getBody());
            objects = Optional.of(values);
            if (!values.hasNextValue()) {
                return Optional.empty();
            }
            return Optional.of(read(values.nextValue()));
        } catch (JacksonException failure) {
            if (closed) {
                return Optional.empty();
            }
            throw http.connectionLost(failure);
        }
    }

    private static EngineEvent read(JsonNode event) {
        var attributes = event.path("Actor").path("Attributes");
        var action = event.path("Action").asString("");
        return switch (event.path("Type").asString("")) {
            case "image" -> new EngineEvent.OfImage();
            case "network" ->
                action.equals("disconnect")
                        ? new EngineEvent.Disconnected(
                                attributes.path("container").asString(""))
                        : new EngineEvent.NetworkRemoved(attributes.path("name").asString(""));
            default ->
                action.equals("kill")
                                && !RELOAD_SIGNALS.contains(
                                        attributes.path("signal").asString(""))
                        ? new EngineEvent.Terminating(
                                event.path("Actor").path("ID").asString(""))
                        : new EngineEvent.OfContainer(
                                attributes.path(Labels.TASK).asString(""), action);
        };
    }

    @Override
    public void close() {
        closed = true;
        response.close();
    }
}
