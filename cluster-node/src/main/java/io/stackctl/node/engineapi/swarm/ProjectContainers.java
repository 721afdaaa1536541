package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Desired;
import io.stackctl.identity.ComposeIdentity;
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
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lets clients name, stop and start the containers of projects as under Compose. */
record ProjectContainers(Cluster cluster, Changes changes, LocalEngine engine) implements SwarmEndpoints.Group {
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
    Optional<String> resolve(String name) throws AmbiguousName, InterruptedException {
        List<TaskRunner> named = cluster.taskRunners().stream()
                .filter(runner -> ComposeIdentity.isNamed(
                        task(runner).spec(), task(runner).slot(), name))
                .toList();
        Optional<TaskAssignment> newest = named.stream()
                .max(Comparator.comparing(ProjectContainers::isActive)
                        .thenComparing(runner -> task(runner).version()))
                .map(ProjectContainers::task);
        if (newest.isEmpty() || belongsToEngine(name, newest.get())) {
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

    /**
     * A container that really has the name wins only if it runs, because Compose leaves stopped ones behind. A task of
     * the deploy role never wins, because it could otherwise receive an admin's commands for another container.
     */
    private boolean belongsToEngine(String name, TaskAssignment task) {
        try {
            return engine.container(name)
                    .filter(other -> task.spec().submitted().scope().isPresent()
                            || (other.path("Name").asString("").equals("/" + name)
                                    && other.path("State").path("Running").asBoolean(false)))
                    .isPresent();
        } catch (RuntimeFailure _) {
            return true;
        }
    }

    private ApiResponse stopOrStart(ApiRequest request) throws ApiException, InterruptedException {
        TaskRunner named = runnerOf(request.path().segments().get(1)).orElse(null);
        if (named == null) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        String action = request.path().segments().getLast();
        List<TaskRunner> slot = cluster.taskRunners().stream()
                .filter(other ->
                        task(other).key().service().equals(task(named).key().service())
                                && task(other).slot().equals(task(named).slot()))
                .toList();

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
            return new ApiResponse.Proxied(
                    Optional.empty(),
                    Optional.of(ApiPath.withContainer(request.target(), Labels.containerName(task(active)))),
                    action.equals("stop") ? Optional.of(active::awaitPortsReleased) : Optional.empty());
        }
        if (action.equals("stop")) {
            return ApiResponse.Proxied.UNCHANGED;
        }

        // An ended task never runs again, because its address and volumes may have passed to another.
        changes.startService(task(named).key().service().value());
        return new ApiResponse.Buffered(204, Map.of(), "");
    }

    private Optional<TaskRunner> runnerOf(String container) {
        try {
            Optional<String> id =
                    engine.container(container).map(found -> found.path("Id").asString(""));
            return cluster.taskRunners().stream()
                    .filter(runner -> ProjectLifecycle.applies(task(runner).spec())
                            && id.filter(runner.container()::hasId).isPresent())
                    .findFirst();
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
