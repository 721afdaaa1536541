package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replays the read requests recorded from Docker clients against a real swarm, and expects the same status, fields and
 * error messages. The recordings are stored next to the repository.
 */
@Tag("e2e")
class RecordedExchangesTest {
    private static final Path RECORDINGS = Path.of("..", "..", "shared", "engine-api", "recordings");
    private static final Set<String> KINDS = Set.of("services", "tasks", "nodes", "networks", "secrets", "configs");
    /** The filters that name an object, with the object's kind. An empty string means the kind being listed. */
    private static final Map<String, String> NAMING =
            Map.of("service", "services", "node", "nodes", "id", "", "name", "");

    private final DockerResponseShapes fields = new DockerResponseShapes();
    private final Map<String, String> recordedNames = new HashMap<>();
    private final Map<String, Map<String, String>> ourIds = new TreeMap<>();

    @TempDir
    private Path directory;

    @Test
    void readsOfRecordedClientsGetTheRecordedResponses() throws IOException {
        assumeTrue(Files.isDirectory(RECORDINGS), "there are no recordings next to this clone to compare with");
        var exchanges = RecordedExchange.reads(RECORDINGS);
        exchanges.forEach(this::learnNames);
        try (var daemon = new LocalDaemon(directory, "m")) {
            daemon.init();
            var socket = directory.resolve("m").resolve("run").resolve("docker.sock");
            makeObjects(new DockerTool(socket, directory));
            var api = new ApiSocket(socket);
            for (var kind : KINDS) {
                var ours = new TreeMap<String, String>();
                api.get("/" + kind).body().forEach(object -> ours.put(name(object), id(object)));
                ourIds.put(kind, ours);
            }
            var different = new ArrayList<String>();
            int requested = 0;
            for (var exchange : exchanges) {
                var target = target(exchange);
                if (target.isPresent()) {
                    requested++;
                    differences(exchange, api.get(target.get()))
                            .forEach(it -> different.add(exchange.id() + " " + target.get() + ": " + it));
                }
            }
            assertThat(different).isEmpty();
            assertThat(requested).isGreaterThan(200);
        }
    }

    /** Creates objects of every kind that the recorded swarm had. */
    private static void makeObjects(DockerTool docker) throws IOException {
        Files.writeString(docker.directory().resolve("content"), "example");
        docker.good("network", "create", "--driver", "overlay", "--label", "team=a", "front");
        docker.good("secret", "create", "--label", "env=test", "one", "content");
        docker.good("secret", "create", "two", "content");
        docker.good("config", "create", "one", "content");
        service(docker, "--name", "first", "a:1");
        service(docker, "--name", "web", "--network", "front", "--secret", "one", "--config", "one", "a:1");
        service(
                docker,
                "--name",
                "port",
                "--mode",
                "global",
                "--publish",
                "mode=host,target=80,published=" + FreePorts.next(),
                "a:1");
        service(docker, "--name", "vip", "--network", "front", "--publish", FreePorts.next() + ":80", "a:1");
        service(docker, "--name", "job", "--mode", "replicated-job", "a:1");
        docker.good("service", "update", "--detach", "--env-add", "A=1", "web");
        Await.until(
                "all services have tasks",
                LocalDaemon.LIMIT,
                () -> docker.good("node", "ps", "-q", "self").lines().count() >= 5);
    }

    private static void service(DockerTool docker, String... arguments) {
        var all = new ArrayList<>(List.of("service", "create", "--detach", "--no-resolve-image"));
        all.addAll(List.of(arguments));
        docker.good(all.toArray(String[]::new));
    }

    private static String id(JsonNode object) {
        return object.path("ID").stringValue(object.path("Id").stringValue(""));
    }

    private static String name(JsonNode object) {
        return object.at("/Spec/Name")
                .stringValue(object.path("Name")
                        .stringValue(object.at("/Description/Hostname").stringValue(id(object))));
    }

