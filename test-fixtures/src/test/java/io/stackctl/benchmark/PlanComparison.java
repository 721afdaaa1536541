package io.stackctl.benchmark;

import io.stackctl.e2e.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares the output of {@code diff -o json} with what the deploy then does to tasks and requests. */
record PlanComparison(Member manager, JsonNode plan, List<RunningTask> before) {
    /** {@code name} is the service and the slot, as in {@code shop_web.1}. */
    record RunningTask(String id, String node, String name) {
        String service() {
            return name.substring(0, name.indexOf('.'));
        }
    }

    static PlanComparison begin(Member manager, String file) {
        String plan = manager.good("diff", "--resolve-image", "never", "-o", "json", "-c", file, ShopFiles.STACK);
        return new PlanComparison(manager, JsonMapper.shared().readTree(plan), runningTasks(manager));
    }

    private static List<RunningTask> runningTasks(Member manager) {
        return manager.good("ps", ShopFiles.STACK, "--format", "{{.DesiredState}} {{.ID}} {{.Node}} {{.Name}}")
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words[0].equals("Running"))
                .map(words -> new RunningTask(words[1], words[2], words[words.length - 1]))
                .toList();
    }

    int announcedOutages() {
        return plan.at("/downtime/outages").size();
    }

    /** Nothing in the shop calls the proxy by name, so its moved target costs no request. */
    List<String> downtimeDifferences(int failedRequests) {
        if (!plan.at("/downtime/checked").asBoolean()) {
            return List.of("the plan did not check for downtime");
        }
        boolean announced = items("/downtime/outages")
                .anyMatch(outage -> !outage.get("kind").asString().equals("target-moved"));
        return announced == (failedRequests > 0)
                ? List.of()
                : List.of(failedRequests + " requests failed, but the plan has " + plan.at("/downtime/outages"));
    }

    /** The nodes are compared unless the plan says that they may differ. */
    List<String> taskDifferences() {
        List<RunningTask> after = runningTasks(manager);
        List<RunningTask> started =
                after.stream().filter(task -> !before.contains(task)).toList();
        List<RunningTask> stopped =
                before.stream().filter(task -> !after.contains(task)).toList();
        var differences = new ArrayList<String>();
        compare("started tasks", planned("added"), count(started, RunningTask::service), differences);
        compare("stopped tasks", planned("removed"), count(stopped, RunningTask::service), differences);
        if (!plan.at("/rehearsal/nodes_may_differ").asBoolean()) {
            var placed = new TreeMap<String, Integer>();
            items("/placed")
                    .forEach(node -> placed.put(
                            node.get("node").asString(), node.get("tasks").asInt()));
            compare("nodes", placed, count(started, RunningTask::node), differences);
        }
        return differences;
    }

    /** A replacement both starts and stops a task. */
    private Map<String, Integer> planned(String field) {
        var counts = new TreeMap<String, Integer>();
        items("/rehearsal/services")
                .forEach(service -> counts.put(
                        service.get("name").asString(),
                        service.get(field).asInt() + service.get("replaced").asInt()));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private Stream<JsonNode> items(String pointer) {
        return plan.at(pointer).valueStream();
    }

    private static Map<String, Integer> count(List<RunningTask> tasks, Function<RunningTask, String> key) {
        var counts = new TreeMap<String, Integer>();
        tasks.forEach(task -> counts.merge(key.apply(task), 1, Integer::sum));
        return counts;
    }

    private static void compare(
            String what, Map<String, Integer> planned, Map<String, Integer> actual, List<String> differences) {
        if (!planned.equals(actual)) {
            differences.add(what + ": planned " + planned + ", but found " + actual);
        }
    }
}
