package io.stackctl.rehearsal;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.reconcile.Observed;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The agents of a rehearsal. Each node that is ready does at once what it is told, and every program works. */
final class IdealNodes {
    /**
     * An ideal node applies a revision as it is written. That saves the tick that would only notice the acknowledgment,
     * and a value that never changes lets the reconciler's cache skip the services that wait for a timer.
     */
    private static final Revision EVERY_REVISION = new Revision(Long.MAX_VALUE);

    private final StackId stack;
    private final NavigableMap<NodeId, Observed.NodeObservation> ready = new TreeMap<>();

    IdealNodes(ClusterState state, StackId stack) {
        this.stack = stack;
        var observation = new Observed.NodeObservation(true, EVERY_REVISION, state.at());
        state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.READY)
                .forEach(node -> ready.put(node.id(), observation));
    }

    static List<Service> servicesOf(ClusterState state, StackId stack) {
        Optional<StackId> owner = Optional.of(stack);
        return state.services()
                .values()
                .filter(service -> service.stack().equals(owner))
                .toList();
    }

    SortedMap<NodeId, Observed.NodeObservation> observations() {
        return ready;
    }

    /** The status reports with which the agents respond to the state. */
    List<Change> reports(ClusterState state, Instant now) {
        var changes = new ArrayList<Change>();
        List<Service> services = servicesOf(state, stack);
        NavigableSet<String> awaited = awaitedToComplete(state, services);
        for (Service service : services) {
            boolean exits = awaited.contains(service.name());
            for (Task task : state.tasks().of(service.id())) {
                Phase goal = goal(task, exits);
                if (task.alive()
                        && task.phase().compareTo(goal) < 0
                        && task.node().filter(ready::containsKey).isPresent()) {
                    task.applyStatusReport(report(state, task, goal, now))
                            .ifPresent(reported -> changes.add(new Change.PutTask(reported)));
                }
            }
        }
        return changes;
    }

    /** The names of the services that are meant to exit, because another one waits for that. */
    private NavigableSet<String> awaitedToComplete(ClusterState state, List<Service> services) {
        String prefix = state.stacks().get(stack).map(Stack::name).orElse("") + "_";
        var names = new TreeSet<String>();
        for (Service service : services) {
            ServiceSpec spec = state.spec(service);
            if (ProjectLifecycle.isOneShot(spec)) {
                names.add(service.name());
            }
            spec.dependencies()
                    .ifPresent(dependencies -> dependencies.on().forEach((name, condition) -> {
                        if (condition == ServiceSpec.Dependencies.Condition.COMPLETED) {
                            names.add(prefix + name);
                        }
                    }));
        }
        return names;
    }

    /** A restarted task keeps running, or a service that always restarts would never come to rest. */
    private static Phase goal(Task task, boolean exits) {
        return switch (task.desired()) {
            case READY -> Phase.READY;
            case RUNNING -> exits && task.attempts().total() == 0 ? Phase.COMPLETE : Phase.RUNNING;
            case COMPLETE -> Phase.COMPLETE;
            case SHUTDOWN, REMOVE -> Phase.SHUTDOWN;
        };
    }

    private static Status report(ClusterState state, Task task, Phase phase, Instant now) {
        List<Integer> open = phase == Phase.RUNNING
                ? state.spec(task.spec()).ports().stream().map(PortSpec::target).toList()
                : List.of();
        return Status.of(phase, now, "")
                .withPhase(phase, now, TaskActivity.routine(""))
                .withPorts(new ListeningPorts(open, List.of()));
    }
}
