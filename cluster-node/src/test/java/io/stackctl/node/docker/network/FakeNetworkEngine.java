package io.stackctl.node.docker.network;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A fake engine that stores networks in Docker's JSON format and lists the containers that a test adds. */
final class FakeNetworkEngine implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.shared();

    private final HttpServer server;
    private final List<ObjectNode> networks = new ArrayList<>();
    private final List<JsonNode> containers = new ArrayList<>();
    private int made;
    private boolean refusesIpv6;
    private boolean miscounts;

    FakeNetworkEngine() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    URI address() {
        return URI.create("tcp://127.0.0.1:" + server.getAddress().getPort());
    }

    synchronized List<String> names() {
        return networks.stream().map(FakeNetworkEngine::name).toList();
    }

    synchronized JsonNode network(String name) {
        return find(name).orElseThrow();
    }

    /** {@code container} is the JSON that the engine returns when the container is inspected. */
    synchronized void run(String container) {
        containers.add(JSON.readTree(container));
    }

    synchronized void removeContainers() {
        containers.clear();
    }

    /** Makes the engine reject IPv6 networks from now on. */
    synchronized void refuseIpv6() {
        refusesIpv6 = true;
    }

    /**
     * Sets whether the engine assumes that every network has an endpoint, as real engines may until they are restarted.
     */
    synchronized void miscount(boolean wrong) {
        miscounts = wrong;
    }

    synchronized void make(ObjectNode network) {
        network.put("Id", "id" + made++);
        networks.add(network);
    }

    private static String name(JsonNode network) {
        return network.path("Name").asString("");
    }

    private static String subnet(JsonNode network) {
        return network.path("IPAM").path("Config").path(0).path("Subnet").asString("none of " + name(network));
    }

    private Optional<ObjectNode> find(String nameOrId) {
        return networks.stream()
                .filter(network -> name(network).equals(nameOrId)
                        || network.path("Id").asString("").equals(nameOrId))
                .findFirst();
    }

    private synchronized void respond(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath().replaceFirst("^/v[0-9.]+", "");
        var last = path.substring(path.lastIndexOf('/') + 1);
        switch (exchange.getRequestMethod() + " " + path.replaceFirst("/[^/]+$", "/")) {
            case "GET /" -> send(exchange, 200, path.equals("/version") ? version() : labeled(exchange));
            case "GET /networks/" ->
                send(
                        exchange,
                        find(last).isPresent() ? 200 : 404,
                        find(last).map(JsonNode::toString).orElse("{}"));
            case "POST /networks/" -> {
                var wanted = (ObjectNode) JSON.readTree(exchange.getRequestBody());
                if (refusesIpv6 && wanted.path("EnableIPv6").asBoolean(false)) {
                    send(exchange, 500, "{\"message\": \"no IPv6 here\"}");
                    return;
                }
                boolean taken = find(name(wanted)).isPresent();
                if (!taken
                        && networks.stream().anyMatch(network -> subnet(network).equals(subnet(wanted)))) {
                    send(exchange, 403, "{\"message\": \"Pool overlaps with other one on this address space\"}");
                    return;
                }
                if (!taken) {
                    make(wanted);
                }
                send(exchange, taken ? 409 : 201, "{\"message\": \"network exists\"}");
            }
            case "DELETE /networks/" -> {
                var gone = find(last);
                if (gone.isPresent() && miscounts) {
                    send(exchange, 403, "{\"message\": \"error while removing network: it has active endpoints\"}");
                    return;
                }
                gone.ifPresent(networks::remove);
                send(exchange, gone.isPresent() ? 204 : 404, "");
            }
            case "GET /containers/" -> send(exchange, 200, JSON.writeValueAsString(containers));
            default -> send(exchange, 200, containers.getFirst().toString());
        }
    }

    private static String version() {
        return "{\"ApiVersion\": \"1.44\", \"MinAPIVersion\": \"1.24\"}";
    }

    private String labeled(HttpExchange exchange) {
        var query = URLDecoder.decode(
                Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse("filters={}"),
                StandardCharsets.UTF_8);
        var filters = JSON.readTree(query.substring(query.indexOf('{')));
        var wanted = filters.path("label");
        return JSON.writeValueAsString(networks.stream()
                .filter(network ->
                        name(network).contains(filters.path("name").path(0).asString("")))
                .filter(network -> wanted.valueStream()
                        .map(label -> label.asString("").split("=", 2))
                        .allMatch(label -> network.path("Labels")
                                .path(label[0])
                                .asString("")
                                .equals(label[1])))
                .toList());
    }

    private static void send(HttpExchange exchange, int code, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(code, bytes.length == 0 ? -1 : bytes.length);
        try (var body = exchange.getResponseBody()) {
            body.write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
