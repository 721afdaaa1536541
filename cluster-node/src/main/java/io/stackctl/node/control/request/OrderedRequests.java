package io.stackctl.node.control.request;

import io.stackctl.cluster.AcceptedCommand;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CommandStart;
import io.stackctl.node.control.loop.ForwardingRequest;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Planned;
import io.stackctl.release.CommandOrder;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Applies {@link CommandOrder} to deploys and removals, in the same transaction as their changes. */
public final class OrderedRequests {
    private static final int MAX_NAMED_SERVICES = 5;

    /** No stack has a longer name, and the name of an unknown stack is not checked elsewhere. */
    private static final int MAX_NAME_LENGTH = 255;

    private OrderedRequests() {}

    /**
     * A deploy that is refused if it would undo a command that started later. That refusal comes before any other, because a hazard
     * of outdated files must not be offered for acceptance.
     *
     * @param request {@code deploy}, possibly wrapped
     * @param isRelease false if the deploy only prepares a one-off command, which supersedes nothing
     */
    public record Deploy(
            Request<StackRequests.Deployed> request,
            StackRequests.Deploy deploy,
            List<String> skipped,
            CommandStart start,
            boolean isRelease)
            implements ForwardingRequest<StackRequests.Deployed> {

        @Override
        public Planned<StackRequests.Deployed> plan(ClusterState state, Context context) {
            var command = new AcceptedCommand(
                    deploy.stack().name(),
                    start,
                    deploy.options().prune() ? AcceptedCommand.Kind.PRUNING_DEPLOY : AcceptedCommand.Kind.DEPLOY,
                    deploy.stack().services().stream().map(ServiceSpec::name).toList(),
                    skipped);
            Optional<String> conflict = conflict(command, state);
            if (conflict.isPresent()) {
                return new Planned.Refused<>(
                        RequestError.of(
                                RequestError.Kind.SUPERSEDED,
                                "superseded: " + conflict.get()
                                        + ". Nothing was changed. If these files should still be deployed, run the command again"));
            }
            return request.plan(state, context)
                    .mapChanges(changes -> remembering(changes, isRelease ? List.of(command) : List.of(), state));
        }

        private Optional<String> conflict(AcceptedCommand command, ClusterState state) {
            List<AcceptedCommand> later = CommandOrder.laterThan(command, state);
            if (later.isEmpty()) {
                return Optional.empty();
            }
            if (later.stream().anyMatch(other -> other.kind() == AcceptedCommand.Kind.REMOVAL)) {
                return Optional.of("stack " + command.stack() + " was removed after this deploy started");
            }
            Predicate<String> decided = later.stream()
                    .map(other -> CommandOrder.decidedBy(other, command))
                    .reduce(_ -> false, Predicate::or);
            List<String> undone = changedServices(command, state)
                    .filter(decided)
                    .distinct()
                    .sorted()
                    .toList();
            return undone.isEmpty()
                    ? Optional.empty()
                    : Optional.of("another deploy of stack " + command.stack()
                            + " started after this one and was accepted first, and this one would undo it for "
                            + String.join(", ", undone.subList(0, Math.min(undone.size(), MAX_NAMED_SERVICES)))
                            + (undone.size() > MAX_NAMED_SERVICES ? " and others" : ""));
        }

        /** Without a plan, every service of the deploy counts as changed. */
        private Stream<String> changedServices(AcceptedCommand command, ClusterState state) {
            return deploy.preview(state) instanceof io.stackctl.plan.Planned.Accepted(var plan)
                    ? plan.steps().stream()
                            .filter(step -> !isPreDeployJob(step, command))
                            .flatMap(Deploy::changedServices)
                    : command.services().stream();
        }

        /** The planner creates these jobs by itself, so no deploy names them. */
        private static boolean isPreDeployJob(PlanStep step, AcceptedCommand command) {
            return step instanceof PlanStep.Create
                    && !command.services().contains(step.subject().name());
        }

        private static Stream<String> changedServices(PlanStep step) {
            return switch (step) {
                case PlanStep.NewVersion version -> version.usedBy().stream();
                case PlanStep.Keep _ -> Stream.empty();
                case PlanStep.Create _, PlanStep.Change _, PlanStep.Remove _ ->
                    step.subject().kind() == ObjectKind.SERVICE && !step.onlyRestarts()
                            ? Stream.of(step.subject().name())
                            : Stream.empty();
            };
        }
    }

    /** A removal, which this order never refuses. It is remembered even for an unknown stack, whose first deploy may still be building. */
    public record Remove(StackRequests.Remove request, CommandStart start)
            implements ForwardingRequest<StackRequests.Removed> {

        @Override
        public Planned<StackRequests.Removed> plan(ClusterState state, Context context) {
            List<AcceptedCommand> commands = request.names().stream()
                    .filter(name -> !request.dryRun() && name.length() <= MAX_NAME_LENGTH)
                    .distinct()
                    .limit(CommandOrder.MAX_REMEMBERED)
                    .map(name -> AcceptedCommand.removal(name, start))
                    .toList();
            return request.plan(state, context).mapChanges(changes -> remembering(changes, commands, state));
        }
    }

    private static List<Change> remembering(List<Change> changes, List<AcceptedCommand> commands, ClusterState state) {
        var all = new ArrayList<>(changes);
        ClusterState draft = state;
        for (AcceptedCommand command : commands) {
            List<Change> remembered = CommandOrder.remember(command, draft);
            all.addAll(remembered);
            draft = draft.with(remembered);
        }
        return all;
    }
}
