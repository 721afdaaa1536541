package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses.LoggedLine;
import io.stackctl.cli.client.Responses.Tasks;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds the prefix of a log line: {@code demo_web.1.x1y2z3a4b5c6@node-1 | }. */
final class LogPrefixes {
    private static final int SHORT_ID_LENGTH = 12;

    private final ClusterClient client;
    private final Options options;
    private final Map<String, String> byTask = new HashMap<>();
    private final Set<String> unknown = new HashSet<>();
    private int maxWidth;

    /** The prefix format. */
    record Options(boolean resolve, boolean truncateIds, boolean taskIds, boolean timestamps) {}

    LogPrefixes(ClusterClient client, Options options) {
        this.client = client;
        this.options = options;
    }

    /**
     * Returns the line's prefix, and fetches the task list again if the line is from an unknown task. A task that
     * cannot be found is shown by its IDs.
     */
    String prefixFor(LoggedLine line) throws ClusterException, InterruptedException {
        if (!byTask.containsKey(line.taskId()) && unknown.add(line.taskId())) {
            cacheNames(client.tasks(Optional.empty(), List.of()));
        }
        String name = Optional.ofNullable(byTask.get(line.taskId()))
                .orElseGet(() -> line.serviceId() + "." + line.taskId() + "@" + line.nodeId());
        maxWidth = Math.max(maxWidth, name.length());
        return (options.timestamps() ? line.at() + " " : "") + name + " ".repeat(maxWidth - name.length() + 4) + "| ";
    }

    private void cacheNames(Tasks response) {
        Map<String, String> hostnames = new HashMap<>();
        response.nodes()
                .forEach(node ->
                        hostnames.put(node.id().value(), node.description().hostname()));
        for (var service : response.services()) {
            String name =
                    options.resolve() ? service.name() : service.service().id().value();
            for (Task task : service.tasks()) {
                byTask.put(task.id().value(), name(name, task, hostnames));
            }
        }
    }

    private String name(String service, Task task, Map<String, String> hostnames) {
        String slot = switch (task.slot()) {
            case Slot.Replica(int number) -> Integer.toString(number);
            case Slot.OnNode(var node) -> truncate(node.value());
        };
        String id = options.taskIds() ? "." + truncate(task.id().value()) : "";
        String node = task.node()
                .map(nodeId -> options.resolve()
                        ? hostnames.getOrDefault(nodeId.value(), nodeId.value())
                        : truncate(nodeId.value()))
                .orElse("");
        return service + "." + slot + id + "@" + node;
    }

    private String truncate(String id) {
        return options.truncateIds() && id.length() > SHORT_ID_LENGTH ? id.substring(0, SHORT_ID_LENGTH) : id;
    }
}
