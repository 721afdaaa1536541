package io.stackctl.node.control.request;

import io.stackctl.cluster.Answered;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.node.control.loop.Request;
import io.stackctl.schedule.Rebalance;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves tasks to nodes that have fewer tasks.
 *
 * @param names stack and service names; empty for all services
 * @param dryRun only report the moves
 */
public record RebalanceServices(RequestId id, List<String> names, boolean dryRun)
        implements Request<RebalanceServices.Done> {
    public RebalanceServices {
        names = List.copyOf(names);
    }

    /**
     * The result of a rebalance.
     *
     * @param staying the services whose tasks are not moved, each with the reason
     */
    public record Done(Revision revision, List<Move> moves, List<String> staying) {
        public Done {
            moves = List.copyOf(moves);
            staying = List.copyOf(staying);
        }
    }

    /** A task move. {@code from} and {@code to} are host names. */
    public record Move(String task, String name, String from, String to) {}

    @Override
    public String reason() {
        return "rebalance " + (names.isEmpty() ? "all services" : String.join(", ", names));
    }

    @Override
    public Planned<Done> plan(ClusterState state, Context context) {
        var services = new ArrayList<Service>();
        for (var name : names) {
            var problem = NamedServices.problem(state, name);
            if (problem.isPresent()) {
                return new Planned.Refused<>(problem.get());
            }
            NamedServices.of(state, name).services().stream()
                    .filter(service -> !services.contains(service))
                    .forEach(services::add);
        }
        if (names.isEmpty()) {
            state.services().values().forEach(services::add);
        }
        services.removeIf(service -> service.removing() || service.stopped() || service.preDeploy());
        var changes = new ArrayList<Change>();
        var moves = new ArrayList<Move>();
        for (var move : Rebalance.of(state, services, context.now())) {
            var task = move.task();
            if (!dryRun) {
                changes.add(new Change.PutTask(task.leavingForBalance()));
            }
            var service = state.services().get(task.service()).orElseThrow();
            moves.add(new Move(
                    task.id().value(),
                    service.name() + "." + task.slot().suffix(),
                    hostname(state, move.from()),
                    hostname(state, move.to())));
        }
        var staying = services.stream()
                .flatMap(service ->
                        Rebalance.staysBecause(state, service).map(why -> service.name() + ": " + why).stream())
                .toList();
        return new Planned.Accepted<>(changes, revision -> new Done(revision, moves, staying));
    }

    private static String hostname(ClusterState state, NodeId id) {
        return state.nodes().get(id).map(node -> node.description().hostname()).orElse(id.value());
    }

    @Override
    public Done again(Answered result) {
        return new Done(result.revision(), List.of(), List.of());
    }
}
