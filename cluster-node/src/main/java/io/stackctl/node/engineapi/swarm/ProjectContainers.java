package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Desired;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.engineapi.http.AmbiguousName;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Lets clients name, stop and start the containers of projects as under Compose. */
record ProjectContainers(Cluster cluster, Changes changes, LocalEngine engine, Successors successors)
        implements SwarmEndpoints.Group {
    private static final Set<String> ACTIONS = Set.of("stop", "start", "restart");

    @Override
    public Optional<Call> find(String method, List<String> path) {
        boolean applies = method.equals("POST")
                && path.size() == 3
                && path.getFirst().equals("containers")
                && ACTIONS.contains(path.getLast());
        return applies ? Optional.of(this::stopOrStart) : Optional.empty();
    }

    /** Returns the engine's name for the container. Fails if several services of the cluster have that name. */
    Optional<String> resolve(String name, NameUse use) throws AmbiguousName, InterruptedException {
        Optional<String> successor = successors.of(name);
        if (successor.isPresent()) {
            return successor;
        }
        List<TaskRunner> named = cluster.taskRunners().stream()
                .filter(runner -> use.matches(task(runner).spec(), task(runner).slot(), name))
                .toList();
        Optional<TaskAssignment> newest = named.stream()
                .max(Comparator.comparing(ProjectContainers::isActive)
                        .thenComparing(runner -> runner.container().id().isPresent())
                        .thenComparing(runner -> task(runner).version()))
                .map(ProjectContainers::task);
        if (newest.isEmpty() || belongsToEngine(name, newest.get(), use)) {
            return Optional.empty();
        }
        ContainerNames.requireUnambiguous(
                name,
                named.stream()
                        .filter(runner -> isActive(runner) || task(runner).equals(newest.get()))
                        .map(runner -> task(runner).spec())
                        .toList(),
                cluster.lastKnown(Duration.ZERO));
        return newest.map(Labels::containerName);
    }

    private boolean belongsToEngine(String name, TaskAssignment task, NameUse use) {
        try {
            return engine.container(name)
                    .filter(other -> use.prefers(other, task.spec(), name))
                    .isPresent();
        } catch (RuntimeFailure _) {
            return true;
        }
    }

    private ApiResponse stopOrStart(ApiRequest request) throws ApiException, InterruptedException {
        String id = inspect(request.path().segments().get(1))
                .map(found -> found.path("Id").asString(""))
                .orElse("");
        TaskRunner named = runnerOf(id).orElse(null);
        if (named == null) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        String action = request.path().segments().getLast();
        List<TaskRunner> slot = slotOf(named);

        // Under Compose, a container keeps its ID when it is restarted after a crash.
        TaskRunner active = Stream.concat(Stream.of(named), slot.stream())
                .filter(ProjectContainers::isActive)
                .findFirst()
                .orElse(null);
        if (action.equals("stop")
                && slot.stream()
                        .anyMatch(other ->
                                !other.equals(active) && task(other).desired().compareTo(Desired.RUNNING) <= 0)) {
            throw new ApiException(
                    409,
                    "the container is being replaced; try again, or run: stackctl stop "
                            + task(named).spec().name());
        }
        if (active != null) {
            if (!action.equals("start")) {
                active.manualStop().announce(request.caller() + " through the Docker API");
            }
            if (!action.equals("stop") && !active.equals(named)) {
                recordSuccessor(id, active);
            }
            return new ApiResponse.Proxied(
                    Optional.empty(),
                    Optional.of(ApiPath.withContainer(request.target(), nameOf(active))),
                    action.equals("stop") ? Optional.of(active::awaitPortsReleased) : Optional.empty());
        }
        if (action.equals("stop")) {
            return ApiResponse.Proxied.UNCHANGED;
        }

        // An ended task never runs again, because its address and volumes may have passed to another.
        List<TaskRunner> earlier = slot.stream().filter(this::hasStarted).toList();
        changes.startService(task(named).key().service().value());
        awaitSuccessor(named, earlier).ifPresent(next -> recordSuccessor(id, next));
        return new ApiResponse.Buffered(204, Map.of(), "");
    }

    private void recordSuccessor(String id, TaskRunner next) {
        successors.record(id, next.container().id().orElse(nameOf(next)));
    }

    /** Empty if the next task starts late or on another node. A client that polls at once would see the previous run. */
    private Optional<TaskRunner> awaitSuccessor(TaskRunner ended, List<TaskRunner> earlier)
            throws InterruptedException {
        var deadline = Deadline.after(ApiLimits.SUCCESSOR_WAIT);
        while (true) {
            Optional<TaskRunner> next = slotOf(ended).stream()
                    .filter(runner -> !earlier.contains(runner) && hasStarted(runner))
                    .findFirst();
            if (next.isPresent() || deadline.hasExpired()) {
                return next;
            }
            TimeUnit.NANOSECONDS.sleep(ApiLimits.SUCCESSOR_POLL_INTERVAL.toNanos());
        }
    }

    private boolean hasStarted(TaskRunner runner) {
        if (task(runner).origin().isPresent()) {
            // Until then, the engine shows the previous run.
            return runner.container().hasStarted();
        }
        return inspect(nameOf(runner))
                .filter(found ->
                        !found.path("State").path("Status").asString("").equals("created"))
                .isPresent();
    }

    private List<TaskRunner> slotOf(TaskRunner runner) {
        return cluster.taskRunners().stream()
                .filter(other ->
                        task(other).key().service().equals(task(runner).key().service())
                                && task(other).slot().equals(task(runner).slot()))
                .toList();
    }

    private Optional<TaskRunner> runnerOf(String id) {
        return cluster.taskRunners().stream()
                .filter(runner -> ProjectLifecycle.applies(task(runner).spec())
                        && runner.container().hasId(id))
                .findFirst();
    }

    private static String nameOf(TaskRunner runner) {
        return Labels.containerName(task(runner));
    }

    private Optional<JsonNode> inspect(String container) {
        try {
            return engine.container(container);
        } catch (RuntimeFailure _) {
            return Optional.empty();
        }
    }

    private static boolean isActive(TaskRunner runner) {
        return runner.mayBeRunning() && task(runner).desired().compareTo(Desired.SHUTDOWN) < 0;
    }

    private static TaskAssignment task(TaskRunner runner) {
        return runner.instructions().assignment();
    }
}