    private void learnNames(RecordedExchange exchange) {
        if (KINDS.contains(exchange.kind()) && exchange.status() < 300) {
            (exchange.response().isArray() ? exchange.response() : List.of(exchange.response()))
                    .forEach(object -> recordedNames.put(id(object), name(object)));
        }
    }

    /**
     * The same request for an equivalent object in this cluster. Empty if there is none, or if the engine would
     * respond.
     */
    private Optional<String> target(RecordedExchange exchange) {
        var path = new ArrayList<>(exchange.path());
        boolean streams = path.getLast().equals("logs") && exchange.status() < 300;
        // The engine reports unknown networks, and this daemon has no engine.
        boolean ofEngine = path.contains("") || (exchange.kind().equals("networks") && exchange.status() == 404);
        boolean lostLeader = exchange.response().toString().contains("does not have a leader");
        if (!(KINDS.contains(exchange.kind()) || exchange.kind().equals("swarm"))
                || streams
                || ofEngine
                || lostLeader) {
            return Optional.empty();
        }
        if (path.size() > 1 && KINDS.contains(exchange.kind())) {
            var ours = exchange.status() == 404 ? Optional.of("nosuch") : standIn(exchange.kind(), path.get(1));
            if (ours.isEmpty()) {
                return Optional.empty();
            }
            path.set(1, ours.get());
        }
        var query = new TreeMap<>(exchange.query());
        if (exchange.status() < 300 && query.getOrDefault("filters", "").startsWith("{")) {
            query.put("filters", filters(exchange));
        }
        return Optional.of("/" + String.join("/", path)
                + query.entrySet().stream()
                        .map(pair -> pair.getKey() + "=" + URLEncoder.encode(pair.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&", "?", "")));
    }

    /** The local object with the same name, or else any other. Empty if no recorded object has that name or ID. */
    private Optional<String> standIn(String kind, String word) {
        var ours = ourIds.getOrDefault(kind, Map.of());
        if (ours.containsKey(word)) {
            return Optional.of(word);
        }
        return recordedNames.entrySet().stream()
                .filter(known -> known.getKey().equals(word) || known.getValue().equals(word))
                .findFirst()
                .flatMap(known -> Optional.ofNullable(ours.get(known.getValue()))
                        .or(() -> ours.values().stream().findFirst()));
    }

    private String filters(RecordedExchange exchange) {
        var filters = ApiSocket.JSON.readTree(exchange.query().get("filters"));
        for (var filter : filters.properties()) {
            var kind = NAMING.get(filter.getKey());
            if (kind != null) {
                var others = ApiSocket.JSON.createObjectNode();
                names(filter.getValue())
                        .forEach(name -> others.put(
                                standIn(kind.isEmpty() ? exchange.kind() : kind, name)
                                        .orElse(name),
                                true));
                filter.setValue(filter.getValue().isArray() ? list(others) : others);
            }
        }
        return filters.toString();
    }

    /** Clients encode filter values as either an array or an object. */
    private static List<String> names(JsonNode values) {
        return values.isArray()
                ? values.valueStream().map(value -> value.stringValue("")).toList()
                : values.propertyStream().map(Map.Entry::getKey).toList();
    }

    private static ArrayNode list(ObjectNode values) {
        var list = ApiSocket.JSON.createArrayNode();
        names(values).forEach(list::add);
        return list;
    }

    private List<String> differences(RecordedExchange exchange, ApiSocket.Response response) {
        if (response.status() != exchange.status()) {
            return List.of(response.status() + " instead of " + exchange.status() + ", " + response.body());
        }
        if (exchange.status() < 300) {
            return exchange.path().getLast().equals("unlockkey")
                    ? List.of()
                    : fields.differences("/" + exchange.kind(), response.body());
        }
        var recorded = exchange.response().path("message").stringValue("");
        var words = exchange.path().size() > 1 && exchange.status() == 404
                ? recorded.replace(" " + exchange.path().get(1) + " ", " nosuch ")
                : recorded;
        var ours = response.body().path("message").stringValue("");
        return ours.equals(words) ? List.of() : List.of("\"" + ours + "\" instead of \"" + words + "\"");
    }
}
