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
 * What a client asked a manager of a real swarm, and got.
 *
 * @param path in segments, without the version of the API
 * @param answer missing when it was no JSON
 */
record RecordedExchange(String id, List<String> path, SortedMap<String, String> query, int status, JsonNode answer) {
    /** Reads of what managers answer, from all files of a folder. */
    static List<RecordedExchange> reads(Path folder) {
        var all = new ArrayList<RecordedExchange>();
        try (var files = Files.newDirectoryStream(folder, "*.jsonl")) {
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
