package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses.LoggedLine;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Value;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the lines of one log stream to JSON for the dashboard page, adding each task's name. */
final class LogLines {
    private final ClusterClient client;

    /** Task names by service ID and task ID. A service's entry is replaced as a whole, which drops removed tasks. */
    private final Map<String, Map<String, String>> names = new HashMap<>();

    LogLines(ClusterClient client) {
        this.client = client;
    }

    Value describe(LoggedLine line) throws ClusterException, InterruptedException {
        return new Fields()
                .put("at", JsonValues.time(line.at()))
                .put("task", Value.of(line.taskId()))
                .put("name", Value.of(name(line)))
                .put("node", Value.of(line.nodeId()))
                .put("err", Value.of(line.stderr()))
                .put("text", Value.of(text(line)))
                .value();
    }

    private static String text(LoggedLine line) {
        var text = new String(line.text().toArray(), StandardCharsets.UTF_8).stripTrailing();
        return text.length() > Limits.MAX_LOG_LINE_LENGTH ? text.substring(0, Limits.MAX_LOG_LINE_LENGTH) + "…" : text;
    }

    private String name(LoggedLine line) throws ClusterException, InterruptedException {
        var known = names.getOrDefault(line.serviceId(), Map.of());
        if (!known.containsKey(line.taskId())) {
            known = fetch(line);
            names.put(line.serviceId(), known);
        }
        return known.getOrDefault(line.taskId(), line.taskId());
    }

    private Map<String, String> fetch(LoggedLine line) throws ClusterException, InterruptedException {
        var response = client.tasks(Optional.empty(), List.of(line.serviceId()));
        var tasks = new TaskFields(response, line.at());
        var fetched = new HashMap<String, String>();
        // If the task is already gone, cache its ID as its name, so that it is not looked up again for every line.
        fetched.put(line.taskId(), line.taskId());
        for (var service : response.services()) {
            service.tasks().forEach(task -> fetched.put(task.id().value(), tasks.name(service, task)));
        }
        return fetched;
    }
}
