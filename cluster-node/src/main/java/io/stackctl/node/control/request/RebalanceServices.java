package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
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
        implements Request<RebalanceServices.Result> {
    public RebalanceServices {
        names = List.copyOf(names);
    }

    /**
     * The result of a rebalance.
     *
     * @param skipped the services whose tasks are not moved, each with the reason
     */
    public record Result(Revision revision, List<Move> moves, List<String> skipped) {
        public Result {
            moves = List.copyOf(moves);
            skipped = List.copyOf(skipped);
        }
    }

    /** A task move. {@code from} and {@code to} are host names. */
    public record Move(String task, String name, String from, String to) {}

    @Override
    public String reason() {
        return "rebalance " + (names.isEmpty() ? "all services" : String.join(", ", names));
    }

    @Override
    public Planned<Result> plan(ClusterState state, Context context) {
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
        var skipped = services.stream()
                .flatMap(service ->
                        Rebalance.staysBecause(state, service).map(reason -> service.name() + ": " + reason).stream())
                .toList();
        return new Planned.Accepted<>(changes, revision -> new Result(revision, moves, skipped));
    }

    private static String hostname(ClusterState state, NodeId id) {
        return state.nodes().get(id).map(node -> node.description().hostname()).orElse(id.value());
    }

    @Override
    public Result replyToRetry(RequestResult result) {
        return new Result(result.revision(), List.of(), List.of());
    }
}
