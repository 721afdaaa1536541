package io.stackctl.outage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.rollout.TraefikDrain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Observes a rehearsal, and records which services of a stack are serving whenever that changes. */
public final class ServingHistory implements Consumer<ClusterState> {
    private final String stack;
    private final List<List<ServiceVersion>> moments = new ArrayList<>();

    /** The task that served last time usually still does, which saves a search in almost every step. */
    private final Map<ServiceId, TaskKey> lastServing = new TreeMap<>();

    private final Set<TaskKey> outlastingTraefik = new TreeSet<>();

    private Optional<StackId> stackId = Optional.empty();
    private ClusterState last = ClusterState.EMPTY;

    public ServingHistory(String stack) {
        this.stack = stack;
    }

    @Override
    public void accept(ClusterState state) {
        last = state;
        if (stackId.isEmpty()) {
            stackId = state.stacks()
                    .values()
                    .filter(found -> found.name().equals(stack) && !found.removing())
                    .map(Stack::id)
                    .findFirst();
        }
        var serving = new ArrayList<ServiceVersion>();
        for (Service service : services(state)) {
            if (isServing(state, service)) {
                serving.add(ServiceVersion.of(state, service));
            }
            if (TraefikDrain.isRouted(state.spec(service))) {
                state.tasks().of(service.id()).values().forEach(task -> recordDrain(state, task));
            }
        }
        if (moments.isEmpty() || !moments.getLast().equals(serving)) {
            moments.add(serving);
        }
    }

    private void recordDrain(ClusterState state, Task task) {
        if (task.serving() instanceof Serving.Draining draining
                && draining.until().isAfter(state.at().plus(TraefikDrain.REFRESH))) {
            outlastingTraefik.add(task.key());
        }
    }

    /** Whether the task drains for long enough that Traefik drops it before it stops. */
    boolean outlastsTraefik(Task task) {
        return outlastingTraefik.contains(task.key());
    }

    ClusterState lastState() {
        return last;
    }

    /** The services of the stack, without those that are being removed. */
    List<Service> services(ClusterState state) {
        var services = new ArrayList<Service>();
        for (Service service : state.services()) {
            if (stackId.isPresent() && service.stack().equals(stackId) && !service.removing() && !service.preDeploy()) {
                services.add(service);
            }
        }
        return services;
    }

    /** Whether there was a moment at which no matching service was serving. */
    boolean everLacks(Predicate<ServiceVersion> wanted) {
        return moments.stream().anyMatch(serving -> serving.stream().noneMatch(wanted));
    }

    boolean wasDown(ServiceId service) {
        return everLacks(version -> version.id().equals(service));
    }

    private boolean isServing(ClusterState state, Service service) {
        Optional<Task> serving = Optional.ofNullable(lastServing.get(service.id()))
                .flatMap(state.tasks()::get)
                .filter(task -> serves(state, task))
                .or(() -> state.tasks()
                        .of(service.id())
                        .values()
                        .filter(task -> serves(state, task))
                        .findFirst());
        serving.ifPresent(task -> lastServing.put(service.id(), task.key()));
        return serving.isPresent();
    }

    /** The last task of a service stays in the load balancers when its node is lost, but answers nothing. */
    static boolean serves(ClusterState state, Task task) {
        return task.serving() instanceof Serving.InRotation
                && task.alive()
                && task.node()
                        .flatMap(state.nodes()::get)
                        .filter(node -> node.status().state() != Node.State.DOWN)
                        .isPresent();
    }
}
