package io.stackctl.node.control.logs;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.LogBroker;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.trust.Principal;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogsRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Serves one client's log request: finds the tasks, requests the logs from their nodes, and forwards the lines. */
public final class TaskLogs {
    private final Publisher publisher;
    private final AgentService agents;
    private final LogBroker broker;
    private final Ids ids;
    private final Supplier<OptionalLong> leadership;

    /**
     * Creates the log service.
     *
     * @param leadership the term in which this manager is the leader; only the leader has node sessions
     */
    public TaskLogs(
            Publisher publisher, AgentService agents, LogBroker broker, Ids ids, Supplier<OptionalLong> leadership) {
        this.leadership = leadership;
        this.publisher = publisher;
        this.agents = agents;
        this.broker = broker;
        this.ids = ids;
    }

    /** Runs until the logs end or the client disconnects. Unavailable logs are reported as warning lines. */
    public void serve(LogsRequest request, Principal principal, Outbox<LogLine> client) {
        var term = leadership.get();
        try (var aggregator = new LogAggregator(agents, broker, ids, request.getOptions(), request.getReadList())) {
            var state = publisher.state();
            aggregator.requestLogs(state, targets(principal.visibleState(state), request));
            while (!client.isClosed() && (request.getOptions().getFollow() || !aggregator.isFinished())) {
                var line = aggregator.next(aggregator.pollInterval());
                requireLeader(term);
                if (line.isPresent()) {
                    forward(line.get(), client, term);
                }
                if (aggregator.isCheckDue()) {
                    check(request, principal, aggregator);
                }
            }
            requireLeader(term);
            client.complete();
        } catch (StatusException e) {
            client.fail(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            client.fail(Status.UNAVAILABLE
                    .withDescription("the manager is stopping")
                    .asException());
        }
    }

    /** Waits as long as the client needs: the user may be reading in a pager. */
    private void forward(LogLine line, Outbox<LogLine> client, OptionalLong term)
            throws StatusException, InterruptedException {
        while (!client.send(line, Limits.SEND_TIMEOUT) && !client.isClosed()) {
            requireLeader(term);
        }
    }

    /**
     * Fails if this manager is no longer the leader. Nodes disconnect from a former leader, so the client must resume
     * on the new leader, from the log position that the client tracks.
     */
    private void requireLeader(OptionalLong term) throws StatusException {
        if (term.isEmpty() || !leadership.get().equals(term)) {
            throw Status.UNAVAILABLE
                    .withDescription("this manager is no longer the leader; try again")
                    .asException();
        }
    }

    /** Checks for lost nodes and, when following, for new tasks. */
    private void check(LogsRequest request, Principal principal, LogAggregator aggregator) throws InterruptedException {
        var state = publisher.state();
        aggregator.check(state);
        if (request.getOptions().getFollow() || aggregator.hasPendingNodes()) {
            try {
                aggregator.requestLogs(state, targets(principal.visibleState(state), request));
            } catch (StatusException gone) {
                // The target was removed, but lines from its last tasks may still arrive.
            }
        }
    }

    /** Returns the tasks that the request selects. */
    private static List<Task> targets(ClusterState state, LogsRequest request) throws StatusException {
        if (!request.getStack().isEmpty()) {
            var stack = StackPhase.find(state, request.getStack(), true)
                    .orElseThrow(() -> Replies.notFound("no such stack: " + request.getStack()));
            return StackPhase.services(state, stack).stream()
                    .flatMap(service -> tasksOf(state, service).stream())
                    .toList();
        }
        // Several targets may select the same task, such as its service and its ID.
        var tasks = new LinkedHashSet<Task>();
        for (var target : request.getTargetsList()) {
            var service = Lookup.service(state, target);
            if (service.isPresent()) {
                tasks.addAll(tasksOf(state, service.get()));
            } else {
                tasks.add(
                        task(state, target).orElseThrow(() -> Replies.notFound("no such task or service: " + target)));
            }
        }
        return List.copyOf(tasks);
    }

    private static List<Task> tasksOf(ClusterState state, Service service) {
        return state.tasks().of(service.id()).values().toList();
    }

    private static Optional<Task> task(ClusterState state, String idPrefix) {
        var found = state.tasks()
                .values()
                .filter(task -> task.id().value().startsWith(idPrefix))
                .limit(2)
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }
}
