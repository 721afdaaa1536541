package io.stackctl.node.docker.engine;

import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.stackctl.node.docker.ContainerRuntime.EventStream;
import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectReader;

/** Reads the engine's event stream, a sequence of JSON objects. */
final class EngineEvents implements EventStream {
    /** The names, by number, of the signals that usually make a program reload. */
    private static final Map<String, String> RELOAD_SIGNALS = Map.of("1", "HUP", "10", "USR1", "12", "USR2");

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

    /** Returns the container's past events with these actions, oldest first, as far as the engine still has them. */
    static List<EngineEvent> recorded(EngineHttp http, String container, List<String> actions) throws RuntimeFailure {
        var filters = EngineHttp.JSON.createObjectNode();
        filters.putArray("container").add(container);
        actions.forEach(filters.putArray("event")::add);
        var call = EngineCall.get("events")
                .with("since", "1")
                .with(
                        "until",
                        BigDecimal.valueOf(Instant.now().toEpochMilli(), 3).toPlainString())
                .with("filters", filters.toString());
        return http.callWithTimeout(EngineLimits.DESCRIBE_TIMEOUT, "GET /events", () -> {
            var found = new ArrayList<EngineEvent>();
            try (var events = new EngineEvents(http, http.open(call))) {
                for (var event = events.next(); event.isPresent(); event = events.next()) {
                    found.add(event.get());
                }
            }
            return found;
        });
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

    private EngineEvent read(JsonNode event) throws RuntimeFailure {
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
                action.equals("kill") && isTerminating(event.path("Actor"))
                        ? new EngineEvent.Terminating(
                                event.path("Actor").path("ID").asString(""))
                        : new EngineEvent.OfContainer(
                                attributes.path(Labels.TASK).asString(""), action);
        };
    }

    /** A reload signal can be a container's stop signal, as SIGUSR1 is HAProxy's. Only tasks are worth that lookup. */
    private boolean isTerminating(JsonNode actor) throws RuntimeFailure {
        String number = actor.path("Attributes").path("signal").asString("");
        String name = RELOAD_SIGNALS.get(number);
        if (name == null) {
            return true;
        }
        return actor.path("Attributes").has(Labels.TASK)
                && Set.of(number, name, "SIG" + name)
                        .contains(stopSignal(actor.path("ID").asString("")));
    }

    /** The engine reports the image's stop signal too, if the container has no other. */
    private String stopSignal(String container) throws RuntimeFailure {
        return http.find(EngineCall.get("containers", container, "json"))
                .map(found -> found.path("Config").path("StopSignal").asString(""))
                .orElse("")
                .toUpperCase(Locale.ROOT);
    }

    @Override
    public void close() {
        closed = true;
        response.close();
    }
}
