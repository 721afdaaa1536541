package io.stackctl.e2e;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * A recorded request to a manager of a real swarm, and its response.
 *
 * @param path the path segments, without the API version
 * @param response the response body; a missing node if it was not JSON
 */
record RecordedExchange(String id, List<String> path, SortedMap<String, String> query, int status, JsonNode response) {
    /** Loads the GET requests to managers from all files in a directory. */
    static List<RecordedExchange> reads(Path directory) {
        var all = new ArrayList<RecordedExchange>();
        try (var files = Files.newDirectoryStream(directory, "*.jsonl")) {
            for (var file : files) {
                if (!file.endsWith("commands.jsonl")) {
                    for (var line : Files.readAllLines(file)) {
                        var exchange = ApiSocket.JSON.readTree(line);
                        if (exchange.at("/request/method").stringValue("").equals("GET")
                                && exchange.path("swarm").stringValue("").equals("active/manager")) {
                            all.add(of(exchange));
                        }
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    private static RecordedExchange of(JsonNode exchange) {
        var path = exchange.at("/request/path").stringValue("");
        var query = new TreeMap<String, String>();
        new QueryStringDecoder("?" + exchange.at("/request/raw_query").stringValue(""))
                .parameters()
                .forEach((name, values) -> query.put(name, values.getFirst()));
        return new RecordedExchange(
                exchange.path("id").stringValue(""),
                List.of(path.replaceFirst("^/(v1\\.\\d+/)?", "").split("/", -1)),
                query,
                exchange.at("/response/status").intValue(),
                exchange.at("/response/json"));
    }

    String kind() {
        return path.getFirst();
    }
}
