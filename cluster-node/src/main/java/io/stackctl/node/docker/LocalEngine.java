package io.stackctl.node.docker;

import io.stackctl.spec.Ipv4Address;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Queries the local engine for Docker API responses that combine engine and cluster data. */
public final class LocalEngine implements AutoCloseable {
    private final EngineHttp http;
    /** A separate pool for event streams, so that their long-lived connections do not block other calls. */
    private final EngineHttp followers;

    private final EnginePing ping;

    /** {@code address} is a URI such as {@code unix:///var/run/docker.sock}. Does not contact the engine. */
    public LocalEngine(URI address) {
        this.http = new EngineHttp(address);
        this.followers = new EngineHttp(address, EngineLimits.FOLLOWERS);
        this.ping = new EnginePing(http, followers);
    }

    /** Returns the engine's {@code /info} response. */
    public ObjectNode info() throws RuntimeFailure {
        return http.call(EngineCall.get("info").within(EngineLimits.DESCRIBE)) instanceof ObjectNode info
                ? info
                : EngineHttp.JSON.createObjectNode();
    }

    /** Returns the engine's newest API version, or the oldest supported version while the engine is unreachable. */
    public String apiVersion() {
        try {
            return http.apiVersion().toString();
        } catch (RuntimeFailure away) {
            return ApiVersion.OLDEST.toString();
        }
    }

    /**
     * Returns the headers of the engine's ping response, except per-response headers; empty while the engine is
     * unreachable.
     */
    public Map<String, String> pingHeaders() {
        try {
            return ping.headers();
        } catch (RuntimeFailure away) {
            return Map.of();
        }
    }

    public boolean speaks(String version) throws RuntimeFailure {
        return http.offers(ApiVersion.parse(version));
    }

    /**
     * Returns the engine's networks, except those that back cluster networks.
     *
     * @param filters the client's filters; empty for none
     */
    public List<JsonNode> networks(String filters) throws RuntimeFailure {
        var call = EngineCall.get("networks").within(EngineLimits.DESCRIBE);
        var own = new ArrayList<JsonNode>();
        for (var network : http.call(filters.isEmpty() ? call : call.with("filters", filters))) {
            if (!network.path("Labels").has(Labels.NETWORK)) {
                own.add(network);
            }
        }
        return own;
    }

    /**
     * Returns the address of the node's DNS server on an engine network; empty if it is not a cluster network.
     *
     * @param network the network's name or ID
     */
    public Optional<String> resolver(String network) throws RuntimeFailure {
        return http.find(EngineCall.get("networks", network).within(EngineLimits.DESCRIBE))
                .filter(found -> found.path("Labels").has(Labels.NETWORK))
                .flatMap(found -> found.path("IPAM")
                        .path("Config")
                        .valueStream()
                        .map(pool -> pool.path("Gateway").asString(""))
                        .filter(gateway -> Ipv4Address.parse(gateway).isPresent())
                        .findFirst());
    }

    /** Opens the event stream with the client's parameters. Empty parameters are omitted. */
    public LocalEvents events(String since, String until, String filters) throws RuntimeFailure {
        var call = EngineCall.get("events").within(Duration.ZERO);
        call = since.isEmpty() ? call : call.with("since", since);
        call = until.isEmpty() ? call : call.with("until", until);
        call = filters.isEmpty() ? call : call.with("filters", filters);
        return new LocalEvents(followers, followers.open(call));
    }

    @Override
    public void close() {
        http.close();
        followers.close();
    }
}
