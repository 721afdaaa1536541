package io.stackctl.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * The response shapes recorded from Docker Engine 28.5 in swarm mode: for each path, the fields, their types, and
 * whether they are always present. User-chosen keys appear as {@code *}.
 *
 * <p>No recording has a network's {@code Services}, so those fields follow the Engine API's definition.
 */
final class DockerResponseShapes {
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z";

    /** A field, which may have any of the {@code types}. */
    private record Field(List<String> types, boolean always) {}

    private final Map<String, Map<String, Field>> paths = new TreeMap<>();

    DockerResponseShapes() {
        try (var table = DockerResponseShapes.class.getResourceAsStream("/engine-api/answers.tsv")) {
            new String(table.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(line -> {
                var cells = line.split("\t", -1);
                paths.computeIfAbsent(cells[0], _ -> new TreeMap<>())
                        .put(
                                cells[1].equals(".") ? "" : cells[1],
                                new Field(Arrays.asList(cells[2].split(",", -1)), cells[3].equals("always")));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lists how a response, or each object of a list response, differs from Docker's. */
    List<String> differences(String path, JsonNode response) {
        var found = new ArrayList<String>();
        var fields = paths.getOrDefault(path, Map.of());
        (response.isArray() ? response : List.of(response)).forEach(object -> compare(fields, "", object, found));
        return found.stream().distinct().map(one -> path + " " + one).toList();
    }

    private static void compare(Map<String, Field> fields, String place, JsonNode value, List<String> found) {
        var field = Optional.ofNullable(fields.get(place)).orElseThrow();
        var type = type(value);
        if (!field.types().contains(type)
                && !(type.equals("time") && field.types().contains("string"))) {
            found.add(place + ": " + type + " instead of " + field.types());
        } else if (value.isObject()) {
            object(fields, place, value, found);
        } else if (value.isArray()) {
            value.forEach(item -> compare(fields, place + "[]", item, found));
        }
    }

    private static void object(Map<String, Field> fields, String place, JsonNode value, List<String> found) {
        if (fields.keySet().stream().noneMatch(inner -> inner.startsWith(place + "."))) {
            // The object was empty in every recording, so its fields are unknown.
            return;
        }
        boolean free = fields.containsKey(place + ".*");
        for (var entry : value.properties()) {
            var inner = place + "." + (free ? "*" : entry.getKey());
            if (fields.containsKey(inner)) {
                compare(fields, inner, entry.getValue(), found);
            } else if (!entry.getValue().isEmpty() || !entry.getValue().isObject()) {
                found.add(inner + ": not in Docker's response");
            }
        }
        fields.forEach((inner, field) -> {
            var name = inner.startsWith(place + ".") ? inner.substring(place.length() + 1) : "";
            boolean own = !name.isEmpty() && !name.contains(".") && !name.endsWith("[]") && !name.equals("*");
            if (own && field.always() && !value.has(name)) {
                found.add(inner + ": missing");
            }
        });
    }

    private static String type(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> "map";
            case ARRAY -> "list";
            case STRING -> value.stringValue().matches(TIME) ? "time" : "string";
            case BOOLEAN -> "bool";
            case NUMBER -> value.isIntegralNumber() ? "int" : "float";
            default -> "null";
        };
    }
}
