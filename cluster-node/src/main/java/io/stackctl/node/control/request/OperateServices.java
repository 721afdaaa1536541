package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.ServiceOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Applies one operation to all named services, or to none if any name is invalid. */
public record OperateServices(RequestId id, ServiceOperations.Operation operation, List<String> names)
        implements Request<OperateServices.Result> {
    public OperateServices {
        names = List.copyOf(names);
    }

    /**
     * The result of the operation.
     *
     * @param changed the services that were changed; empty for a retry of a completed request
     */
    public record Result(Revision revision, Optional<SortedSet<ServiceId>> changed) {}

    @Override
    public String reason() {
        return operation.name().toLowerCase(Locale.ROOT) + " " + String.join(", ", names);
    }

    @Override
    public Planned<Result> plan(ClusterState state, Context context) {
        var services = new ArrayList<Service>();
        for (var name : names) {
            var problem = NamedServices.problem(state, name);
            if (problem.isPresent()) {
                return new Planned.Refused<>(problem.get());
            }
            var found = NamedServices.of(state, name);
            var selected = found.services();
            var refusal =
                    ServiceOperations.refusal(state, selected, found.stack().isPresent(), operation);
            if (refusal.isPresent()) {
                return new Planned.Refused<>(PlanRefusals.refusal(List.of(refusal.get())));
            }
            var noEffectReason = ServiceOperations.idle(name, selected, operation);
            if (noEffectReason.isPresent()) {
                return new Planned.Refused<>(RequestError.of(RequestError.Kind.CONFLICT, noEffectReason.get()));
            }
            selected.stream().filter(service -> !services.contains(service)).forEach(services::add);
        }
        var changes = ServiceOperations.changes(state, services, operation, context.now());
        var changed = new TreeSet<ServiceId>();
        for (var change : changes) {
            if (change instanceof Change.PutService(var service)) {
                changed.add(service.id());
            }
        }
        return new Planned.Accepted<>(changes, revision -> new Result(revision, Optional.of(changed)));
    }

    @Override
    public Result replyToRetry(RequestResult result) {
        return new Result(result.revision(), Optional.empty());
    }
}
