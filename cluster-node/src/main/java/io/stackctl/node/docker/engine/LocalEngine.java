package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EnginePing;
import io.stackctl.node.docker.network.BackingNetwork;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Queries the local engine for Docker API responses that combine engine and cluster data. */
public final class LocalEngine implements AutoCloseable {
    private final EngineHttp http;

    /** A separate pool for calls that last as long as their client waits, so that they do not block other calls. */
    private final EngineHttp streamingHttp;

    private final EngineIdentity identity;

    /** {@code address} is a URI such as {@code unix:///var/run/docker.sock}. Does not contact the engine. */
    public LocalEngine(URI address) {
        this.http = new EngineHttp(address);
        this.streamingHttp = new EngineHttp(address, EngineLimits.MAX_LONG_CALLS);
        this.identity = new EngineIdentity(http, new EnginePing(http, streamingHttp));
    }

    /** Returns the engine's {@code /info} response. */
    public ObjectNode info() throws RuntimeFailure {
        return http.call(EngineCall.get("info").withTimeout(EngineLimits.DESCRIBE_TIMEOUT)) instanceof ObjectNode info
                ? info
                : EngineHttp.JSON.createObjectNode();
    }

    /** Returns the engine's {@code /version} response, or the last known one while the engine is unreachable. */
    public JsonNode version() {
        return identity.version();
    }

    /** Reads the engine's version now, so that it is known if the engine stops before the first client connects. */
    public void rememberVersion() {
        identity.refreshVersion();
    }

    /** Returns the engine's newest API version, as last known. */
    public String apiVersion() {
        return identity.apiVersion();
    }

    /** Returns the headers of the engine's latest ping response, except per-response headers. */
    public Map<String, String> pingHeaders() {
        return identity.pingHeaders();
    }

    public boolean supports(String version) throws RuntimeFailure {
        return identity.supports(version);
    }

    /**
     * Returns the engine's networks, including those that back cluster networks.
     *
     * @param filters the filters as JSON; empty for none
     */
    public List<JsonNode> networks(String filters) throws RuntimeFailure {
        var call = EngineCall.get("networks").withTimeout(EngineLimits.DESCRIBE_TIMEOUT);
        return http.call(filters.isEmpty() ? call : call.with("filters", filters))
                .valueStream()
                .toList();
    }

    public List<BackingNetwork> backingNetworks() throws RuntimeFailure {
        return networks("{\"label\":[\"" + Labels.NETWORK + "\"]}").stream()
                .flatMap(network -> BackingNetwork.of(network).stream())
                .toList();
    }

    /** Inspects a network by the name or ID that it has in the engine. */
    public Optional<JsonNode> network(String nameOrId) throws RuntimeFailure {
        return http.find(EngineCall.get("networks", nameOrId).withTimeout(EngineLimits.DESCRIBE_TIMEOUT));
    }

    public Optional<JsonNode> container(String id) throws RuntimeFailure {
        return http.find(EngineCall.get("containers", id, "json").withTimeout(EngineLimits.DESCRIBE_TIMEOUT));
    }

    public void removeNetwork(String id) throws RuntimeFailure {
        http.call(EngineCall.delete("networks", id));
    }

    /**
     * Sends a client's GET request and edits each object of the response, which is one object or an array of them.
     * An object that the edit empties is omitted.
     *
     * @param version the client's API version; empty for the engine's newest
     * @return the edited objects as JSON
     * @throws RuntimeFailure also if the response exceeds {@link EngineLimits#MAX_REWRITTEN_RESPONSE_CHARS}
     */
    public List<String> getAndEdit(
            Optional<String> version, List<String> path, Map<String, String> query, Consumer<ObjectNode> edit)
            throws RuntimeFailure {
        var call = EngineCall.get(path.toArray(String[]::new));
        for (var parameter : query.entrySet()) {
            call = call.with(parameter.getKey(), parameter.getValue());
        }
        var apiVersion = version.isPresent() ? ApiVersion.parse(version.get()) : streamingHttp.apiVersion();
        var edited = new ArrayList<String>();
        long size = 0;
        try (var response = streamingHttp.open(call, apiVersion);
                var objects = EngineHttp.JSON.readerFor(ObjectNode.class).<ObjectNode>readValues(response.getBody())) {
            while (objects.hasNextValue()) {
                var object = objects.nextValue();
                edit.accept(object);
                if (object.isEmpty()) {
                    continue;
                }
                edited.add(object.toString());
                size += edited.getLast().length();
                if (size > EngineLimits.MAX_REWRITTEN_RESPONSE_CHARS) {
                    throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "the response to " + call + " is too large");
                }
            }
        } catch (JacksonException failure) {
            throw streamingHttp.connectionLost(failure);
        }
        return edited;
    }

    /** Opens the event stream with the client's parameters. Empty parameters are omitted. */
    public LocalEvents events(String since, String until, String filters) throws RuntimeFailure {
        var call = EngineCall.get("events").withTimeout(Duration.ZERO);
        call = since.isEmpty() ? call : call.with("since", since);
        call = until.isEmpty() ? call : call.with("until", until);
        call = filters.isEmpty() ? call : call.with("filters", filters);
        return new LocalEvents(streamingHttp, streamingHttp.open(call));
    }

    @Override
    public void close() {
        http.close();
        streamingHttp.close();
    }
}
