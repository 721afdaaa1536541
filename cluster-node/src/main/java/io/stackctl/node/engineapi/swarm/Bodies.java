package io.stackctl.node.engineapi.swarm;

import io.stackctl.inspect.Fields;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads JSON request bodies and builds JSON responses. */
final class Bodies {
    static final JsonMapper JSON = JsonMapper.shared();
    static final Map<String, String> JSON_HEADERS = Map.of("Content-Type", "application/json");

    private Bodies() {}

    static ApiResponse of(Fields object) {
        return of(200, object.value());
    }

    static ApiResponse of(List<Fields> objects) {
        return of(
                200, new Value.Items(objects.stream().<Value>map(Fields::value).toList()));
    }

    static ApiResponse of(int status, Value value) {
        return new ApiResponse.Buffered(status, JSON_HEADERS, Json.compact(value) + "\n");
    }

    static ApiResponse empty(int status) {
        return new ApiResponse.Buffered(status, Map.of(), "");
    }

    /** Parses the request body as a JSON object. An empty body counts as an empty object. */
    static JsonNode read(ApiRequest request) throws ApiException {
        var type = request.header("Content-Type").orElse("");
        if (request.body().size() > 0 && !type.split(";", 2)[0].strip().equals("application/json")) {
            throw ApiException.invalid("unsupported Content-Type header (" + type + "): must be 'application/json'");
        }
        try {
            var json = request.body().size() == 0
                    ? JSON.createObjectNode()
                    : JSON.readTree(request.body().toArray());
            if (json.isObject()) {
                return json;
            }
            throw ApiException.invalid("invalid JSON: expected an object");
        } catch (JacksonException malformed) {
            // The full message quotes the input, which may contain secrets.
            throw ApiException.invalid("invalid JSON: " + malformed.getOriginalMessage());
        }
    }

    /**
     * Renames an object's fields that differ from the given names only in letter case, for bodies that are edited and
     * forwarded to the engine. As in Docker, the last duplicate wins.
     */
    static void normalizeNames(JsonNode json, String... names) {
        if (json instanceof ObjectNode object) {
            for (var name : names) {
                var spellings = object.propertyNames().stream()
                        .filter(name::equalsIgnoreCase)
                        .toList();
                if (!spellings.isEmpty()) {
                    var value = object.path(spellings.getLast());
                    object.remove(spellings).set(name, value);
                }
            }
        }
    }
}
