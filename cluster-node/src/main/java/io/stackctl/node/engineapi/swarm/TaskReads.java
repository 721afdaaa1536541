package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.StateObjects;
import io.stackctl.inspect.TaskDetails;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.schedule.Constraints;
import io.stackctl.template.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Lists and inspects tasks, including those of services that are being removed. */
final class TaskReads {
    /**
     * An undocumented filter that clients use while waiting for convergence. Selects tasks that the service's current
     * spec would not replace.
     */
    private static final String UP_TO_DATE = "_up-to-date";

    private static final String DESIRED = "desired-state";

    /** Docker accepts every task state as a desired state, although only a few occur. */
    private static final List<String> STATES = List.of(
            "new",
            "pending",
            "assigned",
            "accepted",
            "preparing",
            "ready",
            "starting",
            "running",
            "complete",
            "shutdown",
            "failed",
            "rejected",
            "remove",
            "orphaned");

    private static final List<String> FILTER_KEYS =
            List.of("id", "name", "service", "node", DESIRED, Filters.LABEL, "runtime", UP_TO_DATE);

    private final ClusterState state;
    private final StateObjects objects;

    TaskReads(ClusterState state) {
        this.state = state;
        this.objects = new StateObjects(state);
    }

    /** Finds a task by ID or ID prefix, or by its name with or without the ID. */
    static Task find(ClusterState state, String id) throws ApiException {
        return ObjectResolver.resolve(
                "task",
                id,
                () -> state.tasks().values(),
                task -> task.id().value(),
                task -> id.endsWith("." + task.id().value()) ? fullName(state, task) : name(state, task));
    }

    private static String fullName(ClusterState state, Task task) {
        return name(state, task) + "." + task.id().value();
    }

    /** Returns a name such as {@code web.1}. For a global service, the node ID replaces the slot number. */
    private static String name(ClusterState state, Task task) {
        var service = state.services().get(task.service()).map(Service::name).orElse("");
        return switch (task.slot()) {
            case Slot.Replica(int number) -> service + "." + number;
            case Slot.OnNode(var node) -> service + "." + node;
        };
    }

    /** Traefik calls every running task that it sees, so {@code forTraefik} omits those that should get no requests yet. */
    List<Fields> list(ApiPath path, boolean forTraefik) throws ApiException {
        var requested = Filters.of(path, FILTER_KEYS);
        var filters = requested.with(DESIRED, requested.enumValues(DESIRED, STATES));
        var services = new ArrayList<String>();
        for (var nameOrId : filters.get("service")) {
            services.add(service(nameOrId));
        }
        var nodes = new ArrayList<String>();
        for (var nameOrId : filters.get("node")) {
            nodes.add(NodeReads.find(state, nameOrId).id().value());
        }
        return tasksOf(services)
                .filter(task -> nodes.isEmpty()
                        || task.node()
                                .filter(node -> nodes.contains(node.value()))
                                .isPresent())
                .filter(task -> matches(task, filters) && !(forTraefik && isKeptFromTraffic(task)))
                .map(this::render)
                .toList();
    }

    /** A task is omitted only in favor of one that serves, so a service never loses its last task to this rule. */
    private boolean isKeptFromTraffic(Task task) {
        return task.serving() instanceof Serving.Pending
                && state.tasks()
                        .of(task.service())
                        .values()
                        .anyMatch(other -> other.serving() instanceof Serving.InRotation && other.alive());
    }

    /**
     * Also finds a service that is being removed: it still has tasks, and the client that removed it waits for them to
     * stop.
     */
    private String service(String nameOrId) throws ApiException {
        return ObjectResolver.resolve(
                        "service",
                        nameOrId,
                        () -> Stream.concat(
                                ServiceReads.all(state),
                                state.services().values().filter(Service::removing)),
                        service -> service.id().value(),
                        Service::name)
                .id()
                .value();
    }

    private Stream<Task> tasksOf(List<String> services) {
        return services.isEmpty()
                ? state.tasks().values()
                : state.services()
                        .values()
                        .filter(service -> services.contains(service.id().value()))
                        .flatMap(service -> state.tasks().of(service.id()).values());
    }

    private boolean matches(Task task, Filters filters) {
        var service = state.services().get(task.service());
        return filters.anyMatch("id", task.id().value(), String::startsWith)
                && filters.anyMatch("name", prefix -> fullName(state, task).startsWith(prefix))
                && filters.anyMatch(DESIRED, desiredStateName(task), String::equals)
                && filters.matchesLabels(Filters.LABEL, state.spec(task.spec()).labels())
                && filters.anyMatch("runtime", "container", String::equals)
                && filters.anyMatch(
                        UP_TO_DATE,
                        _ -> service.filter(current -> isUpToDate(task, current))
                                .isPresent());
    }

    /**
     * A task of an older spec version is still up to date if the change, such as a new replica count, does not replace
     * tasks. This never applies to a job, where each spec version is a new iteration.
     */
    private boolean isUpToDate(Task task, Service service) {
        if (service.version().equals(task.version())) {
            return true;
        }
        var wanted = state.spec(service);
        return !wanted.mode().job()
                && wanted.keepsTasksOf(state.spec(task.spec()))
                && task.node()
                        .flatMap(state.nodes()::get)
                        .map(node -> Constraints.match(wanted.placement().constraints(), node))
                        .orElse(true);
    }

    /**
     * Returns the desired state for Docker clients. A task that is draining is already reported with the desired state
     * that it will have afterwards, so that a proxy that polls for tasks stops using it before it is stopped.
     */
    private static String desiredStateName(Task task) {
        var desired = switch (task.serving()) {
            case Serving.Leaving leaving -> leaving.end();
            case Serving.Draining draining -> draining.end();
            case Serving.Pending _, Serving.InRotation _, Serving.OutOfRotation _ -> task.desired();
        };
        return (task.shouldRun() ? desired : task.desired()).name().toLowerCase(Locale.ROOT);
    }

    Fields render(Task task) {
        var spec = state.spec(task.spec());
        var fields = TaskDetails.of(task, spec, objects, DefaultValues.LEFT_OUT)
                .object(
                        "Version",
                        new Fields().put("Index", Value.of(task.version().value())))
                .text("DesiredState", desiredStateName(task))
                .put("Volumes", Value.nothing());
        if (spec.mode().job()) {
            fields.object("JobIteration", new Fields().number("Index", ServiceReads.iteration(task.version())));
            if (task.slot() instanceof Slot.Replica(int number)) {
                // Docker numbers a job's slots from 0, and its CLI waits until each of them is complete.
                fields.without("Slot").number("Slot", number - 1L);
            }
        }
        return fields;
    }
}
