package io.stackctl.node.docker.engine;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineHttp;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;

/** The engine's raw event stream. */
public final class LocalEvents implements AutoCloseable {
    private final EngineHttp http;
    private final Response response;
    private Optional<MappingIterator<JsonNode>> objects = Optional.empty();
    private volatile boolean closed;

    LocalEvents(EngineHttp http, Response response) {
        this.http = http;
        this.response = response;
    }

    /** Returns the next event as one line of JSON; empty at the end of the stream. */
    public Optional<String> next() throws RuntimeFailure {
        try {
            var values = objects.isPresent()
                    ? objects.get()
                    : EngineHttp.JSON.readerFor(JsonNode.class).<JsonNode>readValues(response.getBody());
            objects = Optional.of(values);
            return values.hasNextValue() ? Optional.of(values.nextValue().toString()) : Optional.empty();
        } catch (JacksonException failure) {
            if (closed) {
                return Optional.empty();
            }
            throw http.connectionLost(failure);
        }
    }

    @Override
    public void close() {
        closed = true;
        response.close();
    }
}
