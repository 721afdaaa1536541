package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.ApiSocket.Response;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Records what one Docker socket responds in each scenario. JSON arguments are written with single quotes. */
final class ApiTranscript {
    private final ApiSocket socket;
    private final Map<String, Outcome> outcomes = new LinkedHashMap<>();

    /** Only {@code value} is compared. {@code message} explains a difference. */
    record Outcome(String value, String message) {}

    ApiTranscript(Path socket) {
        this.socket = new ApiSocket(socket);
    }

    Map<String, Outcome> outcomes() {
        return outcomes;
    }

    /** Replaces the IDs and times in the value, which differ between clusters. */
    void record(String scenario, String value) {
        var stable = value.replaceAll("\\b[a-z0-9]{25}\\b", "ID").replaceAll("\\d{4}-[-0-9T:]{14}\\.\\d{9}Z", "TIME");
        outcomes.put(scenario, new Outcome(stable, ""));
    }

    void recordStatus(String scenario, Response response) {
        outcomes.put(
                scenario,
                new Outcome(
                        Integer.toString(response.status()),
                        response.body().path("message").asString("")));
    }

    static JsonNode json(String text) {
        return ApiSocket.JSON.readTree(text.replace('\'', '"'));
    }

    static String filters(String json) {
        return "filters=" + URLEncoder.encode(json.replace('\'', '"'), StandardCharsets.UTF_8);
    }

    /** Each setting has the form {@code PATH=JSON}. A path may start with {@code task} or {@code container}. */
    static ObjectNode spec(String name, String... settings) {
        var spec = ApiSocket.JSON.createObjectNode().put("Name", name);
        set(spec, "container/Image='" + TestImages.IDLE + "'");
        List.of(settings).forEach(setting -> set(spec, setting));
        return spec;
    }

    private static void set(JsonNode spec, String setting) {
        var parts = setting.split("=", 2);
        var path =
                "/" + parts[0].replaceFirst("^container", "task/ContainerSpec").replaceFirst("^task", "TaskTemplate");
        int last = path.lastIndexOf('/');
        var parent = last == 0 ? (ObjectNode) spec : spec.withObject(path.substring(0, last));
        parent.set(path.substring(last + 1), json(parts[1]));
    }

    /** Creates an object that scenarios need, and returns its ID. */
    String create(String kind, JsonNode spec) {
        var response = post("/" + kind + "/create", spec);
        assertThat(response.status()).as(response.text()).isEqualTo(201);
        return response.body().path("ID").asString(response.body().path("Id").asString(""));
    }

    /** Retries if swarm mode has changed the service's version in the background. */
    Response update(String service, String query, String... settings) {
        return Await.value("the version of " + service + " is current", LabCluster.LIMIT, () -> {
            var current = get("/services/" + service).body();
            List.of(settings).forEach(setting -> set(current.path("Spec"), setting));
            var target = "/services/" + service + "/update?version=" + current.at("/Version/Index") + query;
            return Optional.of(post(target, current.path("Spec")))
                    .filter(response -> !response.text().contains("out of sequence"));
        });
    }

    List<JsonNode> awaitTasks(String service, String state, int count) {
        return Await.value(
                service + " has " + count + " tasks that are " + state,
                LabCluster.LIMIT,
                () -> Optional.of(get("/tasks?" + filters("{'service':['" + service + "']}"))
                                .body()
                                .valueStream()
                                .filter(task ->
                                        task.at("/Status/State").asString("").equals(state))
                                .toList())
                        .filter(tasks -> tasks.size() == count));
    }

    Response get(String target) {
        return send(() -> socket.get(target));
    }

    Response post(String target, JsonNode body) {
        return send(() -> socket.post(target, body));
    }

    Response delete(String target) {
        return send(() -> socket.delete(target));
    }

    private interface Request {
        Response send() throws IOException;
    }

    private static Response send(Request request) {
        try {
            return request.send();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
