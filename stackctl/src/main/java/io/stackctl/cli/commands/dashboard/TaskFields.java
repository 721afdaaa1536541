package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.listing.Cells;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.inspect.Fields;
import io.stackctl.report.ServiceState;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.rollout.RestartRules;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes tasks for the dashboard page. */
final class TaskFields {
    /** The display state of a task. The names are also CSS classes of the page. */
    private enum DisplayState {
        RUNNING,
        STARTING,
        WAITING,
        STOPPING,
        UNKNOWN,
        FAILED,
        ENDED
    }

    private final Responses.Tasks response;
    private final Instant now;
    private final Map<NodeId, Node> nodes = new HashMap<>();

    TaskFields(Responses.Tasks response, Instant now) {
        this.response = response;
        this.now = now;
        response.nodes().forEach(node -> nodes.put(node.id(), node));
    }

    /** The specs that the service's tasks run. */
    SortedMap<SpecKey, ServiceSpec> specs(ServiceState service) {
        var specs = new TreeMap<SpecKey, ServiceSpec>();
        for (Task task : service.tasks()) {
            Optional.ofNullable(response.specs().get(task.spec())).ifPresent(spec -> specs.put(task.spec(), spec));
        }
        return specs;
    }

    /** The running and pending tasks. A task that is not serving yet also shows why its predecessor failed. */
    Stream<Fields> liveTasks(ServiceState service) {
        var failures = lastFailures(service);
        return service.tasks().stream()
                .filter(Task::alive)
                .sorted(NaturalOrder.by(this::slotLabel).thenComparing(Task::creationOrder))
                .map(task -> summary(service, task, failures));
    }

    /** The tasks that have ended, newest first. */
    Stream<Fields> endedTasks(ServiceState service) {
        return service.tasks().stream()
                .filter(task -> !task.alive())
                .sorted(Comparator.comparing(Task::creationOrder).reversed())
                .map(task -> summary(service, task, Map.of()));
    }

    /** Everything that the task's own page shows. */
    Fields details(ServiceState service, Task task) {
        return summary(service, task, lastFailures(service))
                .put("image", Value.of(image(service, task)))
                .put("created", JsonValues.time(task.createdAt()))
                .put("container", Value.of(task.status().container().orElse("")))
                .put("restarts", Value.of(task.attempts().total()))
                .put("probe", Value.of(TaskDescriptions.healthcheckOutput(task)))
                .put(
                        "addresses",
                        Value.of(task.addresses().stream()
                                .map(address -> address.address().toString())
                                .toList()));
    }

    /**
     * Compares the specs as well as the versions, because a change such as scaling increments the version without
     * replacing the tasks.
     */
    boolean isOutdated(ServiceState service, Task task) {
        return !task.version().equals(service.service().version())
                && Optional.ofNullable(response.specs().get(task.spec()))
                        .filter(service.spec()::keepsTasksOf)
                        .isEmpty();
    }

    /** Whether only a restart separates the service from the tasks that it replaced last. */
    boolean wasOnlyRestarted(ServiceState service) {
        return service.tasks().stream()
                .filter(task -> isOutdated(service, task))
                .max(Comparator.comparing(Task::creationOrder))
                .map(task -> response.specs().get(task.spec()))
                .map(spec -> spec.withForceUpdate(service.spec().forceUpdate()))
                .filter(service.spec()::keepsTasksOf)
                .isPresent();
    }

    /** All specs of the listing. */
    Map<SpecKey, ServiceSpec> specs() {
        return response.specs();
    }

    /** Falls back to the service's current spec if the response does not list the task's spec separately. */
    String image(ServiceState service, Task task) {
        return Cells.withoutDigestIfTagged(response.specs()
                .getOrDefault(task.spec(), service.spec())
                .container()
                .image());
    }

    /** A name such as {@code shop_web.2}. */
    String name(ServiceState service, Task task) {
        return service.name() + "." + slotLabel(task);
    }

    String hostname(NodeId id) {
        return Optional.ofNullable(nodes.get(id))
                .map(node -> node.description().hostname())
                .filter(name -> !name.isEmpty())
                .orElse(id.value());
    }

    private static Map<Slot, Task> lastFailures(ServiceState service) {
        var last = new HashMap<Slot, Task>();
        service.tasks().stream()
                .filter(task -> task.phase().failure())
                .sorted(Comparator.comparing(Task::creationOrder))
                .forEach(task -> last.put(task.slot(), task));
        return last;
    }

    private Fields summary(ServiceState service, Task task, Map<Slot, Task> failures) {
        var displayState = displayState(task);
        return new Fields()
                .put("id", Value.of(task.id().value()))
                .put("name", Value.of(name(service, task)))
                .put("short", Value.of(service.shortName() + "." + slotLabel(task)))
                .put("service", Value.of(service.name()))
                .put("node", Value.of(task.node().map(NodeId::value).orElse("")))
                .put("look", JsonValues.lowerCase(displayState))
                .put("state", Value.of(state(service, task, displayState)))
                .put("why", Value.of(reason(service, task, displayState, failures)))
                .put("since", JsonValues.time(task.status().at()))
                .put("outdated", Value.of(task.alive() && isOutdated(service, task)));
    }

    private static String state(ServiceState service, Task task, DisplayState displayState) {
        return switch (displayState) {
            case STOPPING -> "stopping";
            case UNKNOWN -> "unreachable";
            case RUNNING, STARTING, WAITING, FAILED, ENDED -> TaskDescriptions.state(task, service);
        };
    }

    private String reason(ServiceState service, Task task, DisplayState displayState, Map<Slot, Task> failures) {
        return switch (displayState) {
            case RUNNING -> TaskDescriptions.problem(task).orElse("");
            case FAILED -> TaskDescriptions.failure(task);
            case STOPPING, ENDED -> task.status().error().orElse("");
            case STARTING, WAITING, UNKNOWN -> {
                var reasons = new ArrayList<String>();
                reasons.add(TaskDescriptions.waitReason(task, service, now));
                Optional.ofNullable(failures.get(task.slot()))
                        .ifPresent(
                                predecessor -> reasons.add("previous task: " + TaskDescriptions.failure(predecessor)));
                reasons.removeIf(String::isEmpty);
                yield String.join("; ", reasons);
            }
        };
    }

    /** Returns the replica number, or the node's name for a task of a global service. */
    private String slotLabel(Task task) {
        return switch (task.slot()) {
            case Slot.Replica(int number) -> Integer.toString(number);
            case Slot.OnNode(var id) -> hostname(id);
        };
    }

    private DisplayState displayState(Task task) {
        if (!task.alive()) {
            return task.phase().failure() ? DisplayState.FAILED : DisplayState.ENDED;
        }
        boolean down = task.node()
                .map(nodes::get)
                .filter(node -> node.status().state() == Node.State.DOWN)
                .isPresent();
        if (!down && RestartRules.isStoppedByClient(task)) {
            return DisplayState.WAITING;
        }
        if (down || (task.status().processExited() && task.stopFailure().isEmpty())) {
            return DisplayState.UNKNOWN;
        }
        if (task.isTerminating()) {
            return DisplayState.STOPPING;
        }
        if (task.node().isEmpty() || task.notBefore().isAfter(now)) {
            return DisplayState.WAITING;
        }
        return task.phase() == Phase.RUNNING && task.isHealthyInRotation()
                ? DisplayState.RUNNING
                : DisplayState.STARTING;
    }
}
