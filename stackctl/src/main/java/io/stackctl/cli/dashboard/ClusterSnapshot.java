package io.stackctl.cli.dashboard;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.ServiceState;
import io.stackctl.cli.listing.Filters;
import io.stackctl.cli.listing.OutOfSyncNodes;
import io.stackctl.cli.listing.ServiceRows;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.progress.TaskDescriptions;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.ServiceCounts;
import io.stackctl.spec.Mode;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Builds the JSON snapshot of the cluster that the page renders. */
final class ClusterSnapshot {
    /** The display state of a task. The names are also CSS classes of the page. */
    enum Look {
        RUNNING,
        STARTING,
        WAITING,
        STOPPING,
        UNKNOWN
    }

    private static final Filters ALL = Filters.parse(List.of());

    private final Responses.Tasks found;
    private final String leader;
    private final Instant now;
    private final List<NodeId> down;

    private ClusterSnapshot(Responses.Tasks found, String leader, Instant now) {
        this.found = found;
        this.leader = leader;
        this.now = now;
        this.down = found.nodes().stream()
                .filter(node -> node.status().state() == Node.State.DOWN)
                .map(Node::id)
                .toList();
    }

    /** Returns the snapshot. {@code leader} is the leader's node ID. */
    static String json(Responses.Tasks found, String leader, Instant now) {
        return Json.compact(new ClusterSnapshot(found, leader, now).value());
    }

    private Value value() {
        var tasks = new ArrayList<Value>();
        found.services().forEach(service -> tasks(service, tasks));
        return new Fields()
                .put(
                        "nodes",
                        new Value.Items(found.nodes().stream().map(this::node).toList()))
                .put("services", new Value.Items(services()))
                .put("tasks", new Value.Items(tasks))
                .value();
    }

    private Value node(Node node) {
        return new Fields()
                .put("id", Value.of(node.id().value()))
                .put("name", Value.of(name(node)))
                .put("role", Value.of(word(node.role())))
                .put("leader", Value.of(node.id().value().equals(leader)))
                .put("state", Value.of(word(node.status().state())))
                .put("availability", Value.of(word(node.availability())))
                .put("message", Value.of(OutOfSyncNodes.statusMessage(node)))
                .value();
    }

    private static String name(Node node) {
        var hostname = node.description().hostname();
        return hostname.isEmpty() ? node.id().value() : hostname;
    }

    private List<Value> services() {
        return found.services().stream()
                .sorted(NaturalOrder.by(ServiceState::name))
                .map(this::service)
                .toList();
    }

    /** Returns the columns of {@code service ls} and the extra fields that the page needs. */
    private Value service(ServiceState service) {
        var alone = new Responses.Services(List.of(service), found.nodes(), List.of());
        var fields = new Fields();
        ServiceRows.of(alone, ALL, false)
                .forEach(row ->
                        row.fields().forEach((name, value) -> fields.put(name.toLowerCase(Locale.ROOT), value)));
        var counts = ServiceCounts.of(service.spec().mode(), service.service().version(), service.tasks(), down);
        var rollout = rollout(service.service().progress());
        return fields.put("stack", Value.of(service.stackName().orElse("")))
                .put("running", Value.of(counts.running()))
                .put("wanted", Value.of(counts.wanted()))
                .put("scales", Value.of(service.spec().mode() instanceof Mode.Replicated))
                .put("rollout", Value.of(rollout.state()))
                .put("why", Value.of(rollout.why()))
                .value();
    }

    private record Rollout(String state, String why) {}

    private static Rollout rollout(Progress progress) {
        return switch (progress) {
            case Progress.Settled _ -> new Rollout("", "");
            case Progress.Rolling rolling ->
                new Rollout(
                        rolling.direction() == Progress.Direction.FORWARD ? "updating" : "rolling back",
                        rolling.why().orElse(""));
            case Progress.Paused paused -> new Rollout("paused", paused.why());
            case Progress.RolledBack back ->
                back.failed() ? new Rollout("rolled back", back.why()) : new Rollout("", "");
        };
    }

    /** Adds the running and pending tasks. A task that is not serving yet also shows why its predecessor failed. */
    private void tasks(ServiceState service, List<Value> values) {
        var last = new HashMap<Slot, Task>();
        service.tasks().stream()
                .filter(task -> !task.alive() && task.phase().failure())
                .sorted(Comparator.comparing(Task::born))
                .forEach(task -> last.put(task.slot(), task));
        service.tasks().stream()
                .filter(Task::alive)
                .sorted(NaturalOrder.by(this::place).thenComparing(Task::born))
                .forEach(task -> values.add(task(service, task, last)));
    }

    private Value task(ServiceState service, Task task, Map<Slot, Task> last) {
        var look = look(task);
        var why = new ArrayList<String>();
        if (look == Look.RUNNING) {
            TaskDescriptions.complaint(task).ifPresent(why::add);
        } else {
            why.add(TaskDescriptions.waiting(task, now));
            Optional.ofNullable(last.get(task.slot()))
                    .filter(_ -> look != Look.STOPPING)
                    .ifPresent(before -> why.add("previous task: " + TaskDescriptions.failure(before)));
        }
        why.removeIf(String::isEmpty);
        return new Fields()
                .put("id", Value.of(task.id().value()))
                .put("name", Value.of(service.name() + "." + place(task)))
                .put("short", Value.of(service.shortName() + "." + place(task)))
                .put("service", Value.of(service.name()))
                .put("node", Value.of(task.node().map(NodeId::value).orElse("")))
                .put("look", Value.of(word(look)))
                .put("state", Value.of(look == Look.STOPPING ? "stopping" : TaskDescriptions.state(task, service)))
                .put("why", Value.of(String.join("; ", why)))
                .put("since", Value.of(task.status().at().toEpochMilli()))
                .value();
    }

    /** Returns the replica number, or the node's name for a task of a global service. */
    private String place(Task task) {
        return switch (task.slot()) {
            case Slot.Replica(int number) -> Integer.toString(number);
            case Slot.OnNode(var id) ->
                found.nodes().stream()
                        .filter(node -> node.id().equals(id))
                        .findFirst()
                        .map(ClusterSnapshot::name)
                        .orElse(id.value());
        };
    }

    private Look look(Task task) {
        if (task.node().filter(down::contains).isPresent() || task.status().halted()) {
            return Look.UNKNOWN;
        }
        if (task.going()) {
            return Look.STOPPING;
        }
        if (task.node().isEmpty() || task.notBefore().isAfter(now)) {
            return Look.WAITING;
        }
        return task.phase() == Phase.RUNNING && task.serving() instanceof Serving.In ? Look.RUNNING : Look.STARTING;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
